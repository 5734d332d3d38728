// SPDX-License-Identifier: MIT
// Finds the entries of a record set and reads their headers. Source: Kafka's ByteBufferLogInputStream.
#include "kparse/crc.h"
#include "kparse/record_walk.h"
#include "protocol/records/message.h"
#include "base/wire/batch_header.h"
#include "protocol/records/record_cursor.h"

namespace kparse::detail {

namespace {

using batch_format::compression_bits, batch_format::timestamp_type_bit;

Error bad_codec(int codec, std::uint64_t offset) noexcept {
  return {
      .code = Code::unknownCodec, .limit = Limit::batch, .offset = offset, .have = static_cast<std::uint64_t>(codec)};
}

void read_draft(Bytes entry, const RecordOptions& options, bool crc_valid, Batch& b, Entry& out) noexcept {
  b.draft = true;
  if (!options.draft) {
    b.crc_checked = false;  // the checksum that did not fit was that of a batch, which this is not
    out.error = {.code = Code::unknownMagic, .limit = Limit::batch, .offset = b.position + batch_format::magic.at, .have = 2};
    return;
  }
  DraftRecord m;
  out.error = options.draft->read(entry.subspan(log_overhead), b.position + log_overhead, m);
  b.readable = true;
  b.draft_form = m.form;
  b.crc = message_format::crc.read(entry);
  b.crc_checked = options.verify_crc;
  b.crc_valid = options.verify_crc && crc_valid;
  b.attributes = m.attributes;
  b.base_timestamp = b.max_timestamp = m.timestamp;
  b.timestamp_type = m.attributes & timestamp_type_bit ? TimestampType::LogAppendTime : TimestampType::CreateTime;
  b.payload = m.value;
  out.key = m.key;
  const int codec = m.attributes & compression_bits;
  if (codec <= static_cast<int>(Codec::zstd)) b.codec = static_cast<Codec>(codec);
  if (!out.error && codec >= static_cast<int>(Codec::zstd)) out.error = bad_codec(codec, b.position + message_format::attributes.at);
}

/// Neither checksum fits. A draft's message is one whose lengths add up, where a batch's fixed fields don't.
bool damaged_draft(Bytes entry, bool fits, const RecordOptions& options) noexcept {
  DraftRecord m;
  return options.draft && !(fits && looks_like_batch(entry)) &&
         !options.draft->read(entry.subspan(log_overhead), 0, m);
}

void read_batch(Bytes entry, const RecordOptions& options, Batch& b, Entry& out) noexcept {
  const bool fits = b.batch_length >= smallest_length(2);
  if (fits) {
    b.crc = batch_format::crc.read(entry);
    b.attributes = batch_format::attributes.read(entry);
    b.crc_checked = options.verify_crc;
    b.crc_valid = options.verify_crc && batch_crc_fits(entry);
  }
  const bool odd = !fits || (options.verify_crc ? !b.crc_valid : (b.attributes & batch_format::unused_bits) != 0);
  if (odd) {
    const bool draft = message_crc_fits(entry);
    if (draft || damaged_draft(entry, fits, options)) {
      read_draft(entry, options, draft, b, out);
      return;
    }
  }
  if (!fits) {
    out.error = {.code = Code::badLength,
                 .limit = Limit::batch,
                 .offset = b.position + batch_format::batch_length.at,
                 .need = static_cast<std::uint64_t>(b.batch_length),
                 .have = entry.size() - log_overhead};
    return;
  }
  read_batch_header(entry, b);
  const int codec = b.attributes & compression_bits;
  if (codec > static_cast<int>(Codec::zstd)) {
    out.error = bad_codec(codec, b.position + batch_format::attributes.at);
  } else {
    b.codec = static_cast<Codec>(codec);
  }
  if (b.count < 0) {
    out.error = {.code = Code::badCount,
                 .limit = Limit::batch,
                 .offset = b.position + batch_format::records_count.at,
                 .need = static_cast<std::uint64_t>(std::int64_t{b.count}),
                 .have = b.payload.size()};
  }
}

void read_outer_message(Bytes entry, const RecordOptions& options, Batch& b, Entry& out) noexcept {
  const Bytes body = entry.subspan(log_overhead);
  const std::uint64_t body_at = b.position + log_overhead;
  LegacyMessage m;
  out.error = read_message(body, body_at, m);
  b.readable = m.magic == 0 || body.size() >= static_cast<std::size_t>(smallest_length(1));
  if (!b.readable) return;
  b.crc = m.crc;
  b.crc_checked = options.verify_crc;
  b.crc_valid = options.verify_crc && message_crc_fits(entry);
  b.attributes = m.attributes;
  b.base_timestamp = b.max_timestamp = m.timestamp;
  if (m.magic == 1) b.timestamp_type = m.attributes & timestamp_type_bit ? TimestampType::LogAppendTime : TimestampType::CreateTime;
  b.payload = m.value;
  out.key = m.key;
  const int codec = m.attributes & compression_bits;
  if (codec <= static_cast<int>(Codec::zstd)) b.codec = static_cast<Codec>(codec);
  if (out.error) return;
  if (codec >= static_cast<int>(Codec::zstd)) {  // zstd is for batches only: KIP-110
    out.error = bad_codec(codec, b.position + message_format::attributes.at);
  } else if (m.surplus > 0) {
    out.late = {.code = Code::surplus,
                .limit = Limit::record,
                .offset = b.position + entry.size() - m.surplus,
                .have = m.surplus};
  }
}

/// Could an entry begin here, or is this the end?
bool plausible(Bytes set, std::uint64_t at) noexcept {
  return at == set.size() || declared_batch_size(set.subspan(at)) > 0;
}

}  // namespace

Error record_error(Bytes data, std::uint64_t at, std::uint64_t base) noexcept {
  Error error = RecordCursor(data, at, [](const RecordField&) {}).read();
  error.offset += base;
  return error;
}

Entry read_entry(Bytes set, std::uint64_t at, const RecordOptions& options, Batch& b) noexcept {
  Entry out;
  const std::uint64_t left = set.size() - at;
  out.partial = left < log_overhead;
  if (out.partial) return out;
  const Bytes rest = set.subspan(at);
  b.position = at;
  b.base_offset = batch_format::base_offset.read(rest);
  b.batch_length = batch_format::batch_length.read(rest);
  const std::uint8_t magic = left >= batch_format::magic.end ? batch_format::magic.read(rest) : 0;
  if (left >= batch_format::magic.end) b.magic = static_cast<std::int8_t>(magic);
  out.end = set.size();  // unless the length can be trusted
  if (b.batch_length < smallest_length(0)) {
    out.error = {.code = Code::badLength,
                 .limit = Limit::batch,
                 .offset = at + batch_format::batch_length.at,
                 .need = static_cast<std::uint64_t>(std::int64_t{b.batch_length}),
                 .have = left - log_overhead};
    return out;
  }
  const std::uint64_t size = log_overhead + static_cast<std::uint64_t>(b.batch_length);
  if (left < batch_format::magic.end || (left < size && magic <= 2)) {
    out.partial = true;
    out.need = size;
    return out;
  }
  if (magic > 2) {
    out.error = {.code = Code::unknownMagic, .limit = Limit::batch, .offset = at + batch_format::magic.at, .have = magic};
    if (size <= left && plausible(set, at + size)) out.end = at + size;
    return out;
  }
  out.end = at + size;
  const Bytes entry = set.subspan(at, size);
  b.magic == 2 ? read_batch(entry, options, b, out) : read_outer_message(entry, options, b, out);
  return out;
}

}  // namespace kparse::detail
