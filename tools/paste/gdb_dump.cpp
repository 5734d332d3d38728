// SPDX-License-Identifier: MIT
// Bytes as gdb's commands x and print show them.
#include <algorithm>
#include <cstdint>
#include <span>
#include <utility>

#include "base/support/format.h"
#include "paste/dump_line.h"
#include "paste/paste.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

/// "0x4028 <buffer+8>:  0x00  0x07"
struct MemoryLine {
  std::size_t number = 0;
  std::uint64_t address = 0;
  std::vector<std::string_view> values;
  bool after_prompt = false;
  bool only_gdb = false;  ///< No hex dump looks like this.
  bool has_symbol = false;
};

bool is_blank(char c) noexcept { return c == ' ' || c == '\t'; }

/// Leaves out the characters that x/c prints beside the numbers, and a comment.
std::vector<std::string_view> values_in(std::string_view text) {
  std::vector<std::string_view> values;
  for (take_while(text, is_blank); !text.empty() && text[0] != '#' && !text.starts_with("//");
       take_while(text, is_blank)) {
    if (take_prefix(text, "' '")) continue;
    const std::string_view value = take_while(text, [](char c) { return !is_blank(c); });
    if (!value.starts_with('\'') || !value.ends_with('\'')) values.push_back(value);
  }
  return values;
}

std::optional<MemoryLine> parse_memory_line(std::string_view line) {
  constexpr std::size_t offset_digits = 4;  // tcpdump's offsets also start with 0x.
  const std::size_t start = line.find("0x");
  if (start == std::string_view::npos || contains(line.substr(0, start), "\\")) return std::nullopt;
  std::string_view text = line.substr(start + 2);
  const std::string_view digits = take_while(text, is_hex_digit);
  const std::size_t symbol_end =
      text.starts_with(" <") ? std::min(text.find(">:\t"), text.find(">: ")) : std::string_view::npos;
  const bool has_symbol = symbol_end != std::string_view::npos;
  if (has_symbol) text.remove_prefix(symbol_end + 1);
  const auto address = number_in(digits, 16);
  if (!address || digits.size() < offset_digits || !take_prefix(text, ":")) return std::nullopt;
  if (const auto dump = parse_dump_line(line); dump && dump->has_text) return std::nullopt;

  MemoryLine result{.address = *address, .values = values_in(text), .has_symbol = has_symbol};
  if (result.values.empty()) return std::nullopt;
  const std::string_view first = result.values[0];
  const bool is_number = first.starts_with('-') || is_digit(first[0]);
  const bool is_unpadded = digits.size() > offset_digits && (first.size() == 1 || first.starts_with('-'));
  const bool has_tabs = std::ranges::count(text, '\t') >= std::max<std::ptrdiff_t>(std::ssize(result.values), 2);
  result.only_gdb = is_number && (has_symbol || first.starts_with("0x") || is_unpadded || has_tabs);
  return result;
}

bool is_binary(std::span<const MemoryLine> lines) {
  const std::size_t width = lines[0].values[0].size();
  return width % 8 == 0 && std::ranges::all_of(lines, [width](const MemoryLine& line) {
           return std::ranges::all_of(line.values, [width](std::string_view value) {
             return value.size() == width && value.find_first_not_of("01") == std::string_view::npos;
           });
         });
}

/// The bytes in a value, or 0 if that is unknown. Decimal and octal values have no padding that would show it.
std::size_t unit_size(std::span<const MemoryLine> lines, bool binary) {
  const std::string_view first = lines[0].values[0];
  std::uint64_t size = 0;
  if (binary) {
    size = first.size() / 8;
  } else if (first.starts_with("0x")) {
    size = (first.size() - 1) / 2;
  } else if (lines.size() > 1) {
    size = (lines[1].address - lines[0].address) / lines[0].values.size();
    // Otherwise a missing line would pass for larger units.
    const std::size_t per_line = size <= 2 ? 8 : size == 4 ? 4 : 2;
    const bool may_lack_line = size == 2 && lines.size() == 2;
    if (lines[0].values.size() != per_line || may_lack_line) return 0;
  }
  return size == 1 || size == 2 || size == 4 || size == 8 ? static_cast<std::size_t>(size) : 0;
}

std::optional<std::uint64_t> bits_of(std::string_view value, std::size_t unit, bool binary) {
  const bool negative = take_prefix(value, "-");
  const int base = binary ? 2 : take_prefix(value, "0x") ? 16 : value.starts_with('0') ? 8 : 10;
  const auto number = number_in(value, base);
  const std::uint64_t largest = UINT64_MAX >> (64 - 8 * unit);
  if (!number || *number > (negative ? largest / 2 + 1 : largest)) return std::nullopt;
  return negative ? 0 - *number : *number;
}

/// The dump does not show the byte order of the machine, so both are kept.
class MemoryReader {
 public:
  /// The output of one command. Returns what is wrong with it, or "".
  std::string read(std::span<const MemoryLine> lines) {
    const bool binary = is_binary(lines);
    const std::size_t unit = unit_size(lines, binary);
    if (unit == 0) return "gdb's dump does not show how many bytes each number has. Print them with x/COUNTxb";
    if (next_ != lines[0].address) {
      little_.emplace_back();
      big_.emplace_back();
      next_ = lines[0].address;
    }
    for (const MemoryLine& line : lines) {
      if (next_ != line.address)
        return format_text("the address in line {} of gdb's dump does not follow from the line before", line.number);
      for (const std::string_view value : line.values) {
        const auto bits = bits_of(value, unit, binary);
        if (!bits) return format_text("line {} of gdb's dump has a value that is no {}-byte number", line.number, unit);
        for (std::size_t i = 0; i < unit; ++i) {
          little_.back() += static_cast<char>(*bits >> (8 * i));
          big_.back() += static_cast<char>(*bits >> (8 * (unit - 1 - i)));
        }
      }
      next_ = line.address + line.values.size() * unit;
    }
    return "";
  }

  [[nodiscard]] PasteResult result() const {
    if (little_ == big_) return {{{"a dump from gdb", little_}}, ""};
    return {{{"a dump of little-endian words", little_}, {"a dump of big-endian words", big_}}, ""};
  }

 private:
  std::vector<std::string> little_, big_;
  std::optional<std::uint64_t> next_;
};

}  // namespace

std::optional<PasteResult> read_gdb_dump(std::string_view text) {
  if (!contains(text, "x") || !contains(text, ":")) return std::nullopt;
  std::vector<MemoryLine> lines;
  bool after_prompt = false;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::string_view raw = take_line(text);
    after_prompt = after_prompt || contains(raw, "(gdb)");
    if (auto line = parse_memory_line(raw)) {
      line->number = number;
      line->after_prompt = std::exchange(after_prompt, false);
      lines.push_back(std::move(*line));
    }
  }
  if (std::ranges::none_of(lines, &MemoryLine::only_gdb) || lines[0].address == 0) return std::nullopt;
  // A single line may be one of a log, with a pointer before bytes in any form.
  const bool is_certain = lines.size() > 1 || lines[0].has_symbol || lines[0].after_prompt;
  MemoryReader reader;
  for (auto first = lines.begin(); first != lines.end();) {
    const auto last = std::find_if(first + 1, lines.end(), [](const MemoryLine& line) { return line.after_prompt; });
    if (std::string wrong = reader.read({first, last}); !wrong.empty())
      return is_certain ? std::optional(paste_error(std::move(wrong))) : std::nullopt;
    first = last;
  }
  return reader.result();
}

std::optional<std::string_view> with_repeats_expanded(std::string_view text, std::string& out) {
  if (!contains(text, "<")) return text;
  constexpr std::string_view opening = " <repeats ";
  constexpr std::size_t longest_element = 20, largest_text = std::size_t{16} << 20;
  for (std::size_t at = 0; (at = text.find(opening)) != std::string_view::npos;) {
    const std::string_view before = text.substr(0, at);
    std::string_view after = text.substr(at + opening.size());
    const auto count = number_in(take_while(after, is_digit), 10);
    // A character is part of a string, and a number is an element of an array.
    const bool in_string = before.size() >= 3 && before.ends_with('\'');
    const std::size_t gap = in_string ? before.rfind(" '", before.size() - 3) : before.find_last_of("{ \n");
    const std::string_view element = before.substr(gap == std::string_view::npos ? 0 : gap + 1);
    const bool is_element = element.size() <= longest_element &&
                            (in_string ? element.starts_with('\'') : !element.empty() && is_numbers(element));
    if (!count || !take_prefix(after, " times>") || !is_element) {
      out += text.substr(0, at + opening.size());
      text.remove_prefix(at + opening.size());
      continue;
    }
    if (*count > largest_text || out.size() + *count * (element.size() + 1) > largest_text) return std::nullopt;
    out += before.substr(0, before.size() - element.size());
    // Strings continue each other only without a comma.
    if (in_string && out.ends_with(", ")) out.resize(out.size() - 2);
    if (in_string) take_prefix(after, ",");
    for (std::uint64_t i = 0; i < *count; ++i) out.append(i == 0 ? "" : in_string ? " " : ",").append(element);
    text = after;
  }
  return out.append(text);
}

}  // namespace kparse::cli
