// SPDX-License-Identifier: MIT
// Reads a record of format 2 field by field, and says what is wrong with it. detail::read_record is the fast reader.
#pragma once

#include <algorithm>

#include "base/wire/batch_header.h"
#include "kparse/record_walk.h"

namespace kparse {

struct RecordField {
  using Kind = record_format::Field;
  Kind kind = Kind::length;
  Bytes bytes;              ///< Empty if a number could not be read.
  std::int64_t number = 0;  ///< For a key, name or value, its length; negative if it is null.
};

/// Calls `visit(field)` for each field that can be read, also for a wrong length or count.
template <class Visit>
class RecordCursor {
 public:
  using Kind = RecordField::Kind;

  RecordCursor(Bytes data, std::size_t start, Visit visit) : data_(data), rest_(data.subspan(start)), visit_(visit) {}

  /// Reads one record. The error's offset counts from the start of the data.
  Error read() {
    if (read_length() && read_after_length() && !rest_.empty()) fail(Code::surplus, 0);
    return error_;
  }
  /// Reads on for as long as there are bytes, whatever the lengths and counts say. True if the record's length fits.
  bool read_leniently() {
    lenient_ = true;
    if (!number<std::int64_t>(Kind::length)) return false;
    const std::int64_t length = field_.number, before = std::ssize(rest_);
    return read_after_length() && before - std::ssize(rest_) == length;
  }
  /// Whether the fields fit. After an error in the length, this reads on without regard to it.
  bool read_after_length() {
    if (!read_to_headers()) return false;
    for (std::int64_t left = field_.number; left > 0; --left)
      if (!read_header()) return false;
    limit_ = Limit::record;
    return true;
  }

  // The steps of read().
  bool read_length() {
    if (!size(Kind::length, false)) return false;
    rest_ = rest_.first(static_cast<std::size_t>(field_.number));
    return true;
  }
  bool read_to_headers() {
    limit_ = Limit::record;
    std::uint8_t byte = 0;
    std::int64_t wide = 0;
    std::int32_t narrow = 0;
    Bytes data;
    if (!record_format::fields(*this, byte, wide, narrow, data, data, narrow)) return false;
    return lenient_ || (field_.number >= 0 && field_.number <= std::ssize(rest_)) ||
           fail(Code::badCount, field_.number);
  }
  bool read_header() {
    limit_ = Limit::header;
    Bytes data;
    return record_format::header(*this, data, data);
  }

  /// The field that was read last, or that is wrong.
  [[nodiscard]] const RecordField& field() const noexcept { return field_; }
  /// Where the record ends, or the data if its length is wrong.
  [[nodiscard]] std::size_t end() const noexcept { return position() + rest_.size(); }

  // For record_format. The values go to `visit` instead.
  bool int8(Kind kind, std::uint8_t) {
    field_ = {kind, {}};
    return rest_.empty() ? fail(Code::truncated, 1) : take(kind, 1, rest_[0]);
  }
  bool varint(Kind kind, std::int32_t) { return number(kind); }
  bool varlong(Kind kind, std::int64_t) { return number<std::int64_t>(kind); }
  bool bytes(Kind length, Kind kind, Bytes) { return size(length, true) && content(kind); }
  bool string(Kind length, Kind kind, Bytes) { return size(length, lenient_) && content(kind); }

 private:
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
    if constexpr (sizeof(T) == 4)
      if (lenient_) return number<std::int64_t>(kind);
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
  bool content(Kind kind) { return take(kind, std::max<std::int64_t>(field_.number, 0), field_.number); }

  Bytes data_, rest_;
  Visit visit_;
  RecordField field_;
  Limit limit_ = Limit::batch;
  Error error_;
  bool lenient_ = false;
};

}  // namespace kparse
