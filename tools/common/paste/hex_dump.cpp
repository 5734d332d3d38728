// SPDX-License-Identifier: MIT
// Bytes as lines that start with an offset.
#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <utility>

#include <fmt/format.h>

#include "common/paste/paste.h"
#include "common/process/words.h"
#include "kparse/convert.h"

namespace kparse::cli {
namespace {

/// hexdump's "*" stands for any number of lines.
constexpr std::uint64_t largest_dump = std::uint64_t{16} << 20;

struct DumpLine {
  std::size_t number = 0;
  std::string_view offset;
  bool marked = false;      ///< A colon or a bar follows the offset.
  bool indented = false;    ///< Wireshark's Follow TCP Stream indents what the server sent.
  bool after_star = false;  ///< The line before it is repeated up to this offset.
  std::size_t width = 0;    ///< Digits in a group.
  std::string bytes;        ///< In the order of the digits.
  bool has_text = false;    ///< A text column confirms that order.
};

bool is_hex_digit(char c) noexcept { return hex_digit_value(c) >= 0; }
bool is_space(char c) noexcept { return c == ' ' || c == '\t'; }

std::optional<std::uint64_t> number_in(std::string_view digits, int base) noexcept {
  std::uint64_t value = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value, base);
  return error == std::errc{} && end == digits.data() + digits.size() ? std::optional(value) : std::nullopt;
}

/// Spaces are ignored, because Wireshark adds one and web pages collapse them.
bool is_text_column(std::string_view text, std::string_view bytes) noexcept {
  text = trimmed(text);
  if (!bytes.starts_with('|') && !text.ends_with('|')) take_prefix(text, "| ");  // A table without an outer border.
  if (text.size() >= 2 &&
      ((text.front() == '|' && text.back() == '|') || (text.front() == '>' && text.back() == '<')) &&
      !(bytes.starts_with(text.front()) && text.size() == bytes.size()))
    text = text.substr(1, text.size() - 2);
  for (const char byte : bytes) {
    take_while(text, is_space);
    if (byte == ' ') continue;
    const bool printable = byte > ' ' && byte < '\x7f';
    if (!(printable ? take_prefix(text, {&byte, 1}) : take_prefix(text, ".") || take_prefix(text, "·"))) return false;
  }
  return trimmed(text).empty();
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
  for (std::size_t at = 0; at < group.size(); at += 2)
    line.bytes += static_cast<char>(*number_in(group.substr(at, 2), 16));
  return true;
}

std::optional<DumpLine> parse_line(std::string_view text) {
  constexpr std::size_t longest_line = 1200;  // xxd -c 256
  if (text.size() > longest_line) return std::nullopt;
  DumpLine line;
  // A logger's prefix, such as "[tester] ".
  while (text.starts_with('[') && text.find("] ") != std::string_view::npos) text.remove_prefix(text.find("] ") + 2);
  line.indented = !take_while(text, is_space).empty();
  take_prefix(text, "|");
  const bool prefixed = take_prefix(text, "0x");
  line.offset = take_while(text, is_hex_digit);
  line.marked = take_prefix(text, ":") || take_prefix(text, "|") || take_prefix(text, " |");
  if (line.offset.size() < 4 || line.offset.size() > 16 || (prefixed && !line.marked)) return std::nullopt;
  while (!trimmed(text).empty()) {
    if (!line.bytes.empty() && (line.has_text = is_text_column(text, line.bytes))) break;
    const std::size_t gap = take_while(text, is_space).size();
    const std::string_view group = take_while(text, is_hex_digit);
    if (line.width == 0) line.width = group.size();
    const bool halfway = line.width == 2 && line.bytes.size() % 8 == 0 && line.bytes.size() % 16 != 0;
    const bool right_aligned = line.width == 8 && gap + group.size() == 9;  // the last word of xxd -e
    const bool ends = gap == 0 || group.empty() || (!text.empty() && !is_space(text[0])) ||
                      (!line.bytes.empty() && gap > (halfway ? 2U : 1U) && !right_aligned);
    if (ends || !append_group(line, group)) return line.bytes.empty() ? std::nullopt : std::optional(line);
    if (group.size() < line.width && line.width % 3 != 0) break;
  }
  return line;
}

/// Joins the lines into chunks. Returns the number of the first line whose offset does not follow, or 0.
std::size_t assemble(const std::vector<DumpLine>& lines, int base, bool swapped, std::vector<std::string>& chunks) {
  std::array<std::optional<std::uint64_t>, 2> expected;
  const DumpLine* previous = nullptr;
  std::uint64_t total = 0;
  for (const DumpLine& line : lines) {
    const auto offset = number_in(line.offset, base);
    if (!offset) return line.number;
    // Copying often loses the first line's indentation.
    const bool other_side = previous != nullptr && line.indented != previous->indented &&
                            (*offset == 0 || expected.at(line.indented ? 1 : 0) == offset);
    std::optional<std::uint64_t>& next = expected.at(line.indented ? 1 : 0);
    if (previous != nullptr && !other_side) next = expected.at(previous->indented ? 1 : 0);
    if (previous == nullptr || other_side || *offset == 0) {
      chunks.emplace_back();
      next = offset;
    }
    std::string& chunk = chunks.back();
    if (line.after_star && previous != nullptr && !previous->bytes.empty() && chunk.size() >= previous->bytes.size()) {
      const std::string repeated = chunk.substr(chunk.size() - previous->bytes.size());
      if (*offset > *next && (*offset - *next > largest_dump || (total += *offset - *next) > largest_dump))
        return line.number;
      for (; *next < *offset; *next += repeated.size()) chunk += repeated;
    }
    if (line.bytes.empty() && *offset < *next && *next - *offset < 8 && *next - *offset <= chunk.size()) {
      chunk.resize(chunk.size() - (*next - *offset));  // The last word was padded.
    } else if (offset != next) {
      return line.number;
    }
    const std::size_t word = line.width == 6 ? 2 : line.width / 2;
    for (std::size_t at = 0; at < line.bytes.size(); at += std::max<std::size_t>(word, 1)) {
      const std::string_view group = std::string_view(line.bytes).substr(at, std::max<std::size_t>(word, 1));
      swapped ? chunk.append(group.rbegin(), group.rend()) : chunk.append(group);
    }
    next = *offset + line.bytes.size();
    previous = &line;
  }
  return 0;
}

}  // namespace

std::optional<PasteResult> read_hex_dump(std::string_view text) {
  std::vector<DumpLine> lines;
  bool star = false;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::string_view raw = take_line(text);
    if (trimmed(raw) == "*") {
      star = true;
    } else if (auto line = parse_line(raw); line && (!line->bytes.empty() || !lines.empty())) {
      line->number = number;
      line->after_star = std::exchange(star, false);
      lines.push_back(std::move(*line));
    }
  }
  if (lines.empty()) return std::nullopt;
  const DumpLine& first = lines.front();
  // Groups of hex digits without offsets look much the same.
  const bool sure =
      first.marked || first.has_text || (first.offset.size() != first.width && number_in(first.offset, 16) == 0U);
  if (!sure && (lines.size() == 1 || first.offset.size() == first.width)) return std::nullopt;
  if (star) return paste_error("the hex dump ends in '*', so its length is unknown");

  PasteResult result;
  result.may_be_plain_hex = !first.marked && !first.has_text && first.offset.size() != 7 && first.bytes.size() < 16;
  std::size_t broken_line = 0;
  // hexdump, od and xxd -e print words in the machine's byte order.
  const bool words = first.marked ? first.width == 8 : first.width >= 4 && first.offset.size() >= 6 && !first.has_text;
  for (const bool swapped : {!first.has_text, first.has_text}) {
    for (const int base : {16, 8, 10}) {
      Paste paste{swapped ? "a dump of little-endian words" : "a hex dump", {}};
      const bool possible = (words || !swapped) && (base == 16 || first.offset.size() == 7);  // od has seven digits
      const std::size_t line = !possible ? SIZE_MAX : assemble(lines, base, swapped, paste.chunks);
      if (line != SIZE_MAX) broken_line = std::max(broken_line, line);
      if (line != 0) continue;
      if (number_in(first.offset, 16) != 0U)
        paste.warning = fmt::format("the dump starts at offset {}, not at 0", first.offset);
      result.readings.push_back(std::move(paste));
      break;
    }
  }
  if (!result.readings.empty()) return result;
  if (!sure || result.may_be_plain_hex) return std::nullopt;
  return paste_error(
      fmt::format("the offset in line {} of the hex dump does not follow from the line before: a line is "
                  "missing or cut, or '*' stands for over 16 MiB",
                  broken_line));
}

}  // namespace kparse::cli
