// SPDX-License-Identifier: MIT
#include "paste/dump_line.h"

#include <charconv>

#include "kparse/convert.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

constexpr auto is_space = [](char c) noexcept { return c == ' ' || c == '\t'; };

bool is_blank_text(std::string_view text) noexcept { return std::ranges::all_of(text, is_space); }

/// Spaces are ignored, because Wireshark adds one and web pages collapse them.
bool is_text_column(std::string_view text, std::string_view bytes) noexcept {
  take_while(text, is_space);
  while (!text.empty() && is_space(text.back())) text.remove_suffix(1);
  if (!bytes.starts_with('|') && text.starts_with('|') && !text.ends_with('|'))
    take_prefix(text, "| ");  // A table without an outer border.
  if (text.size() >= 2 &&
      ((text.front() == '|' && text.back() == '|') || (text.front() == '>' && text.back() == '<')) &&
      !(bytes.starts_with(text.front()) && text.size() == bytes.size()))
    text = text.substr(1, text.size() - 2);
  for (const char byte : bytes) {
    take_while(text, is_space);
    if (byte == ' ') continue;
    const bool printable = byte > ' ' && byte < '\x7f';
    if (text.starts_with(printable ? byte : '.'))
      text.remove_prefix(1);
    else if (printable || !text.starts_with('\xc2') || !take_prefix(text, "·"))
      return false;
  }
  return is_blank_text(text);
}

/// od prints octal unless it is told otherwise: three digits for a byte, six for a word.
bool append_group(DumpLine& line, std::string_view group) {
  if (line.offset.size() == 7 && (line.width == 3 || line.width == 6)) {
    const auto value = number_in(group, 8);
    if (!value || group.size() != line.width || *value >> (line.width / 3 * 8) != 0) return false;
    if (line.width == 6) line.bytes += static_cast<char>(*value >> 8);
    line.bytes += static_cast<char>(*value);
    return true;
  }
  if (group.size() % 2 != 0 || group.size() > line.width) return false;
  for (std::size_t at = 0; at < group.size(); at += 2) line.bytes += byte_of_digits(group[at], group[at + 1]);
  return true;
}

/// A structured log has the line in quotes.
bool ends_quotation(std::string_view text) noexcept { return text.starts_with('"'); }

}  // namespace

std::optional<std::uint64_t> number_in(std::string_view digits, int base) noexcept {
  std::uint64_t value = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value, base);
  return error == std::errc{} && end == digits.data() + digits.size() ? std::optional(value) : std::nullopt;
}

std::optional<DumpLine> parse_dump_line(std::string_view text) {
  constexpr std::size_t longest_line = 1200;  // xxd -c 256
  if (text.size() > longest_line) return std::nullopt;
  DumpLine line;
  line.indented = !take_while(text, is_space).empty();
  take_prefix(text, "|");
  const bool prefixed = take_prefix(text, "0x");
  line.offset = take_hex_digits(text);
  line.marked = take_prefix(text, ":") || take_prefix(text, "|") || take_prefix(text, " |");
  if (!may_be_offset(line.offset) || (prefixed && !line.marked)) return std::nullopt;
  while (!is_blank_text(text) && !ends_quotation(text)) {
    if (!line.bytes.empty() && (line.has_text = is_text_column(text, line.bytes))) break;
    const std::size_t gap = take_while(text, is_space).size();
    const std::string_view group = take_hex_digits(text);
    if (line.width == 0) line.width = group.size();
    const bool halfway = line.width == 2 && line.bytes.size() % 8 == 0 && line.bytes.size() % 16 != 0;
    const bool right_aligned = line.width == 8 && gap + group.size() == 9;  // the last word of xxd -e
    const bool ends = gap == 0 || group.empty() || (!text.empty() && !is_space(text[0]) && !ends_quotation(text)) ||
                      (!line.bytes.empty() && gap > (halfway ? 2U : 1U) && !right_aligned);
    if (ends || !append_group(line, group)) return line.bytes.empty() ? std::nullopt : std::optional(line);
    if (group.size() < line.width && line.width % 3 != 0) break;
  }
  return line;
}

}  // namespace kparse::cli
