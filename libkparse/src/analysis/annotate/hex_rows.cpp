// SPDX-License-Identifier: MIT
#include "analysis/annotate/hex_rows.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "analysis/render/human.h"
#include "analysis/render/reflow.h"
#include "analysis/render/short_escapes.h"
#include "kparse/convert.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t bytes_per_row = 8;
constexpr std::size_t label_column = 6 + 3 * bytes_per_row + 1;

std::size_t column_at(std::size_t depth) noexcept { return label_column + std::min<std::size_t>(2 * depth, 20); }

}  // namespace

HexRows::HexRows(Output& out, Painter paint, std::size_t width)
    : out_(out), paint_(paint), width_(width == 0 ? SIZE_MAX / 2 : std::max<std::size_t>(width, 70)) {}

std::string HexRows::offset_text(std::size_t ahead) const {
  const std::size_t offset = position.offset + ahead;
  return position.decompressed ? fmt::format("+{:04x}", offset) : fmt::format("{:04x} ", offset);
}

void HexRows::line(std::string start, std::size_t column, std::string_view label) {
  if (!label.empty()) {
    start.resize(std::max(column, start.size() + 1), ' ');
    start += label;
  }
  start += '\n';
  out_.write(start);
}

void HexRows::row(Bytes bytes, std::size_t depth, std::string_view label, std::size_t visible) {
  constexpr std::size_t most_hidden_bytes = 32;
  write(bytes, depth, label, visible, visible == SIZE_MAX ? most_bytes : most_hidden_bytes);
}

void HexRows::write(Bytes bytes, std::size_t depth, std::string_view label, std::size_t visible, std::size_t limit) {
  const std::size_t column = column_at(depth);
  const std::size_t room = width_ - column - 2;
  const std::vector<std::string> labels =
      label.size() <= room ? std::vector{std::string(label)} : reflow(label, room, room - 2);
  const std::size_t needed = (bytes.size() + bytes_per_row - 1) / bytes_per_row;
  const std::size_t rows = std::min(needed, limit / bytes_per_row);
  for (std::size_t i = 0; i < std::max(rows, labels.size()); ++i) {
    const std::size_t from = i * bytes_per_row;
    std::string start = i < rows ? offset_text(from) : "";
    if (i + 1 == rows && rows < needed) {
      start += fmt::format(" ... {} more bytes", bytes.size() - from);
    } else if (i < rows) {
      for (std::size_t at = from; at < std::min(bytes.size(), from + bytes_per_row); ++at)
        start += at < visible ? std::string{' ', hex_digit(bytes[at] >> 4U), hex_digit(bytes[at] & 15U)} : " **";
    }
    line(std::move(start), column + (i > 0 ? 2 : 0), i < labels.size() ? std::string_view(labels[i]) : "");
  }
  position.offset += bytes.size();
}

void HexRows::field(Bytes bytes, std::size_t depth, std::string_view name, std::string_view value,
                    std::size_t visible) {
  row(bytes, depth, fmt::format("{} = {}", paint_(Style::cyan, name), value), visible);
}

void HexRows::encoded(Bytes bytes, std::size_t depth, std::string_view name, std::string_view value,
                      std::string_view encoding) {
  field(bytes, depth, name, fmt::format("{} {}", value, paint_(Style::dim, fmt::format("({})", encoding))));
}

void HexRows::raw(Bytes bytes, std::size_t depth, std::string_view label, bool may_be_secret) {
  if (bytes.empty()) return;
  if (!may_be_secret) return row(bytes, depth, label);
  row(bytes, depth, fmt::format("{} (redacted): may hold a secret; see --secrets show", label), 0);
}

void HexRows::unread(Bytes bytes, std::size_t depth, std::string_view label, bool may_be_secret) {
  if (may_be_secret || bytes.empty()) return raw(bytes, depth, label, may_be_secret);
  write(bytes, depth, label, SIZE_MAX, most_unread_bytes);
}

void HexRows::omit(Bytes bytes, std::size_t depth, std::string_view label) {
  if (bytes.empty()) return;
  line(fmt::format("{} ... {}", offset_text(0), plural(bytes.size(), "byte")), column_at(depth), label);
  position.offset += bytes.size();
}

void HexRows::group(std::size_t depth, std::string_view name, std::string_view remark) {
  row({}, depth, paint_(Style::cyan, name) + (remark.empty() ? "" : fmt::format(" ({})", remark)));
}

void HexRows::failure(std::string_view what) {
  out_.write(hanging(paint_(Style::red, ">>>>  "), paint_(Style::red, what), 6, width_));
}

std::string quoted_start(Bytes value) {
  constexpr std::size_t longest = 200;
  return fmt::format("\"{}\"{}", with_short_escapes(text(value.first(std::min(value.size(), longest)))),
                     value.size() > longest ? "…" : "");
}

std::string null_or_invalid(std::int64_t length) {
  return length == -1 ? "null" : fmt::format("invalid length {}", length);
}

Bytes take_front(Bytes& rest, std::size_t size) noexcept {
  const Bytes taken = rest.first(std::min(size, rest.size()));
  rest = rest.subspan(taken.size());
  return taken;
}

}  // namespace kparse::analysis
