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
    if (!f.opened || f.batch.count == 0) return;
    const Streams streams = find_streams(f.batch);
    if (streams.count > 1 && (f.complete || has_unread_streams(f.batch))) {
      const auto message = [&](Text& t, const Partition& at) {
        t << "Batch at " << at << " offset " << f.batch.base_offset << " has " << streams.count << " concatenated "
          << (codec == Codec::gzip     ? "gzip members"
              : codec == Codec::snappy ? "xerial snappy streams"
                                       : "LZ4 frames")
          << (streams.has_old_version ? ", and a later header has a version below 1." : ".");
      };
      found(r, message, 1, name_of(codec));
    } else if (streams.stray_bytes > 0 && f.complete) {
      const auto message = [&](Text& t, const Partition& at) {
        t << "Batch at " << at << " offset " << f.batch.base_offset << " has "
          << Counted{streams.stray_bytes, "byte", "bytes"} << " after its "
          << (codec == Codec::lz4 ? "LZ4 frame." : "last xerial block.");
      };
      found(r, message, 1, "stray bytes");
    }
  }
};

}  // namespace

KPARSE_RULE(JoinedStreams, WithContent{Needs::message}, .id = "KP-JOINED-STREAMS", .severity = Severity::error,
            .scope = RuleScope::batch,
            .condition =
                "A compressed payload has more than one gzip member, xerial snappy stream or LZ4 frame, or bytes after "
                "its last xerial block or its LZ4 frame. For zstd, see KP-ZSTD-FRAMES.",
            .why =
                "Readers differ in what they accept after the first stream, so a broker may store a batch that some "
                "consumers cannot read.",
            .fix =
                "In the producer, compress all records of a batch as one stream: do not finish or restart the "
                "compressor between records, and write nothing after its end.",
            .example =
                "Batch at orders-0 offset 0 has 2 concatenated gzip members. The broker stored it. Java's "
                "consumer reads it, and librdkafka's misses records.",
            .sources =
                "librdkafka rd_gz_decompress, rd_kafka_snappy_java_uncompress, rd_kafka_lz4_decompress; snappy-java "
                "SnappyInputStream.hasNextChunk; Lz4BlockInputStream.readBlock");

}  // namespace kparse::lint::kp_joined_streams
