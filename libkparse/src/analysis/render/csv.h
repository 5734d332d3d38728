// SPDX-License-Identifier: MIT
// CSV after RFC 4180, harmless to spreadsheets.
#pragma once

#include <concepts>
#include <string>
#include <string_view>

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
    return raw(std::to_string(value));
  }
  Csv& number(double);
  /// A cell without value.
  Csv& empty() { return raw({}); }
  void end_row();

 private:
  Csv& raw(std::string_view);

  Output& out_;
  const bool terminal_;
  std::string cell_;
  bool first_ = true;
};

}  // namespace kparse::analysis
