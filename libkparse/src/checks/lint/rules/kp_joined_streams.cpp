// SPDX-License-Identifier: MIT
#include "checks/lint/compression/joined_streams.h"
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_joined_streams {
namespace {

class JoinedStreams final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error& /*error*/) override {
    const Codec codec = f.batch.codec;
    if (!f.complete && codec != Codec::lz4) return;
    if (const std::uint64_t stray = stray_xerial_bytes(f.batch); stray > 0) {
      const auto message = [&](Text& t, const Partition& at) {
        t << "Batch at " << at << " offset " << f.batch.base_offset << " has " << Counted{stray, "byte", "bytes"}
          << " after its last xerial block. Kafka stores it, and Java reads it, but librdkafka rejects the batch.";
      };
      found(r, message, 1, "stray bytes");
      return;
    }
    const std::int32_t streams = count_streams(f.batch);
    if (streams < 2) return;
    const auto message = [&](Text& t, const Partition& at) {
      t << "Batch at " << at << " offset " << f.batch.base_offset << " has " << streams << " concatenated "
        << (codec == Codec::gzip     ? "gzip members: Java reads them all, but librdkafka only the first."
            : codec == Codec::snappy ? "xerial snappy streams: Java reads them all, but librdkafka rejects the batch."
                                     : "LZ4 frames: Java reads only the first, and librdkafka rejects the batch.");
    };
    found(r, message, 1, name_of(codec));
  }
};

}  // namespace

KPARSE_RULE(JoinedStreams, WithContent{Needs::message}, .id = "KP-JOINED-STREAMS", .severity = Severity::error,
            .scope = RuleScope::batch,
            .condition =
                "A compressed payload has more than one gzip member, xerial snappy stream or LZ4 frame, or bytes after "
                "its last xerial block. For zstd, see KP-ZSTD-FRAMES.",
            .why =
                "Brokers use Java's readers, so they accept such gzip and snappy batches and may store them unchanged. "
                "Consumers based on librdkafka then stop at that batch, with gzip even without an error. No Java "
                "reader gets the records after the first LZ4 frame.",
            .fix =
                "In the producer, compress all records of a batch as one stream: do not finish or restart the "
                "compressor between records, and write nothing after its end.",
            .example =
                "Batch at orders-0 offset 0 has 2 concatenated gzip members: Java reads them all, but librdkafka only "
                "the first.",
            .sources =
                "librdkafka rd_gz_decompress, rd_kafka_snappy_java_uncompress, rd_kafka_lz4_decompress; snappy-java "
                "SnappyInputStream.hasNextChunk; Lz4BlockInputStream.readBlock");

}  // namespace kparse::lint::kp_joined_streams
