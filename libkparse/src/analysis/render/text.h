// SPDX-License-Identifier: MIT
// Text for terminals: colour, width, and nothing from a capture that a terminal would obey.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "kparse/analysis/document.h"

namespace kparse::analysis {

/// `text` with control characters (C0, DEL, C1), text direction overrides and invalid UTF-8 shown as \xNN or \u{N},
/// backslashes kept. Every name, key or value from a capture goes through this before it is printed as text.
[[nodiscard]] std::string printable(std::string_view text);
void append_printable(std::string& to, std::string_view text);

/// The number of bytes at the start of `text` that are printable ASCII.
[[nodiscard]] std::size_t printable_ascii_prefix(std::string_view text) noexcept;

/// Terminal columns that printable text takes (colour sequences take none).
[[nodiscard]] std::size_t width_of(std::string_view text) noexcept;

/// If `text` begins with a sequence that a Painter writes, removes it, sets `style` and returns true.
[[nodiscard]] bool take_style(std::string_view& text, Style& style) noexcept;

/// Colours text if colours are wanted.
class Painter {
 public:
  explicit constexpr Painter(bool on) noexcept : on_(on) {}
  [[nodiscard]] bool on() const noexcept { return on_; }
  /// `text` as it is, or between the sequences for `style`.
  [[nodiscard]] std::string operator()(Style style, std::string_view text) const;
  /// The same in place.
  void apply(Style style, std::string& text) const {
    if (on_ && style != Style::plain && !text.empty()) surround(style, text);
  }

 private:
  static void surround(Style style, std::string& text);

  bool on_;
};

}  // namespace kparse::analysis
