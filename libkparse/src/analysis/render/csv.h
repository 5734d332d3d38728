// SPDX-License-Identifier: MIT
// CSV after RFC 4180, harmless to spreadsheets.
#pragma once

#include <concepts>
#include <cstdint>
#include <string_view>
#include <utility>

#include "base/wire/decimal.h"
#include "kparse/json.h"

namespace kparse::analysis {

class Output;

/// Writes rows cell by cell; lines end in CR LF. Text that a spreadsheet would run as a formula (it begins with = + -
/// @, a tab or a carriage return) gets a ' in front (OWASP: CSV injection). So does a formula after a semicolon or a
/// line break within the text, for spreadsheets that split at semicolons. Numbers are written as they are, also if they
/// come as text in any cell but a row's first. Files and pipes get control characters as they are; a terminal gets them
/// made printable.
class Csv {
 public:
  explicit Csv(Output&);

  Csv& text(std::string_view);
  template <std::integral T>
  Csv& number(T value) {
    using Wide = std::conditional_t<std::signed_integral<T>, std::int64_t, std::uint64_t>;
    row_.commit(write_decimal(begin_cell(decimal_room), Wide{value}));
    return *this;
  }
  Csv& number(double);
  /// A cell without value.
  Csv& empty() {
    row_.commit(begin_cell(0));
    return *this;
  }
  /// Nothing of a row is written before this.
  void end_row();

 private:
  /// Returns the place for a cell of up to `size` bytes.
  char* begin_cell(std::size_t size) {
    char* const at = row_.reserve(size + 1);
    if (at == nullptr) throw_no_memory();
    *at = ',';
    return at + (std::exchange(first_, false) ? 0 : 1);
  }

  Output& out_;
  const bool terminal_;
  JsonWriter row_;  ///< Used only as a buffer.
  bool first_ = true;
};

}  // namespace kparse::analysis
