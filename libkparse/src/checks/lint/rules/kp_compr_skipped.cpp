// SPDX-License-Identifier: MIT
#include "checks/lint/compression/missing_compression.h"
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_compr_skipped {
namespace {

constexpr std::string_view instead[] = {"KP-COMPR-OFF"};
/// Any codec would have shrunk such a batch, so the library did not just find it not worth while.
constexpr double least_ratio = 2;

class ComprSkipped final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  [[nodiscard]] Hooks skips(Routine r) const noexcept override {
    return r == Routine::fetch ? all_hooks : these(Hook::begin_request);
  }

  // The cluster learns the servers' versions only if a rule asks for them.
  void on_versions(const VersionsTold& /*range*/) override {}

  void begin_request(const Conn& c, const Request& r) override {
    if (r.api_key != api_key::produce || reasons_.find(c) != nullptr) return;
    reasons_[c] = skipped_codecs(c, desk_.cluster());
    any_reason_ = any_reason_ || !reasons_[c].empty();
  }

  void begin_batch(const RecordsSeen& seen, const Batch& b) override {
    if (any_reason_) [[unlikely]]
      examine(seen, b);
  }

  void on_finish(const Stamp& /*end*/) override {
    pairs_.each([&](const Usage& pair, const Sent& sent) {
      if (sent.compressed || sent.reason.empty()) return;
      const auto message = [&](Text& t, const Who& client, const Quoted& topic) {
        t << client << " sends uncompressed batches to " << topic
          << ", perhaps in spite of its settings: " << sent.reason << ".";
      };
      found_of_pair(pair, sent.batches.first, message, sent.batches.count);
    });
  }

 private:
  struct Sent {
    Tally batches;
    bool compressed = false;
    std::string reason;  ///< Empty until a batch was worth compressing.
    void merge(const Sent& other) {
      batches.merge(other.batches);
      compressed = compressed || other.compressed;
      if (reason.empty()) reason = other.reason;
    }
  };

  [[gnu::noinline]] void examine(const RecordsSeen& seen, const Batch& b) {
    const std::string* const reason = reasons_.find(conn());
    if (reason == nullptr || reason->empty() || !produced(seen) || !b.readable || b.control) return;
    Sent* const sent = pairs_.of_pair(seen);
    if (sent == nullptr) return;
    sent->compressed = sent->compressed || b.codec != Codec::none;
    sent->batches.add(frame().first);
    if (!sent->compressed && sent->reason.empty() && CompressionTrial::is_due(sent->batches.count) &&
        trial_.ratio_of(b.payload) > least_ratio)
      sent->reason = *reason;
  }

  bool any_reason_ = false;
  PerConnection<std::string> reasons_{model()};
  Tallies<Sent> pairs_{*this};
  CompressionTrial trial_;
};

}  // namespace

KPARSE_RULE(
    ComprSkipped, WithContent{Needs::traffic}, .id = "KP-COMPR-SKIPPED", .severity = Severity::notice,
    .scope = RuleScope::client,
    .condition =
        "A librdkafka client sends a topic only uncompressed batches, of which one would shrink to less than half, and "
        "the server advertises versions for which that library turns a codec off.",
    .why =
        "The client then ignores its setting, and uses more bandwidth and storage. The packets do not show whether "
        "compression is set.",
    .fix =
        "If compression.type is set to such a codec, choose another, or let the server or its proxy advertise the "
        "missing versions. If the finding names a release of librdkafka, updating to it also helps.",
    .example =
        "10.0.0.1:50000 (\"billing\") sends uncompressed batches to orders, perhaps in spite of its settings: "
        "librdkafka before 2.11.1 skips gzip, snappy and lz4, because the server's lowest Produce version is 3.",
    .sources = "librdkafka#4956; librdkafka#4948; kroxylicious#2851", .healthy = true, .instead = instead);

}  // namespace kparse::lint::kp_compr_skipped
