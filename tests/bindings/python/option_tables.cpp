// SPDX-License-Identifier: MIT
// Prints the options that the functions of the C interface take, for keywords.py: one line for each, with the name of
// the Python type, and the option's names, kind, type and help, separated by tabs.
#include <array>
#include <iostream>

#include "bindings/c/check_options.h"
#include "bindings/c/invocation.h"

namespace {

using namespace kparse;

void print(std::string_view python_type, const cli::OptionTable& table) {
  constexpr std::array kinds{"flag", "value", "optional_value", "repeated", "remaining", "attached_value"};
  for (const cli::Option& row : table.rows) {
    if (!row.for_bindings || row.is_argument()) continue;
    std::cout << python_type << '\t' << row.names << '\t' << kinds.at(static_cast<std::size_t>(row.kind)) << '\t'
              << row.type << '\t' << row.help << '\n';
  }
}

void print(std::string_view python_type, const c::Invocation& call) { print(python_type, call.table()); }

}  // namespace

int main() {
  c::CheckOptions check;
  cli::OptionTable check_table;
  check.declare(check_table);
  print("CheckOptions", check_table);
  print("DecodeOptions", c::Invocation({"decode", cli::make_decode_command}));
  print("EncodeOptions", c::Invocation({"encode", cli::make_encode_command}));
  print("FindingsOptions", c::Invocation({"lint", cli::make_lint_command}));
  print("FramesOptions", c::Invocation({"frames", cli::make_frames_command}));
  print("RecordsOptions", c::Invocation({"records", cli::make_records_command}));
  print("ReportOptions", c::ReportInvocation().call);
}
