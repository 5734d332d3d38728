// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "kparse/framing.h"
#include "protocol/records/message.h"

namespace kparse::lint::kp_compressed_twice {
namespace {

/// The codec of what a batch holds after one decompression.
Codec inner_codec(const Batch& batch) {
  Codec found = Codec::none;
  if (batch.magic < 2)
    each_inner(batch.opened, [&](const InnerMessage& message) {
      const auto codec = static_cast<Codec>(message.attributes & batch_format::compression_bits);
      if (found == Codec::none && message.magic < 2 && codec <= Codec::zstd) found = codec;
    });
  if (found != Codec::none) return found;
  for (const Codec codec : {Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd}) {
    const Framing framing = framing_of(codec, batch.opened);
    if (framing != Framing::unknown && framing != Framing::raw) return codec;
  }
  return Codec::none;
}

class CompressedTwice final : public ContentRule {
 public:
  using ContentRule::ContentRule;

  void end_bad_batch(const RecordsSeen& field, const BatchFacts& facts, const Error& error) override {
    const Batch& batch = facts.batch;
    if (!error || batch.codec == Codec::none || !sound(batch) || batch.opened.empty()) return;
    const Codec inner = inner_codec(batch);
    if (inner == Codec::none) return;
    found_in_records(field, [&](Text& t, const Partition& at) {
      t << "Records " << (produced(field) ? "produced to " : "fetched from ") << at
        << " are compressed twice: " << name_of(inner) << " inside " << name_of(batch.codec) << " (magic "
        << int{batch.magic} << ").";
    });
  }
};

}  // namespace

KPARSE_RULE(CompressedTwice, WithContent{Needs::message}, .id = "KP-COMPRESSED-TWICE", .severity = Severity::error,
            .scope = RuleScope::batch,
            .condition =
                "After decompression, a batch holds a compressed message (magic 0 or 1) or another compressed stream "
                "instead of records. Record values that the application compressed are not reported.",
            .why =
                "Kafka allows one level of compression. Current brokers reject the batch; old ones store it, and "
                "consumers fail on it or return compressed bytes.",
            .fix =
                "Fix or update the producer. One possible cause is a retry that compresses an already compressed "
                "batch.",
            .example =
                "Records produced to orders-0 are compressed twice: gzip inside gzip (magic 0). The broker "
                "stored it.",
            .sources = "Kafka's message format: no nested compression");

}  // namespace kparse::lint::kp_compressed_twice
