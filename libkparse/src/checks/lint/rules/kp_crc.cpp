// SPDX-License-Identifier: MIT
#include <cstdio>

#include "kparse/crc.h"
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/passes/diagnoses.h"
#include "protocol/records/message.h"

namespace kparse::lint::kp_crc {
namespace {

class Crc final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_bad_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (!b.readable || b.draft || !b.crc_checked || !frame().whole()) return;
    if (b.crc_valid) {
      if (b.inner_crc_bad > 0) inner(r, f);
      return;
    }
    found(r, [&](Text& t, const Partition& at) {
      t << "Batch at " << at << " offset " << b.base_offset << ": "
        << desk_.diagnoses().diagnose_checksum(f.index, b, f.max_time).message << ".";
    });
  }

 private:
  void inner(const RecordsSeen& r, const BatchFacts& f) {
    found(
        r,
        [&](Text& t, const Partition& at) {
          t << "Inside the compressed message at " << at << " offset " << f.batch.base_offset << ", "
            << f.batch.inner_crc_bad << " of " << f.batch.count << " messages have a wrong checksum";
          bool told = false;
          each_inner(f.batch.opened, [&](const InnerMessage& m) {
            const auto stored = load_be<std::uint32_t>(m.body.data());
            if (told || crc32(m.body.subspan(4)) == stored) return;
            told = true;
            t << "; the first is " << hex(stored) << ", but the computed value is " << hex(crc32(m.body.subspan(4)));
          });
          t << ".";
        },
        1, "inside");
  }
  static std::string hex(std::uint32_t v) {
    char s[11];
    std::snprintf(s, sizeof s, "0x%08x", v);
    return s;
  }
};

}  // namespace

KPARSE_RULE(Crc, Needs::message, .id = "KP-CRC", .severity = Severity::error, .scope = RuleScope::batch,
            .condition =
                "The stored checksum differs from the computed one. Magic 2 uses CRC-32C from the attributes to the "
                "end. Magic 0 and 1 use CRC-32 from the magic byte to the end, also for the messages inside a "
                "compressed message. Only completely captured batches are checked. If a common mistake or a later "
                "edit explains the value, the finding says so.",
            .why = "The bytes changed after the checksum was computed, or it was computed incorrectly. No other rule "
                   "judges the content of such a batch.",
            .fix = "For a fetched batch, check the broker's disks and any proxy on the way, since brokers verify the "
                   "checksum before they store a batch. If only some produced batches are affected, check proxies, "
                   "network devices and memory. If all are, compute CRC-32C (CRC-32 for magic 0 and 1) last, over "
                   "everything after the checksum field, with the records compressed.",
            .example = "Batch at orders-0 offset 100: the checksum is 0xd97c4a65, but the computed value is "
                       "0x83db2e23 (it matches if attribute bit 3 (LogAppendTime) is flipped: the header was edited "
                       "after the checksum was computed). Java's consumer stops at it, and librdkafka's reads it. It "
                       "has offsets 100 to 101, so a consumer gets past it at offset 102.",
            .sources = "redpanda#5685; redpanda#27671; KAFKA-8722");

}  // namespace kparse::lint::kp_crc
