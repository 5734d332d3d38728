// SPDX-License-Identifier: MIT
#include "proxy/conform/results.h"

#include <charconv>

#include "base/support/format.h"
#include "process/words.h"

namespace kparse::conform {

std::optional<std::size_t> record_number(std::string_view text, std::size_t count) noexcept {
  std::size_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() && number < count ? std::optional(number)
                                                                                    : std::nullopt;
}

void Results::read(std::string_view bytes) {
  constexpr std::size_t longest_line = 200;
  while (!bytes.empty()) {
    const bool ends = contains(bytes, "\n");
    line_ += cli::take_line(bytes).substr(0, longest_line - line_.size());
    if (!ends) return;
    read_line(trimmed(line_));
    line_.clear();
  }
}

void Results::read_line(std::string_view line) {
  cli::take_prefix(line, "\xef\xbb\xbf");
  std::string_view rest = line;
  const std::string_view word = cli::take_while(rest, cli::is_letter);
  const bool spaced = !cli::take_while(rest, [](char c) { return c == ' ' || c == '\t'; }).empty();
  const std::string_view digits = cli::take_while(rest, is_digit);
  // Only lower case, because log lines begin with "ERROR" and a date.
  const Result result = word == "ok" ? Result::ok : word == "error" ? Result::error : Result::none;
  if (result == Result::none || !spaced || digits.empty() || !(rest.empty() || contains(" \t:", rest.substr(0, 1)))) {
    if (other_line.empty()) other_line = line;
    return;
  }
  const std::optional<std::size_t> record = record_number(digits, count());
  if (record && results_[*record] == Result::none) {
    results_[*record] = result;
    reasons_[*record] = trimmed(rest, " \t:");
    ++known_;
  } else if (contradiction.empty()) {
    contradiction = record ? format_text("The client gave record {} a second result: '{}'.", *record, line)
                           : format_text("The client printed '{}', but the records are 0 to {}.", line, count() - 1);
  }
}

}  // namespace kparse::conform
