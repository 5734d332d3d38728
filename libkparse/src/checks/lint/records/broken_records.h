// SPDX-License-Identifier: MIT
// Where the records of a batch stop being records, and whose fault it is: one cause for each batch, so that the rules
// about records don't say the same in several ways.
#pragma once

#include <cstdint>

#include "kparse/record_walk.h"
#include "checks/lint/records/batch_rule.h"
#include "protocol/records/record_cursor.h"

namespace kparse::lint {

struct Broken {
  enum class Fault : std::uint8_t {
    none,    ///< nothing is wrong, or it isn't in the records
    length,  ///< a record's length
    header,  ///< the count of its headers, or the length of a header's name
    cut,     ///< the decompressed content ends inside a record
    count,   ///< the header's number of records
  };
  enum class What : std::uint8_t { none, negative, too_long, fields_short, fields_long, header_count, name_length };
  Fault fault = Fault::none;
  What what = What::none;
  std::int32_t record = 0;  ///< the one that can't be read; of `count`: how many there are
  std::int64_t value = 0;   ///< the length or count that is wrong
  std::uint64_t have = 0;   ///< bytes that are there; of `count`: that are left
};

namespace broken {

[[nodiscard]] inline Broken in_record(Bytes rest, std::int32_t record, bool packed) noexcept {
  using Kind = RecordField::Kind;
  using enum Broken::What;
  std::int64_t length = 0;
  RecordCursor cursor(rest, 0, [&length](const RecordField& f) { length = f.kind == Kind::length ? f.number : length; });
  const Error e = cursor.read();
  const RecordField wrong = cursor.field();
  if (wrong.kind == Kind::length) {
    const bool cut = packed && e.code == Code::truncated && (wrong.bytes.empty() || !cursor.read_after_length());
    return {cut ? Broken::Fault::cut : Broken::Fault::length, length < 0 ? negative : too_long, record, length, e.have};
  }
  if (e.code == Code::surplus) return {Broken::Fault::length, fields_short, record, length, e.have};
  if (e.code == Code::badCount || (wrong.kind == Kind::header_key_length && !wrong.bytes.empty()))
    return {Broken::Fault::header, e.code == Code::badCount ? header_count : name_length, record, wrong.number, e.have};
  return {Broken::Fault::length, fields_long, record, length, 0};
}

[[nodiscard]] inline Broken in_batch(const BatchFacts& f, const Error& e) noexcept {
  const Batch& b = f.batch;
  if (e.limit == Limit::payload || e.code == Code::unknownCodec || e.code == Code::tooLarge ||
      e.code == Code::tooDense)
    return {};
  if (b.count < 0) return {.fault = Broken::Fault::count, .value = b.count, .have = b.payload.size()};
  const std::uint8_t* at = b.opened.data();
  const std::uint8_t* const end = at + b.opened.size();
  Record r;
  std::int64_t time = 0;
  std::int32_t delta = 0, n = 0;
  const auto step = [&]() noexcept {
    const auto* const next = at < end ? detail::read_record(at, end, r, time, delta) : nullptr;
    return next ? (at = next, ++n, true) : false;
  };
  while (n < b.count && step()) {
  }
  if (n < b.count && at < end) return in_record({at, end}, n, b.codec != Codec::none);
  if (n == b.count) {  // bytes are left: more records, perhaps
    while (n < 0x7fffffff && step()) {
    }
    if (at == end && n == b.count) return {};
  }
  return {.fault = Broken::Fault::count, .record = n, .value = b.count, .have = static_cast<std::uint64_t>(end - at)};
}

/// Number and length of the message that `e` is inside of: reading may have gone on behind it.
inline void locate_message(const BatchFacts& f, const Error& e, Broken& b) noexcept {
  const Batch& batch = f.batch;
  const bool wrapper_broken =
      batch.opened.empty() || batch.payload.data() + batch.payload.size() != f.bytes.data() + f.bytes.size();
  if (batch.codec == Codec::none || wrapper_broken) {
    b.record = 0;
    b.value = batch.batch_length;
    return;
  }
  std::int32_t n = 0;
  for (std::uint64_t at = 0; at + log_overhead <= std::min<std::uint64_t>(e.offset, batch.opened.size()); ++n) {
    const auto length = static_cast<std::uint32_t>(message_format::message_size.read(batch.opened.subspan(at)));
    b.record = n;
    b.value = length;
    at += log_overhead + length;
  }
}

[[nodiscard]] inline Broken in_messages(const BatchFacts& f, const Error& e) noexcept {
  Broken b{.record = f.records, .value = static_cast<std::int64_t>(e.need), .have = e.have};
  if (e.limit == Limit::record) {
    locate_message(f, e, b);
  } else if (e.code == Code::badLength && !f.batch.opened.empty()) {
    b.record = f.batch.count;  // those before it
  }
  if (e.code == Code::truncated && e.limit == Limit::batch) {
    b.fault = Broken::Fault::cut;
  } else if (e.code == Code::badLength || (e.code == Code::truncated && e.limit == Limit::record)) {
    b.fault = Broken::Fault::length;
    b.what = e.limit == Limit::record ? Broken::What::fields_long : Broken::What::too_long;
  } else if (e.code == Code::surplus && e.limit == Limit::record) {
    b.fault = Broken::Fault::length;
    b.what = Broken::What::fields_short;
  }
  return b;
}

}  // namespace broken

/// Reads the batch once more: for those with an error, or without records.
[[nodiscard]] inline Broken find_broken(const BatchFacts& f, const Error& e) noexcept {
  if (!sound(f.batch) || !f.opened) return {};
  if (f.batch.magic == 2) return broken::in_batch(f, e);
  return e ? broken::in_messages(f, e) : Broken{};
}

}  // namespace kparse::lint
