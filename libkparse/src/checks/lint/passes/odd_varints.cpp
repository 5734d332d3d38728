// SPDX-License-Identifier: MIT
#include "checks/lint/passes/odd_varints.h"

#include "protocol/records/record_cursor.h"

namespace kparse::lint {
namespace {

/// Null for a field that is no varint.
const char* varint_name(RecordField::Kind kind) noexcept {
  switch (kind) {
    case RecordField::Kind::length: return "a record's length";
    case RecordField::Kind::timestamp_delta: return "a record's timestamp delta";
    case RecordField::Kind::offset_delta: return "a record's offset delta";
    case RecordField::Kind::key_length: return "a record's key length";
    case RecordField::Kind::value_length: return "a record's value length";
    case RecordField::Kind::headers_count: return "a record's header count";
    case RecordField::Kind::header_key_length: return "a header's name length";
    case RecordField::Kind::header_value_length: return "a header's value length";
    default: return nullptr;
  }
}

bool is_nullable(RecordField::Kind kind) noexcept {
  using enum record_format::Field;
  return kind == key_length || kind == value_length || kind == header_value_length;
}

}  // namespace

[[gnu::flatten]] OddVarints odd_varints(Bytes opened, std::int32_t count) noexcept {
  OddVarints found;
  std::size_t start = 0;
  for (std::int32_t record = 0; record < std::min(count, OddVarints::records); ++record) {
    RecordCursor cursor(opened, start, [&](const RecordField& f) {
      const Bytes b = f.bytes;
      if (f.number < -1 && is_nullable(f.kind)) {
        const bool in_header = f.kind == RecordField::Kind::header_value_length;
        if (found.odd_null.encoding.empty() || (found.odd_null.in_header && !in_header))
          found.odd_null = {b, varint_name(f.kind), record, in_header};
      }
      if (b.size() < 2 || !varint_name(f.kind)) return;
      const bool too_big = f.kind == RecordField::Kind::timestamp_delta ? b.size() == 10 && b[9] > 0x01 : b.size() == 5 && b[4] > 0x0f;
      if (b.back() == 0 && found.overlong.encoding.empty()) found.overlong = {b, varint_name(f.kind), record};
      if (too_big && found.too_big.encoding.empty()) found.too_big = {b, varint_name(f.kind), record};
    });
    if (const Error error = cursor.read(); error && error.code != Code::surplus) break;
    start = cursor.end();
  }
  return found;
}

}  // namespace kparse::lint
