// SPDX-License-Identifier: MIT
#include "analysis/records/batch_listing.h"

#include "base/support/format.h"
#include "base/support/saturate.h"
#include "base/wire/batch_header.h"
#include "kparse/framing.h"
#include "kparse/record_walk.h"
#include "model/fate/fate_evidence.h"
#include "protocol/decode/error_text.h"

namespace kparse::analysis {
namespace {

class BlockCounter final : public FramingVisitor {
 public:
  void part(const FramingPart& part) noexcept override {
    using enum FramingPart::Kind;
    if (part.kind == xerial_block_length || part.kind == lz4_block_header || part.kind == zstd_block_header) ++blocks;
  }

  std::int64_t blocks = 0;
};

/// What follows from a batch's header and payload. A number is negative if it is not known.
struct BatchFacts {
  BatchFacts(const Batch& batch, const BatchCopy& copy)
      : has_producer(batch.readable && batch.magic == 2 && !batch.draft),
        size(std::int64_t{batch.batch_length} + std::int64_t{log_overhead}) {
    if (!batch.readable) return;
    const bool whole = !copy.unverified && !copy.error;
    framing = framing_of(batch.codec, batch.payload);
    if (has_producer || whole) count = batch.count;
    compressed = has_producer ? size - std::int64_t{batch_format::header_size} : std::ssize(batch.payload);
    if (whole) uncompressed = static_cast<std::int64_t>(batch.uncompressed);
    if (batch.codec == Codec::none) uncompressed = compressed;
    if (has_producer) last_sequence = detail::sequence_at(batch.base_sequence, batch.last_offset_delta);
    if (batch.crc_checked) crc_valid = !model::has_wrong_crc(batch);
    const bool has_blocks =
        framing == Framing::xerial || framing == Framing::lz4_frame || framing == Framing::zstd_frame;
    if (framing == Framing::raw) blocks = 1;
    if (!has_blocks || !whole) return;
    BlockCounter counter;
    throw_if_no_memory(read_framing(batch.codec, batch.payload, counter));
    blocks = counter.blocks;
  }

  bool has_producer;  ///< Its header is that of format 2.
  std::int64_t size;
  Framing framing = Framing::unknown;
  std::int64_t count = -1, blocks = -1, compressed = -1, uncompressed = -1;
  std::int32_t last_sequence = -1;
  std::optional<bool> crc_valid;
};

std::string range_text(std::int64_t first, std::int64_t last) {
  return last > first ? format_text("{}-{}", first, last) : std::to_string(first);
}

std::string compression_text(const Batch& batch, const BatchFacts& facts) {
  if (batch.codec == Codec::none) return "uncompressed";
  std::string text(name_of(batch.codec));
  if (batch.codec == Codec::snappy) text += format_text(" ({})", name_of(facts.framing));
  text +=
      format_text(" {} → {} B", facts.uncompressed >= 0 ? std::to_string(facts.uncompressed) : "?", facts.compressed);
  if (facts.blocks >= 0) text += " in " + plural(static_cast<std::uint64_t>(facts.blocks), "block");
  return text;
}

}  // namespace

void BatchRows::describe_columns(FieldVisitor& visitor) {
  const std::vector<std::string> captures;
  BatchRows(visitor, captures).end_batch({}, {});
}

// JSON (records --batches): The place and the fate are as for [records](#records). Sizes are in bytes, and a member is
// null if the batch does not show it. In formats 0 and 1, each outer message is a batch.
// - `position` counts from the start of the records field or the log segment.
// - `offset` is the first offset of the batch, and `nextOffset` the one to fetch from in order to get past it.
//   Compaction can leave fewer records than that in `count`.
// - `size` is that of the whole batch. `compressedSize` and `uncompressedSize` are those of its records.
// - `framing` is `"none"`, `"gzip"`, `"xerial"`, `"raw"`, `"lz4-frame"`, `"zstd-frame"` or `"unknown"`. `blocks` counts
//   its blocks, except for gzip.
// - `problem` says why the records could not be read to their end.
void BatchRows::end_batch(const Batch& batch, const BatchCopy& copy) {
  const BatchFacts facts(batch, copy);
  f_.object({}, [&] {
    place_.describe(f_);
    f_.count("position", batch.position);
    f_.integer("baseOffset", batch.base_offset);
    f_.integer("offset", copy.offset.value_or(0), copy.offset.has_value());
    f_.integer("nextOffset", copy.next_offset.value_or(0), copy.next_offset.has_value());
    f_.integer_or_null("count", facts.count);
    f_.integer_or_null("size", facts.size);
    f_.integer("magic", batch.magic);
    f_.text("codec", name_of(batch.codec), batch.readable);
    f_.text("framing", name_of(facts.framing), batch.readable);
    f_.integer_or_null("blocks", facts.blocks);
    f_.integer_or_null("compressedSize", facts.compressed);
    f_.integer_or_null("uncompressedSize", facts.uncompressed);
    f_.text("timestampType", name_of(batch.timestamp_type), batch.readable);
    f_.integer("maxTimestamp", latest_timestamp(batch), batch.readable);
    f_.integer("partitionLeaderEpoch", batch.partition_leader_epoch, facts.has_producer);
    f_.integer("producerId", batch.producer_id, facts.has_producer);
    f_.integer("producerEpoch", batch.producer_epoch, facts.has_producer);
    f_.integer("baseSequence", batch.base_sequence, facts.has_producer);
    f_.integer("lastSequence", facts.last_sequence, facts.has_producer);
    f_.add("transactional", FieldType::boolean, batch.transactional, batch.readable);
    f_.text("control", control_type_name(copy.control_type), batch.control);
    f_.count("crc", batch.crc, batch.readable);
    f_.add("crcValid", FieldType::boolean, facts.crc_valid == true, facts.crc_valid.has_value());
    f_.text_or_null("problem", copy.error ? explain_error(copy.error) : std::string());
    place_.describe_fate(f_, copy.fate);
    f_.add("unverified", FieldType::boolean, true, copy.unverified);
    f_.add("unmatched", FieldType::boolean, true, place_.get().unmatched);
  });
}

void BatchText::begin_field(const RecordsPlace& place) {
  columns_.set(place);
  client_id_ = printable(place.client_id);
}

void BatchText::end_batch(const Batch& batch, const BatchCopy& copy) {
  const BatchFacts facts(batch, copy);
  const std::int64_t last = copy.next_offset ? saturated_sum(*copy.next_offset, std::int64_t{-1}) : INT64_MIN;
  columns_.begin_line(copy.fate, copy.offset ? range_text(*copy.offset, last) : "?", copy.unverified);
  if (batch.control && facts.count != 0) {
    line_.add(paint_(Style::dim, control_type_name(copy.control_type)));
  } else {
    line_.add(facts.count >= 0 ? plural(static_cast<std::uint64_t>(facts.count), "record") : "? records");
  }
  line_.add(format_text("{} B", facts.size));
  if (batch.readable) line_.add(compression_text(batch, facts));
  if (!facts.has_producer) line_.add(format_text("magic {}", batch.magic));
  if (facts.has_producer && batch.producer_id >= 0) {
    line_.add(format_text("producer {} epoch {}", batch.producer_id, batch.producer_epoch));
    if (batch.base_sequence >= 0) line_.add("sequence " + range_text(batch.base_sequence, facts.last_sequence));
  }
  if (batch.transactional && !batch.control) line_.add("transactional");
  if (facts.crc_valid) line_.add(*facts.crc_valid ? "CRC ok" : paint_(Style::red, "wrong CRC"));
  if (copy.next_offset) line_.add(format_text("next {}", *copy.next_offset));
  if (!client_id_.empty()) line_.add(client_id_);
  if (copy.error) line_.add_words(format_text("[{}]", printable(explain_error(copy.error))), Style::red);
  line_.end();
}

}  // namespace kparse::analysis
