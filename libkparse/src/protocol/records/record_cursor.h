// SPDX-License-Identifier: MIT
// The slow twin of detail::read_record: reports each field of a record of format 2, and what is wrong with it.
#pragma once

#include <algorithm>

#include "kparse/record_walk.h"

namespace kparse {

struct RecordField {
  /// The fields of all record formats, in their order.
  // clang-format off
  enum class Kind : std::uint8_t {
    length, crc, magic, attributes, timestamp, timestamp_delta, offset_delta, key_length, key, value_length, value,
    headers_length, header_map, header_count, header_key_length, header_name, header_key, header_value_length,
    header_value
  };
  // clang-format on
  Kind kind = Kind::length;
  Bytes bytes;              ///< Empty if a number could not be read.
  std::int64_t number = 0;  ///< For a key, name or value, its length; negative if it is null.
};

/// Calls `visit(field)` for each field that can be read, also for a wrong length or count.
template <class Visit>
class RecordCursor {
 public:
  RecordCursor(Bytes data, std::size_t start, Visit visit) : data_(data), rest_(data.subspan(start)), visit_(visit) {}

  /// Reads one record. The error's offset counts from the start of the data.
  Error read() {
    if (!size(Kind::length, false)) return error_;
    rest_ = rest_.first(static_cast<std::size_t>(field_.number));
    if (read_after_length() && !rest_.empty()) fail(Code::surplus, 0);
    return error_;
  }
  /// Whether the fields fit. After an error in the length, this reads on without regard to it.
  bool read_after_length() {
    limit_ = Limit::record;
    field_ = {Kind::attributes, {}};
    if (rest_.empty()) return fail(Code::truncated, 1);
    take(Kind::attributes, 1, rest_[0]);
    if (!number<std::int64_t>(Kind::timestamp_delta) || !number(Kind::offset_delta) ||
        !sized(Kind::key_length, Kind::key) || !sized(Kind::value_length, Kind::value) || !number(Kind::header_count))
      return false;
    if (field_.number < 0 || field_.number > std::ssize(rest_)) return fail(Code::badCount, field_.number);
    limit_ = Limit::header;
    for (std::int64_t left = field_.number; left > 0; --left) {
      if (!sized(Kind::header_key_length, Kind::header_name) || !sized(Kind::header_value_length, Kind::header_value))
        return false;
    }
    limit_ = Limit::record;
    return true;
  }
  /// The field that was read last, or that is wrong.
  [[nodiscard]] const RecordField &field() const noexcept { return field_; }
  /// Where the record ends, or the data if its length is wrong.
  [[nodiscard]] std::size_t end() const noexcept { return position() + rest_.size(); }

 private:
  using Kind = RecordField::Kind;

  [[nodiscard]] std::size_t position() const noexcept { return static_cast<std::size_t>(rest_.data() - data_.data()); }
  bool fail(Code code, std::int64_t need) noexcept {
    error_ = {.code = code,
              .limit = limit_,
              .offset = position(),
              .need = static_cast<std::uint64_t>(need),
              .have = rest_.size()};
    return false;
  }
  bool take(Kind kind, std::int64_t bytes, std::int64_t value) {
    field_ = {kind, rest_.first(static_cast<std::size_t>(bytes)), value};
    rest_ = rest_.subspan(field_.bytes.size());
    visit_(field_);
    return true;
  }
  template <class T = std::int32_t>
  bool number(Kind kind) {
    const std::uint8_t *const at = rest_.data(), *const stop = at + rest_.size(), *next = nullptr;
    T value = 0;
    if constexpr (sizeof(T) == 8) next = read_varlong(at, stop, value);
    if constexpr (sizeof(T) == 4) next = read_varint(at, stop, value);
    if (next != nullptr) return take(kind, next - at, value);
    field_ = {kind, {}};
    const Code code = varint_error(at, stop, sizeof(T) == 8 ? max_varlong_bytes : max_varint_bytes);
    return fail(code, code == Code::truncated ? stop - at + 1 : 0);
  }
  bool size(Kind kind, bool nullable) {
    if (!number(kind)) return false;
    if (field_.number < 0 && !nullable) return fail(Code::badLength, field_.number);
    return field_.number <= std::ssize(rest_) || fail(Code::truncated, field_.number);
  }
  bool sized(Kind length, Kind kind) {
    return size(length, kind != Kind::header_name) &&
           take(kind, std::max<std::int64_t>(field_.number, 0), field_.number);
  }

  Bytes data_, rest_;
  Visit visit_;
  RecordField field_;
  Limit limit_ = Limit::batch;
  Error error_;
};

}  // namespace kparse
