// SPDX-License-Identifier: MIT
// kparse_check and kparse_check_exchange.
#include "kparse/check.h"

#include "bindings/c/check_options.h"
#include "bindings/c/result.h"
#include "checks/lint/engine/checker.h"
#include "command/shared/message_name.h"
#include "options/command_line.h"
#include "options/option_kinds.h"
#include "options/schema_find.h"

namespace kparse::c {
namespace {

void add_ignore(cli::OptionTable& table, LintOptions& lint) {
  cli::add_comma_list(table, {"--ignore", "RULE", "Do not report these rules"}, cli::append_to(lint.ignore));
}

}  // namespace

void CheckOptions::declare(cli::OptionTable& table) {
  cli::add_text(table, {"--response", "NAME", "The bytes are a response of this API, such as Fetch"}, response);
  cli::add_message_version(table, "The version of the response's request", version);
  cli::add_flag(table, "--records", records, "The bytes are the record batches that a producer sends to one partition");
  add_ignore(table, lint);
}

namespace {

/// Returns what is wrong with the options, or "".
std::string check(Bytes bytes, const CheckOptions& options, std::vector<Finding>& findings) {
  if (std::string wrong = wrong_with(options.lint); !wrong.empty()) return wrong;
  if (options.response.empty()) {
    if (options.version >= 0) return "--version needs --response, because a request names its own";
    findings = options.records ? check_records(bytes, options.lint) : check_request(bytes, options.lint);
    return "";
  }
  if (options.records) return "--records and --response cannot be used together";
  if (options.version < 0) return "--response needs --version";
  const cli::SchemaMatch match = cli::find_in_schema(options.response);
  const Message* message = match.api != nullptr ? match.api->response : match.message;
  const std::string name(message != nullptr ? message->name : options.response);
  if (std::string wrong = cli::resolve_message(name, options.version, message); !wrong.empty()) return wrong;
  if (message->kind != Kind::response) return name + " is not a response";
  findings = check_response(bytes, message->api_key, options.version, options.lint);
  return "";
}

Result result_of_findings(const std::vector<Finding>& findings) {
  JsonWriter json;
  lint::write_findings(json, findings);
  if (!json.ok()) throw_no_memory();
  std::string text;
  for (const Finding& finding : findings) (text += text.empty() ? "" : "\n") += to_string(finding);
  return {.status = findings.empty() ? KPARSE_OK : KPARSE_BAD_DATA, .error = text, .data = std::string(json.view())};
}

}  // namespace
}  // namespace kparse::c

kparse_result* kparse_check(const void* bytes, size_t size, const char* const* options) {
  using namespace kparse;
  return c::entry([&]() -> c::Result {
    if (bytes == nullptr && size > 0) return c::null_argument();
    c::CheckOptions chosen;
    cli::OptionTable table;
    chosen.declare(table);
    std::vector<Finding> findings;
    std::string wrong = cli::parse_binding_options(table, c::words_of(options));
    if (wrong.empty()) wrong = c::check({static_cast<const std::uint8_t*>(bytes), size}, chosen, findings);
    if (!wrong.empty()) return {KPARSE_BAD_ARGUMENT, wrong};
    return c::result_of_findings(findings);
  });
}

kparse_result* kparse_check_exchange(const void* request, size_t request_size, const void* response,
                                     size_t response_size, const char* const* options) {
  using namespace kparse;
  return c::entry([&]() -> c::Result {
    if ((request == nullptr && request_size > 0) || (response == nullptr && response_size > 0))
      return c::null_argument();
    LintOptions chosen;
    cli::OptionTable table;
    c::add_ignore(table, chosen);
    std::string wrong = cli::parse_binding_options(table, c::words_of(options));
    if (wrong.empty()) wrong = wrong_with(chosen);
    if (!wrong.empty()) return {KPARSE_BAD_ARGUMENT, wrong};
    return c::result_of_findings(check_exchange({static_cast<const std::uint8_t*>(request), request_size},
                                                {static_cast<const std::uint8_t*>(response), response_size}, chosen));
  });
}
