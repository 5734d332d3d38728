// SPDX-License-Identifier: MIT
#include "checks/lint/records/bad_batches.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "base/support/saturate.h"
#include "checks/lint/compression/joined_streams.h"
#include "checks/lint/compression/lz4_content_size.h"
#include "checks/lint/passes/facts.h"
#include "kparse/varint.h"
#include "model/fate/fate_evidence.h"

namespace kparse::lint {
namespace {

struct BadBatchRow {
  std::int16_t error;
  Reading java, librdkafka;
};

constexpr std::array bad_batch_rows{
#define KPARSE_BAD_BATCH(kind, error, java, librdkafka) BadBatchRow{error, Reading::java, Reading::librdkafka},
#include "checks/lint/records/bad_batches.def"
#undef KPARSE_BAD_BATCH
};

std::string verb_of(Reading reading) {
  constexpr std::array<std::string_view, 5> verbs{"reads it", "drops that record's headers", "", "misses records",
                                                  "stops at it"};
  return std::string(verbs[static_cast<std::size_t>(reading)]);
}

/// A broker that keeps the producer's compression only skips through the fields of each record, and never compares them
/// with the record's length. Source: Kafka's LogValidator and DefaultRecord.readPartiallyFrom.
class FieldSkipper {
 public:
  explicit FieldSkipper(Bytes records) noexcept : at_(records.data()), end_(records.data() + records.size()) {}

  /// Whether the fields of `count` records fill the bytes.
  bool fills(std::int32_t count) noexcept {
    for (std::int32_t index = 0; index < count && at_ != nullptr; ++index) skip_record(index);
    return count > 0 && at_ == end_;
  }

 private:
  void skip_record(std::int32_t index) noexcept {
    require(number() >= 0);  // The length.
    skip(1);
    std::uint64_t timestamp_delta = 0;
    if (at_ != nullptr) at_ = read_uvarlong(at_, end_, timestamp_delta);
    require(number() == index);
    skip(number());
    skip(number());
    const std::int64_t headers = number();
    require(headers >= 0);
    for (std::int64_t header = 0; header < headers && at_ != nullptr; ++header) {
      const std::int64_t key_length = number();
      require(key_length >= 0);
      skip(key_length);
      skip(number());
    }
  }

  std::int64_t number() noexcept {
    std::uint32_t bits = 0;
    if (at_ != nullptr) at_ = read_uvarint(at_, end_, bits);
    return zigzag(bits);
  }
  void skip(std::int64_t size) noexcept {
    require(at_ != nullptr && size <= end_ - at_);
    if (at_ != nullptr && size > 0) at_ += size;
  }
  void require(bool condition) noexcept {
    if (!condition) at_ = nullptr;
  }

  const std::uint8_t* at_;  ///< Null after a failure.
  const std::uint8_t* end_;
};

void add_header_mistakes(BatchEffect& effect, const Batch& batch) noexcept {
  if (batch.count > 0 && batch.last_offset_delta != batch.count - 1) effect.add(BadBatch::last_offset_delta);
  if (batch.control) effect.add(BadBatch::control_from_client);
  if (batch.producer_id >= 0 && batch.base_sequence < 0) effect.add(BadBatch::negative_sequence);
}

BadBatch kind_of_codec_error(const Batch& batch, const Streams& streams) {
  if (streams.has_old_version) return BadBatch::later_xerial_version;
  if (batch.codec != Codec::lz4) return BadBatch::corrupt_stream;
  if (lz4_damage(batch.payload, lz4_frame(batch.payload), batch.opened) == Lz4Damage::content)
    return BadBatch::lz4_content_checksum;
  return wrong_lz4_content_size(batch.payload, batch.opened) ? BadBatch::lz4_content_size : BadBatch::corrupt_stream;
}

void add_codec_mistakes(BatchEffect& effect, const BatchFacts& facts, const Error& error) {
  const Batch& batch = facts.batch;
  const Streams streams = find_streams(batch);
  if (batch.codec == Codec::lz4) {
    const Lz4Frame frame = lz4_frame(batch.payload);
    if (frame.is && !frame.independent) effect.add(BadBatch::lz4_linked_blocks);
    if (frame.wrong_as_legacy()) effect.add(BadBatch::corrupt_stream);  // kparse reads it all the same.
    if (streams.stray_bytes > 0) effect.add(BadBatch::bytes_after_lz4);
  } else if (batch.codec == Codec::snappy) {
    if (streams.count > 1) effect.add(BadBatch::xerial_streams);
    if (streams.stray_bytes > 0) effect.add(BadBatch::bytes_after_xerial);
  } else if (streams.count > 1 && !error) {
    effect.add(BadBatch::gzip_members);
  }
  if (error.limit != Limit::payload) return;
  const BadBatch kind = kind_of_codec_error(batch, streams);
  effect.add(kind);
  // Java may meet a broken record before the codec's error, or not check that part of the frame at all.
  const bool lacks_records = !batch.opened.empty() && facts.records < batch.count;
  if (lacks_records && kind != BadBatch::later_xerial_version) effect.add(BadBatch::unreadable_records);
}

void add_record_mistakes(BatchEffect& effect, const BatchFacts& facts, const Error& error, bool is_produced) noexcept {
  const Batch& batch = facts.batch;
  const bool is_compressed = batch.codec != Codec::none;
  if (error && error.limit != Limit::payload) {
    const bool only_lengths = is_compressed && !batch.opened.empty() && FieldSkipper(batch.opened).fills(batch.count);
    effect.add(only_lengths ? BadBatch::compressed_record_length : BadBatch::unreadable_records);
    return;
  }
  // Compaction leaves empty batches and gaps in a log.
  if (batch.count == 0 && (is_produced || !batch.payload.empty())) effect.add(BadBatch::no_records);
  if (is_produced ? facts.odd_delta_at >= 0 : facts.unordered_at >= 0)
    effect.add(is_compressed ? BadBatch::compressed_offset_deltas : BadBatch::offset_deltas);
  const OddVarints odd = odd_varints(batch.opened, batch.count);
  if (!odd.too_big.encoding.empty()) effect.add(BadBatch::oversized_varint);
  if (!odd.odd_null.encoding.empty())
    effect.add(odd.odd_null.in_header ? BadBatch::odd_null_in_header : BadBatch::odd_null);
}

}  // namespace

BatchEffect& BatchEffect::add(BadBatch kind) noexcept {
  const BadBatchRow& row = bad_batch_rows[static_cast<std::size_t>(kind)];
  if (row.error != 0) error = !is_refused || error == row.error ? row.error : std::int16_t{0};
  is_known = true;
  is_refused = is_refused || row.error != 0;
  java = std::max(java, row.java);
  librdkafka = std::max(librdkafka, row.librdkafka);
  return *this;
}

std::string BatchEffect::of_consumers() const {
  const std::string of_java = verb_of(java), of_librdkafka = verb_of(librdkafka);
  if (!is_known || (of_java.empty() && of_librdkafka.empty())) return {};
  if (of_java.empty()) return " librdkafka's consumer " + of_librdkafka + '.';
  if (of_librdkafka.empty()) return " Java's consumer " + of_java + '.';
  return " Java's consumer " + of_java +
         (java == librdkafka ? ", and so does librdkafka's." : ", and librdkafka's " + of_librdkafka + '.');
}

BatchEffect effect_of(const BatchFacts& facts, const Error& error, bool is_produced) {
  const Batch& batch = facts.batch;
  BatchEffect effect;
  if (batch.magic != 2 || !batch.readable || batch.draft) return effect;
  if (is_produced) add_header_mistakes(effect, batch);
  if (error.code == Code::unknownCodec) {
    effect.add(BadBatch::unknown_codec);
  } else if (!facts.opened || error.code == Code::tooLarge || error.code == Code::tooDense) {
    effect.java = std::max(effect.java, Reading::varies);
    effect.librdkafka = std::max(effect.librdkafka, Reading::varies);
  } else {
    if (batch.codec != Codec::none && batch.count > 0) add_codec_mistakes(effect, facts, error);
    add_record_mistakes(effect, facts, error, is_produced);
  }
  if (model::has_wrong_crc(batch)) {
    effect.is_refused = false;  // The broker checks the CRC first, so its code replaces any other.
    effect.add(BadBatch::wrong_crc);
  }
  return effect;
}

std::string way_past(const Batch& batch, std::optional<std::int64_t> next_base) {
  if (!batch.readable || batch.draft || batch.base_offset < 0) return {};
  const auto past = [](std::int64_t offset) { return "a consumer gets past it at offset " + std::to_string(offset); };
  // Before format 2, the offset is that of the last message, and the CRC does not cover it.
  const std::int64_t last = saturated_sum(batch.base_offset, batch.magic < 2 ? 0 : batch.last_offset_delta);
  const std::string end = std::to_string(last);
  if (batch.magic < 2) return " It ends at offset " + end + ", so " + past(saturated_sum(last, 1)) + '.';
  // Compaction leaves fewer records than offsets, but never more. With a wrong CRC, either field may be damaged.
  const std::int64_t offset_count = std::int64_t{batch.last_offset_delta} + 1;
  const bool is_confirmed = model::has_wrong_crc(batch) ? offset_count == batch.count : offset_count >= batch.count;
  const bool overlaps_next = next_base && *next_base > batch.base_offset && *next_base <= last;
  if (is_confirmed && !overlaps_next && last >= batch.base_offset) {
    const std::string offsets =
        last > batch.base_offset ? "offsets " + std::to_string(batch.base_offset) + " to " : "offset ";
    return " It has " + offsets + end + ", so " + past(saturated_sum(last, 1)) + '.';
  }
  if (!next_base || *next_base <= batch.base_offset) return {};
  return " It starts at offset " + std::to_string(batch.base_offset) + ", and " + past(*next_base) + '.';
}

}  // namespace kparse::lint
