// SPDX-License-Identifier: MIT
// The lines of a listing in a terminal.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "analysis/render/human.h"
#include "analysis/render/text.h"
#include "kparse/analysis/output.h"

namespace kparse::analysis {

/// Writes entries item by item. An item that does not fit the width starts an indented line. 0 is no width.
class FittedLine {
 public:
  FittedLine(Output& out, std::size_t width, Painter paint) noexcept : out_(out), width_(width), paint_(paint) {}

  /// Whether times are written without their date, which then stands on a line of its own whenever it changes.
  [[nodiscard]] bool narrow() const noexcept { return width_ > 0 && width_ < 140; }
  [[nodiscard]] std::size_t time_width() const noexcept { return narrow() ? 12 : 23; }
  /// The most columns that an item can have.
  [[nodiscard]] std::size_t room() const noexcept {
    return width_ == 0 ? SIZE_MAX : std::max(width_, std::size_t{20}) - indent.size();
  }

  void begin(std::int64_t time_ns) {
    if (time_.empty() || time_ns != time_ns_) time_ = human_time(time_ns_ = time_ns);
    const std::size_t clock = time_.size() - time_width();
    if (narrow() && !time_.starts_with(date_))
      out_.write(paint_(Style::dim, date_ = time_.substr(0, clock - 1)) + '\n');
    begin(std::string_view(time_).substr(clock));
  }
  void begin(std::string_view text) {
    padding_ = 0;
    out_.write(text);
    column_ = width_ == 0 ? 0 : width_of(text);
  }
  void add(std::string_view item, std::string_view separator = "  ") {
    // Padding is written only if something follows it.
    const std::size_t padding = std::exchange(padding_, item.size() - (item.find_last_not_of(' ') + 1));
    item.remove_suffix(padding_);
    const std::size_t columns = width_ == 0 ? 0 : width_of(item);
    if (width_ > 0 && column_ + padding + separator.size() + columns > width_) {
      out_.write('\n');
      out_.write(indent);
      column_ = indent.size();
    } else {
      write_blanks(padding);
      out_.write(separator);
      column_ += padding + separator.size();
    }
    out_.write(item);
    column_ += columns;
  }
  /// Widens the last item by this many columns.
  void pad(std::size_t columns) noexcept { padding_ += columns; }
  /// A sentence, which may break between its words.
  void add_words(std::string_view text, Style style) {
    if (width_ == 0) return add(paint_(style, text));
    for (std::string_view separator = "  "; !text.empty(); separator = " ") {
      const std::string_view word = text.substr(0, text.find(' '));
      add(paint_(style, word), separator);
      text.remove_prefix(std::min(word.size() + 1, text.size()));
    }
  }
  void end() { out_.write('\n'); }

 private:
  static constexpr std::string_view indent = "    ";

  void write_blanks(std::size_t count) {
    constexpr std::string_view blanks = "                                ";
    for (; count > 0; count -= std::min(count, blanks.size())) out_.write(blanks.substr(0, count));
  }

  Output& out_;
  std::size_t width_;
  Painter paint_;
  std::size_t column_ = 0, padding_ = 0;
  std::string date_ = "none";
  std::string time_;  ///< The text of time_ns_. All records of a message have the same.
  std::int64_t time_ns_ = 0;
};

}  // namespace kparse::analysis
