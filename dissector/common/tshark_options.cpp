// SPDX-License-Identifier: GPL-2.0-or-later
#include "tshark_options.h"

#include <algorithm>

namespace kparse::dissector {
namespace {

std::string_view take_word(std::string_view& rest, std::string_view separators) noexcept {
  const std::string_view word = rest.substr(0, rest.find_first_of(separators));
  rest.remove_prefix(std::min(word.size() + 1, rest.size()));
  return word;
}

}  // namespace

TsharkOptions parse_tshark_options(std::string_view command_line) {
  constexpr std::string_view zero("\0", 1), without_value = "2DILPQVghlnpqvx";
  TsharkOptions options;
  const std::string_view program = take_word(command_line, zero);
  if (program != "tshark" && !program.ends_with("/tshark")) return options;
  while (!command_line.empty()) {
    const std::string_view argument = take_word(command_line, zero);
    if (argument == "--") break;
    const std::size_t at = argument.find_first_not_of(without_value, 1);
    if (!argument.starts_with('-') || argument.starts_with("--") || at == argument.npos) continue;
    const char option = argument[at];
    std::string_view value = at + 1 < argument.size() ? argument.substr(at + 1) : take_word(command_line, zero);
    if (option == 'e') options.fields.emplace_back(value);
    if (option == 'T') options.format = value;
    if (constexpr std::string_view follow = "follow,kparse,"; option == 'z' && value.starts_with(follow)) {
      value.remove_prefix(follow.size());
      const std::string_view format = take_word(value, ",");
      (format == "ascii" || format == "utf-8" ? options.follows_text : options.follows_bytes) = true;
    }
    while ((option == 'O' || option == 'J' || option == 'j') && !value.empty()) {
      const std::string_view protocol = take_word(value, ", ");
      options.names_kafka |= protocol == "kafka";
      options.names_kparse |= protocol == "kparse";
    }
  }
  return options;
}

}  // namespace kparse::dissector
