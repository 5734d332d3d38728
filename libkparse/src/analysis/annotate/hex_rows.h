// SPDX-License-Identifier: MIT
// The lines of the annotated view: an offset, up to eight bytes, and what they mean.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "analysis/render/text.h"
#include "kparse/analysis/output.h"
#include "kparse/bytes.h"

namespace kparse::analysis {

class HexRows {
 public:
  /// Of a longer field, only the start is printed.
  static constexpr std::size_t most_bytes = 128;
  /// Bytes that did not decode are what the user has to study, so more of them are printed.
  static constexpr std::size_t most_unread_bytes = 4096;

  struct Position {
    std::size_t offset = 0;
    bool decompressed = false;  ///< The offset counts in a batch's decompressed records, and is printed with a "+".
  };

  /// `width` is the terminal's, or 0. `out` must outlive this object.
  HexRows(Output& out, Painter paint, std::size_t width);

  // Each of these writes `bytes` at the current position, and moves on. Labels must be printable.
  /// The bytes after the first `visible` are shown as "**".
  void row(Bytes bytes, std::size_t depth, std::string_view label, std::size_t visible = SIZE_MAX);
  /// "NAME = VALUE".
  void field(Bytes bytes, std::size_t depth, std::string_view name, std::string_view value,
             std::size_t visible = SIZE_MAX);
  /// The same, and how the bytes encode the value.
  void encoded(Bytes bytes, std::size_t depth, std::string_view name, std::string_view value,
               std::string_view encoding);
  /// Bytes that are not split into fields. Writes nothing if there are none.
  void raw(Bytes bytes, std::size_t depth, std::string_view label, bool may_be_secret);
  /// The same for bytes that did not decode.
  void unread(Bytes bytes, std::size_t depth, std::string_view label, bool may_be_secret);
  /// Says only how many bytes there are.
  void omit(Bytes bytes, std::size_t depth, std::string_view label);

  /// The heading of the rows below it.
  void group(std::size_t depth, std::string_view name, std::string_view remark = {});
  /// A line that points at the current position.
  void failure(std::string_view what);

  [[nodiscard]] bool wanted() const noexcept { return out_.wanted(); }

  Position position;

 private:
  void write(Bytes bytes, std::size_t depth, std::string_view label, std::size_t visible, std::size_t limit);
  void line(std::string_view start, std::size_t column, std::string_view label);
  /// Writes at most 17 bytes, and returns their end.
  char* put_offset(char* to, std::size_t ahead) const noexcept;
  /// Begins label_ with "NAME = VALUE".
  void set_label(std::string_view name, std::string_view value);

  Output& out_;
  Painter paint_;
  std::size_t width_;
  std::string label_;  ///< Keeps its memory for the next field.
};

/// The start of `value` in quotes, with escapes for what is not printable.
[[nodiscard]] std::string quoted_start(Bytes value);
/// Java reads any negative length as null, but the protocol defines only -1.
[[nodiscard]] std::string null_or_invalid(std::int64_t length);
/// Takes up to `size` bytes off `rest`.
Bytes take_front(Bytes& rest, std::size_t size) noexcept;

}  // namespace kparse::analysis
