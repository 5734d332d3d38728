// SPDX-License-Identifier: MIT
#include "options/header_setup.h"

#include "base/support/format.h"
#include "process/whole_file.h"
#include "options/option_kinds.h"
#include "options/parse.h"
#include "kparse/analysis/rows.h"

namespace kparse::cli {

int HeaderSetup::load(Context& context) {
  const CommonOptions& o = context.options;
  if (!o.header_register.empty()) {
    std::string list;
    if (const std::string why = read_whole(o.header_register == "-" ? "/dev/stdin" : o.header_register, list); !why.empty()) {
      context.out.discard();
      context.diagnostics.error(o.header_register, why);
      return status_input;
    }
    if (const auto problem = names.parse(list)) {
      context.out.discard();
      std::string what(problem.what);
      if (!problem.where.empty()) what += format_text(": '{}'", problem.where);
      context.diagnostics.error(format_text("{}:{}", o.header_register, problem.line), what);
      return status_usage;
    }
  }
  if (const auto profile = find_draft_profile(o.draft_headers)) draft.emplace(*profile, &names);
  return status_done;
}

void add_count_option(OptionTable& table, std::string_view entries, std::uint64_t& count) {
  add_value(table, {"--count,-c", "N", format_text("Stop after N {}", entries), option_group::own, "a positive number"},
            [&count](const std::string& text) { return (count = parse_size(text).value_or(0)) > 0; });
}

int run_listing(Context& context, ListingOptions listing) {
  const CommonOptions& o = context.options;
  HeaderSetup headers;
  if (const int wrong = headers.load(context)) return wrong;
  listing.format = o.format;
  listing.color = context.color();
  listing.width = context.width();
  listing.show_secrets = o.show_secrets;
  listing.bytes = o.bytes;
  listing.records = o.record_options(headers.decoder());
  listing.records_as = o.records;
  if (context.rows != nullptr) return exit_status(list_rows(o.captures, o, listing, *context.rows));
  return exit_status(list(o.captures, o, listing, context.out));
}

}  // namespace kparse::cli
