// SPDX-License-Identifier: MIT
#include "options/lint_setup.h"

#include "base/support/format.h"
#include "process/memory_file.h"
#include "process/words.h"
#include "options/option_kinds.h"

namespace kparse::cli {
namespace {

constexpr const char* rules_group = "Rules";

void add_list(OptionTable& table, const char* flag, const char* type, std::vector<std::string>& to, const char* help, bool commas) {
  add_repeated(table, {flag, type, help, rules_group, "a list with commas"}, [&to, commas](std::string_view list) {
    if (!commas || !contains(list, ",")) return append_to(to)(std::string(list));
    const std::size_t before = to.size();
    for (; !list.empty(); take_prefix(list, ","))
      if (const auto item = take_while(list, [](char c) { return c != ','; }); !item.empty()) to.emplace_back(item);
    return to.size() > before;
  });
}

}  // namespace

std::string search_config(Diagnostics& diagnostics) {
  const findings::FoundConfig found = findings::find_config(".");
  for (const std::string& file : found.foreign)
    diagnostics.alert(file, "not used, because it belongs to another user. To use it, name it with --config; to use none, give --no-config");
  return found.file;
}

void ConfigOptions::add(OptionTable& table) {
  add_text(table,
           {"--config", "FILE",
            "Read FILE instead of the nearest .kparse.toml (in this or a parent directory) that is yours or root's", rules_group},
           file_)
      .settings_input([this] { return Paths{file()}; });
  add_flag(table, "--no-config", none_, "Do not read .kparse.toml", rules_group);
}

std::string ConfigOptions::file() const { return none_ ? "" : file_.empty() ? findings::find_config(".").file : file_; }

std::string ConfigOptions::baseline() const {
  findings::Config config;
  if (const std::string name = file(); !name.empty() && !is_pipe(name)) (void)findings::read_config(name, config);
  return config.baseline;
}

bool ConfigOptions::load(Context& context, findings::Config& config) const {
  Diagnostics& diagnostics = context.diagnostics;
  const bool searches = !none_ && file_.empty();
  const std::string file = searches ? search_config(diagnostics) : this->file();
  if (file.empty()) return true;
  // Inside another program, a warning means that something is wrong.
  constexpr std::string_view used = "using this configuration file";
  searches && !diagnostics.redirected() ? diagnostics.warning(file, used) : diagnostics.detail(file, used);
  const findings::ConfigError error = findings::read_config(file, config);
  if (error.message.empty()) return true;
  context.diagnostics.error(file, error.line > 0 ? format_text("line {}: {}", error.line, error.message) : error.message);
  return false;
}

void RuleOptions::add(OptionTable& table) {
  add_list(table, "--select", "RULE", select_, "Run only these rules: ids, or prefixes such as 'KP-BATCH-*'", true);
  table.rows.back().not_repeated();  // A suggested command selects one rule.
  add_list(table, "--ignore", "RULE", ignore_, "Skip these rules", true);
  add_list(table, "--set", "RULE.OPTION=N", set_, "Set a rule's threshold; kparse rules RULE lists them", false);
  add_list(table, "--compacted", "TOPIC", compacted_, "Treat this topic as compacted", true);
}

int RuleOptions::load(Context& context, std::string_view command, const findings::Config& config, LintOptions& to) const {
  to = config.lint;
  to.short_cuts = context.options.short_cuts;
  if (!select_.empty()) to.select = select_;
  to.ignore.insert(to.ignore.end(), ignore_.begin(), ignore_.end());
  to.compacted.insert(to.compacted.end(), compacted_.begin(), compacted_.end());
  for (const std::string& text : set_)
    if (const std::string wrong = findings::add_setting(to, text); !wrong.empty())
      return usage_error(context, command, "--set: " + wrong);
  if (const std::string wrong = wrong_with(to); !wrong.empty()) return usage_error(context, command, wrong);
  return status_done;
}

}  // namespace kparse::cli
