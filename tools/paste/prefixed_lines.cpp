// SPDX-License-Identifier: MIT
// Finds hex dumps in a log. A prefix may differ on each line and look like hex itself, so nothing is assumed about it:
// a line belongs to a dump if its text column shows its bytes, or if its offset follows from the line before.
#include <algorithm>
#include <functional>
#include <tuple>
#include <utility>

#include "base/support/sort_rows.h"
#include "kparse/convert.h"
#include "paste/dump_line.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

/// Fewer bytes than this fit by chance, as in "pid 1234: 12 bytes".
constexpr std::size_t convincing_bytes = 4;
constexpr std::size_t shortest_full_line = 8;

bool starts_dump(const DumpLine& line) noexcept { return number_in(line.offset, 16) == 0U; }

/// Otherwise it may be just another group of digits.
bool has_distinct_offset(const DumpLine& line) noexcept {
  return !line.bytes.empty() && (line.marked || line.offset.size() != line.width);
}

/// Each way to read the line, the likeliest first.
std::vector<DumpLine> readings_of_line(std::string_view text, std::size_t number) {
  constexpr std::size_t most = 16;
  std::vector<DumpLine> readings;
  for (std::string_view after = text; !after.empty() && readings.size() < most;) {
    take_while(after, std::not_fn(is_hex_digit));
    const std::string_view rest = after;
    std::optional<DumpLine> line = may_be_offset(take_hex_digits(after)) ? parse_dump_line(rest) : std::nullopt;
    if (!line) continue;
    line->number = number;
    line->prefix = text.substr(0, text.size() - rest.size());
    readings.push_back(std::move(*line));
    if (readings.back().has_text) break;
  }
  if (readings.size() < 2) return readings;  // Sorting would allocate all the same.
  sort_rows(readings, std::greater{}, [](const DumpLine& line) {
    return std::tuple(line.has_text, has_distinct_offset(line), starts_dump(line), line.bytes.size());
  });
  return readings;
}

bool has_layout_of(const DumpLine& previous, const DumpLine& line) noexcept {
  if (previous.bytes.empty() || line.offset.size() != previous.offset.size() || line.marked != previous.marked)
    return false;
  // Only hexdump and od end with an offset alone.
  if (line.bytes.empty()) return line.offset.size() >= 6 && line.offset.starts_with('0');
  return line.width == previous.width || line.bytes.size() * 2 < previous.width;
}

bool follows_line(const DumpLine& previous, const DumpLine& line, bool after_star) {
  const auto follows_in = [&](int base) {
    const auto from = number_in(previous.offset, base), to = number_in(line.offset, base);
    if (!from || !to || *to <= *from) return false;
    const std::uint64_t step = *to - *from;
    const std::size_t size = previous.bytes.size();
    if (step < size) return line.bytes.empty() && size - step < previous.word_size();  // The last word was padded.
    return step == size || after_star;
  };
  return has_layout_of(previous, line) && (follows_in(16) || follows_in(8) || follows_in(10));
}

/// Whether the line is a dump even if no other follows it. Groups of zeros among other hex digits are not.
bool is_dump_alone(const DumpLine& line) {
  constexpr std::size_t smallest_message = 8, usual_bytes = 16;
  if (line.has_text) return starts_dump(line) || line.bytes.size() >= convincing_bytes;
  if (!starts_dump(line) || line.bytes.size() < smallest_message) return false;
  const std::string_view before = trimmed(line.prefix);
  const std::string_view word = before.substr(before.find_last_of(" \t\"'=:") + 1);
  const bool after_hex = !word.empty() && std::ranges::all_of(word, is_hex_digit);
  const bool set_apart = line.width == 2 && std::string_view(line.offset.data() + line.offset.size(), 2) == "  ";
  return line.marked ||
         ((!after_hex || set_apart) && line.offset.size() != line.width && line.bytes.size() <= usual_bytes);
}

bool is_repeat_mark(std::string_view text) noexcept {
  text = trimmed(text, " \t\"}");
  return text.ends_with('*') && !text.ends_with("**");
}

class PrefixedLineFinder {
 public:
  void read(std::string_view text, std::size_t number) {
    constexpr std::string_view escaped_break = "\\n";
    const std::vector<DumpLine> readings = readings_of_line(text, number);
    const bool whole = !readings.empty() && readings[0].has_text && !contains(readings[0].prefix, escaped_break);
    // A string of escaped bytes is itself the message, even if a value in it is a dump.
    if (!whole && (contains(text, "\\x00") || contains(text, "\\0\\0"))) return;
    if (whole || !contains(text, escaped_break)) return read_line(text, readings);
    // A structured log has a whole dump on one line.
    const std::size_t before = lines_.size();
    while (!text.empty()) {
      const std::string_view line = text.substr(0, text.find(escaped_break));
      text.remove_prefix(std::min(line.size() + escaped_break.size(), text.size()));
      read_line(line, readings_of_line(line, number));
    }
    escaped_ = escaped_ || lines_.size() > before;
  }

  DumpLines finish() {
    const auto has_prefix = [](const DumpLine& line) {
      const std::string_view prefix = trimmed(line.prefix);
      return !prefix.empty() && prefix != "0x";
    };
    if (!escaped_ && std::ranges::none_of(lines_, has_prefix)) return {};
    // Wireshark indents what the server sent by four columns.
    const auto indentation = [](const DumpLine& line) {
      return line.prefix.size() - (line.prefix.find_last_not_of(" \t") + 1);
    };
    const std::size_t least = indentation(*std::ranges::min_element(lines_, {}, indentation));
    for (DumpLine& line : lines_) line.indented = indentation(line) >= least + 4;
    const bool ends_in_star = star_ && is_open();
    return {std::move(lines_), ends_in_star};
  }

 private:
  [[nodiscard]] bool is_open() const noexcept { return !lines_.empty() && !lines_.back().bytes.empty(); }

  void read_line(std::string_view text, const std::vector<DumpLine>& readings) {
    if (!take_line_of_dump(readings) && is_repeat_mark(text) && (first_ || is_open())) star_ = true;
  }

  bool take_line_of_dump(const std::vector<DumpLine>& readings) {
    const auto take_first = [&](const auto& test) {
      const auto found = std::ranges::find_if(readings, test);
      if (found != readings.end()) add(*found);
      return found != readings.end();
    };
    const auto continues = [this](const DumpLine& line) {
      return is_open() && follows_line(lines_.back(), line, star_);
    };
    // It is kept so that the gap before it is reported.
    const auto is_stray = [this](const DumpLine& line) {
      return is_open() && has_layout_of(lines_.back(), line) &&
             (line.bytes.empty() || line.has_text || line.bytes.size() >= convincing_bytes ||
              line.offset.starts_with("00"));
    };
    if (readings.empty()) return false;
    const DumpLine& best = readings.front();
    if (first_ &&
        std::ranges::any_of(readings, [this](const auto& line) { return follows_line(*first_, line, star_); }))
      lines_.push_back(std::exchange(first_, std::nullopt).value());
    const auto starts_alone = [&best](const DumpLine& line) { return &line == &best && is_dump_alone(line); };
    const auto is_confirmed = [](const DumpLine& line) { return line.has_text && is_dump_alone(line); };
    if (take_first(is_confirmed) || take_first(continues) || take_first(starts_alone)) return true;
    if (take_first(is_stray)) return true;
    const bool may_start_late = best.bytes.size() >= shortest_full_line && (!first_ || !starts_dump(*first_));
    if (has_distinct_offset(best) && (starts_dump(best) || may_start_late)) first_ = best;
    return false;
  }

  void add(DumpLine line) {
    line.after_star = std::exchange(star_, false);
    lines_.push_back(std::move(line));
    first_.reset();
  }

  std::vector<DumpLine> lines_;
  std::optional<DumpLine> first_;  ///< It begins a dump if a later line follows it.
  bool star_ = false;
  bool escaped_ = false;  ///< Some lines were separated by escaped line breaks.
};

}  // namespace

DumpLines find_prefixed_lines(std::string_view text) {
  PrefixedLineFinder finder;
  for (std::size_t number = 1; !text.empty(); ++number) finder.read(take_line(text), number);
  return finder.finish();
}

}  // namespace kparse::cli
