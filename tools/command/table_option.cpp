// SPDX-License-Identifier: MIT
#include "command/table_option.h"

#include "analysis/pipeline/not_seen.h"
#include "base/support/format.h"
#include "options/option_kinds.h"

namespace kparse::cli {

void TableOption::declare(OptionTable& options, View view) {
  const std::vector<std::string_view> names = sheets::table_names(view);
  options_ = &options;
  kind_ = sheets::find_table(view, names.front());
  const std::string help =
      format_text("Write this table as CSV: {} or {}. --format csv alone writes the first of these",
                  join_text(std::span(names).first(names.size() - 1), ", "), names.back());
  add_choice(options, {"--table", "NAME", help, option_group::output}, names, [this, view, names](std::size_t index) {
    kind_ = sheets::find_table(view, names[index]);
  }).command_line_only();
}

std::string TableOption::check(CommonOptions& options) const {
  if (!options_->was_given("--table")) return "";
  if (options_->was_given("--format") && options.format != Format::csv)
    return format_text("--table writes CSV, and does not go with --format {}", name_of(options.format));
  if (!kind_->in_brief && options_->was_given("--brief"))
    return format_text("--brief leaves out what --table {} shows", kind_->name);
  options.format = Format::csv;
  return "";
}

sheets::TableWriter& TableOption::writer(Context& context) {
  if (writer_) return *writer_;
  sheets::TableWriter& made = writer_.emplace(*kind_, csv_.emplace(context.out), context.options.separate);
  if (context.options.separate)
    for (const auto& [name, why] : context.options.refused_inputs) made.add_unreadable(name, why);
  return made;
}

void TableOption::show(Context& context, const Summary& summary, const RenderOptions& how) {
  if (context.options.format != Format::csv) return context.show(summary, how);
  // The report's other formats have this themselves, so reading has not warned of it.
  if (how.view == View::report) warn_of_not_seen(summary.run, true, context.diagnostics);
  const std::string file = summary.run.inputs.size() == 1 ? summary.run.inputs.front().name : "";
  std::vector<std::string> warnings;
  (void)exit_status(writer(context).add(summary, warnings));
  for (const std::string& warning : warnings) context.diagnostics.warning(file, warning);
  context.out.flush();
}

}  // namespace kparse::cli
