// SPDX-License-Identifier: MIT
#include "analysis/annotate/hex_rows.h"

#include <algorithm>
#include <array>
#include <bit>
#include <vector>

#include "analysis/render/human.h"
#include "analysis/render/reflow.h"
#include "analysis/render/short_escapes.h"
#include "base/support/format.h"
#include "kparse/convert.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t bytes_per_row = 8;
constexpr std::size_t label_column = 6 + 3 * bytes_per_row + 1;

constexpr std::size_t column_at(std::size_t depth) noexcept {
  return label_column + std::min<std::size_t>(2 * depth, 20);
}

}  // namespace

HexRows::HexRows(Output& out, Painter paint, std::size_t width)
    : out_(out), paint_(paint), width_(width == 0 ? SIZE_MAX / 2 : std::max<std::size_t>(width, 70)) {}

char* HexRows::put_offset(char* to, std::size_t ahead) const noexcept {
  const std::size_t offset = position.offset + ahead;
  if (position.decompressed) *to++ = '+';
  for (int digit = std::max(4, (static_cast<int>(std::bit_width(offset)) + 3) / 4); digit-- > 0;)
    *to++ = hex_digit(static_cast<unsigned>(offset >> 4 * digit) & 15U);
  if (!position.decompressed) *to++ = ' ';
  return to;
}

void HexRows::line(std::string_view start, std::size_t column, std::string_view label) {
  constexpr std::string_view blanks = "                                                        ";
  static_assert(blanks.size() >= column_at(SIZE_MAX / 2) + 2);
  out_.write(start);
  if (!label.empty()) {
    out_.write(blanks.substr(0, std::max(column, start.size() + 1) - start.size()));
    out_.write(label);
  }
  out_.write('\n');
}

void HexRows::row(Bytes bytes, std::size_t depth, std::string_view label, std::size_t visible) {
  constexpr std::size_t most_hidden_bytes = 32;
  write(bytes, depth, label, visible, visible == SIZE_MAX ? most_bytes : most_hidden_bytes);
}

void HexRows::write(Bytes bytes, std::size_t depth, std::string_view label, std::size_t visible, std::size_t limit) {
  const std::size_t column = column_at(depth);
  const std::size_t room = width_ - column - 2;
  const std::vector<std::string> wrapped =
      label.size() <= room ? std::vector<std::string>() : reflow(label, room, room - 2);
  const std::size_t labels = label.size() <= room ? 1 : wrapped.size();
  const std::size_t needed = (bytes.size() + bytes_per_row - 1) / bytes_per_row;
  const std::size_t rows = std::min(needed, limit / bytes_per_row);
  for (std::size_t i = 0; i < std::max(rows, labels); ++i) {
    const std::size_t from = i * bytes_per_row;
    std::array<char, 64> start{};
    char* end = i < rows ? put_offset(start.data(), from) : start.data();
    if (i + 1 == rows && rows < needed) {
      end = std::ranges::copy(" ... " + std::to_string(bytes.size() - from) + " more bytes", end).out;
    } else if (i < rows) {
      for (std::size_t at = from; at < std::min(bytes.size(), from + bytes_per_row); ++at) {
        *end++ = ' ';
        end = at < visible ? write_hex(bytes.subspan(at, 1), end) : std::fill_n(end, 2, '*');
      }
    }
    line({start.data(), end}, column + (i > 0 ? 2 : 0), i >= labels ? "" : wrapped.empty() ? label : wrapped[i]);
  }
  position.offset += bytes.size();
}

void HexRows::set_label(std::string_view name, std::string_view value) {
  label_ = name;
  paint_.apply(Style::cyan, label_);
  label_.append(" = ").append(value);
}

void HexRows::field(Bytes bytes, std::size_t depth, std::string_view name, std::string_view value,
                    std::size_t visible) {
  set_label(name, value);
  row(bytes, depth, label_, visible);
}

void HexRows::encoded(Bytes bytes, std::size_t depth, std::string_view name, std::string_view value,
                      std::string_view encoding) {
  set_label(name, value);
  std::string remark = "(";
  paint_.apply(Style::dim, remark.append(encoding).append(")"));
  row(bytes, depth, label_.append(" ").append(remark));
}

void HexRows::raw(Bytes bytes, std::size_t depth, std::string_view label, bool may_be_secret) {
  if (bytes.empty()) return;
  if (!may_be_secret) return row(bytes, depth, label);
  row(bytes, depth, format_text("{} (redacted): may hold a secret; see --secrets show", label), 0);
}

void HexRows::unread(Bytes bytes, std::size_t depth, std::string_view label, bool may_be_secret) {
  if (may_be_secret || bytes.empty()) return raw(bytes, depth, label, may_be_secret);
  write(bytes, depth, label, SIZE_MAX, most_unread_bytes);
}

void HexRows::omit(Bytes bytes, std::size_t depth, std::string_view label) {
  if (bytes.empty()) return;
  std::array<char, 20> digits{};
  const std::string_view offset(digits.data(), put_offset(digits.data(), 0));
  line(format_text("{} ... {}", offset, plural(bytes.size(), "byte")), column_at(depth), label);
  position.offset += bytes.size();
}

void HexRows::group(std::size_t depth, std::string_view name, std::string_view remark) {
  row({}, depth, paint_(Style::cyan, name) + (remark.empty() ? "" : format_text(" ({})", remark)));
}

void HexRows::failure(std::string_view what) {
  out_.write(hanging(paint_(Style::red, ">>>>  "), paint_(Style::red, what), 6, width_));
}

std::string quoted_start(Bytes value) {
  constexpr std::size_t longest = 200;
  std::string quoted = with_short_escapes(text(value.first(std::min(value.size(), longest))));
  quoted.insert(0, 1, '"').append(value.size() > longest ? "\"…" : "\"");
  return quoted;
}

std::string null_or_invalid(std::int64_t length) {
  return length == -1 ? "null" : format_text("invalid length {}", length);
}

Bytes take_front(Bytes& rest, std::size_t size) noexcept {
  const Bytes taken = rest.first(std::min(size, rest.size()));
  rest = rest.subspan(taken.size());
  return taken;
}

}  // namespace kparse::analysis
