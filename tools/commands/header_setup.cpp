// SPDX-License-Identifier: MIT
#include "commands/header_setup.h"

#include <fmt/format.h>

#include "cli/whole_file.h"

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
      if (!problem.where.empty()) what += fmt::format(": '{}'", problem.where);
      context.diagnostics.error(fmt::format("{}:{}", o.header_register, problem.line), what);
      return status_usage;
    }
  }
  if (const auto profile = find_draft_profile(o.draft_headers)) draft.emplace(*profile, &names);
  return status_done;
}

int run_listing(Context& context, ListingOptions listing) {
  const CommonOptions& o = context.options;
  HeaderSetup headers;
  if (const int wrong = headers.load(context)) return wrong;
  listing.format = o.format;
  listing.color = context.color();
  listing.show_secrets = o.show_secrets;
  listing.bytes = o.bytes;
  listing.records = o.record_options(headers.decoder());
  listing.records_as = o.records;
  return exit_status(list(o.captures, o, listing, context.out));
}

}  // namespace kparse::cli
