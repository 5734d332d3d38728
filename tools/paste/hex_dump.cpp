// SPDX-License-Identifier: MIT
// Bytes as lines that start with an offset.
#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "base/support/format.h"
#include "paste/dump_line.h"
#include "paste/paste.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

/// hexdump's "*" stands for any number of lines.
constexpr std::uint64_t largest_dump = std::uint64_t{16} << 20;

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
    const std::size_t word = previous != nullptr ? previous->word_size() : 1;
    if (line.bytes.empty() && *offset < *next && *next - *offset < word && *next - *offset <= chunk.size()) {
      chunk.resize(chunk.size() - (*next - *offset));  // The last word was padded.
    } else if (offset != next) {
      return line.number;
    }
    if (!swapped) chunk += line.bytes;
    for (std::size_t at = 0; swapped && at < line.bytes.size(); at += line.word_size()) {
      const std::string_view group = std::string_view(line.bytes).substr(at, line.word_size());
      chunk.append(group.rbegin(), group.rend());
    }
    next = *offset + line.bytes.size();
    previous = &line;
  }
  return 0;
}

DumpLines find_bare_lines(std::string_view text) {
  DumpLines found;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::string_view raw = take_line(text);
    if (trimmed(raw) == "*") {
      found.ends_in_star = true;
    } else if (auto line = parse_dump_line(raw); line && (!line->bytes.empty() || !found.lines.empty())) {
      line->number = number;
      line->after_star = std::exchange(found.ends_in_star, false);
      found.lines.push_back(std::move(*line));
    }
  }
  return found;
}

}  // namespace

std::optional<PasteResult> read_hex_dump(std::string_view text) {
  DumpLines found = find_prefixed_lines(text);
  if (found.lines.empty()) found = find_bare_lines(text);
  const std::vector<DumpLine>& lines = found.lines;
  if (lines.empty()) return std::nullopt;
  const DumpLine& first = lines.front();
  // Groups of hex digits without offsets look much the same.
  const bool in_log = !first.prefix.empty() && lines.size() > 1;
  const bool sure = first.marked || first.has_text || in_log ||
                    (first.offset.size() != first.width && number_in(first.offset, 16) == 0U);
  if (!sure && (lines.size() == 1 || first.offset.size() == first.width)) return std::nullopt;
  if (found.ends_in_star) return paste_error("the hex dump ends in '*', so its length is unknown");

  PasteResult result;
  result.may_be_plain_hex =
      !in_log && !first.marked && !first.has_text && first.offset.size() != 7 && first.bytes.size() < 16;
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
        paste.warning = format_text("{} {}, not at 0", starts_at_offset, first.offset);
      result.readings.push_back(std::move(paste));
      break;
    }
  }
  if (!result.readings.empty()) return result;
  if (!sure || result.may_be_plain_hex) return std::nullopt;
  return paste_error(
      format_text("the offset in line {} of the hex dump does not follow from the line before: a line is "
                  "missing or cut, the lines of two dumps are mixed, or '*' stands for over 16 MiB",
                  broken_line));
}

}  // namespace kparse::cli
