// SPDX-License-Identifier: MIT
#include <algorithm>

#include "checks/lint/compression/missing_compression.h"
#include "checks/lint/engine/tallies.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_compr_off {
namespace {

constexpr RuleOption options[] = {
    {"expect-compression", 0, "", "if 1, expect every client to compress"},
    {"compr-min-bytes", 4096, "bytes", "smaller batches are ignored"},
    {"compr-ratio", 2, "times", "how much a batch must shrink to be worth compressing"},
    {"compr-min-batches", 10, "", "consecutive uncompressed batches needed for a finding"},
};
/// With less, the client's own codec may gain nothing.
constexpr double least_gain = 1.3;
/// Below this, a codec's framing outweighs what it finds in most data.
constexpr std::size_t small_batch = 512;

class ComprOff final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::fetch); }

  // The cluster learns the servers' versions only if a rule asks for them.
  void on_versions(const VersionsTold& /*range*/) override {}

  void begin_batch(const RecordsSeen& seen, const Batch& b) override {
    if (seen.via != Via::produce || !b.readable || b.control) return;
    if (expected_ && b.codec == Codec::none) [[unlikely]]
      measure(seen, b);
    if (b.codec == Codec::none && static_cast<double>(b.payload.size()) <= option(1)) return;
    const Conn& c = conn();
    Row* const r = rows_.of_pair(seen);
    if (!r) return;
    if (b.codec != Codec::none) {
      r->compressed = true;
      r->batches = 0;
      return;
    }
    if (r->done && r->batches > 0) {  // the row goes on
      if (r->later++ % CompressionTrial::every == 0) r->ratio = trial_.ratio_of(b.payload);
      if (r->ratio > option(2)) hit({.topic = topic(seen.topic)}, [](Text&) {});
    }
    if (r->done || (!r->compressed && !expected_)) return;
    const double ratio = trial_.ratio_of(b.payload);
    if (ratio <= option(2)) {
      r->batches = 0;
      return;
    }
    if (r->batches++ == 0) r->at = frames().request->frame.first;
    r->ratio = r->batches == 1 ? ratio : std::min(r->ratio, ratio);
    if (static_cast<double>(r->batches) < option(3)) return;
    r->done = true;
    const std::string name = topic(seen.topic);
    hit({.topic = name, .at = &r->at, .count = r->batches}, [&](Text& t) {
      t << who(c) << " sends uncompressed batches to " << Quoted{name} << " that would compress by a factor of "
        << Decimal{r->ratio};
      const std::string reason = reason_of_client();
      t << (reason.empty() ? "" : ": ") << reason << ".";
    });
  }

  void on_finish(const Stamp& /*end*/) override {
    rows_.each([&](const Usage& pair, const Row& r) {
      if (r.compressed || r.done || r.all.batches == 0) return;
      const std::string name = topic(pair.topic->ref());
      hit({.topic = name, .at = &r.all.first, .witness = &pair.first, .count = r.all.batches}, [&](Text& t) {
        explain(t << who(pair.first) << " sends only uncompressed batches to " << Quoted{name} << ": ", r.all);
      });
    });
  }

 private:
  /// All uncompressed batches of a client that is expected to compress.
  struct Uncompressed {
    std::uint64_t batches = 0;
    std::size_t largest = 0;
    double best_ratio = 0;
    Stamp first;
    std::string reason;
  };
  struct Row {
    Uncompressed all;
    bool compressed = false;
    std::uint64_t batches = 0;   ///< uncompressed ones since, in a row
    double ratio = 0;
    Stamp at;
    bool done = false;
    std::uint64_t later = 0;  ///< batches since
  };

  [[nodiscard]] std::string reason_of_client() const {
    if (library_of(conn().software, "") == Library::java)
      return "the Java client compresses every batch unless compression.type is none";
    return skipped_codecs(conn(), desk_.cluster());
  }

  [[gnu::noinline]] void measure(const RecordsSeen& seen, const Batch& b) {
    Row* const r = rows_.of_pair(seen);
    if (r == nullptr || r->compressed || r->done) return;
    Uncompressed& all = r->all;
    if (all.batches++ == 0) {
      all.first = frames().request->frame.first;
      all.reason = reason_of_client();
    }
    if (CompressionTrial::is_due(all.batches) || b.payload.size() > 2 * all.largest)
      all.best_ratio = std::max(all.best_ratio, trial_.ratio_of(b.payload));
    all.largest = std::max(all.largest, b.payload.size());
  }

  static void explain(Text& t, const Uncompressed& all) {
    if (!all.reason.empty()) t << all.reason << "; ";
    if (all.best_ratio >= least_gain)
      t << "the batches would shrink by a factor of up to " << Decimal{all.best_ratio}
        << (all.reason.empty() ? ", so compression is probably turned off." : ".");
    else if (all.largest < small_batch)
      t << "with at most " << all.largest << " bytes of records, the batches are too small to gain from compression.";
    else
      t << "the data hardly shrinks, so it may be compressed or encrypted already.";
  }

  const bool expected_ = option(0) != 0;
  Tallies<Row> rows_{*this};
  CompressionTrial trial_;
};

}  // namespace

KPARSE_RULE(
    ComprOff, WithContent{Needs::traffic},
    .id = "KP-COMPR-OFF", .severity = Severity::warning, .scope = RuleScope::client,
    .condition =
        "A client that sent compressed batches to a topic earlier in the capture (or any client, with "
        "expect-compression) sends it many consecutive uncompressed batches that are large and compress well with "
        "zstd. Occasional uncompressed batches are normal (kafka-python, franz-go). After the finding, one batch in "
        "64 is tested, and its result applies until the next test. With expect-compression, a client that sends a topic "
        "no compressed batch at all is always reported, with the reason as far as the packets show it.",
    .why = "Uncompressed batches take more bandwidth and storage. A setting may have changed, or the client may have "
           "turned compression off, as librdkafka does if a broker's lowest Produce version is 3.",
    .fix = "Check compression.type. Many libraries send a batch uncompressed if it would not shrink, so raise "
           "linger.ms if the batches are small. If the finding names a release of librdkafka, update to it.",
    .example =
        "10.0.0.1:50000 (\"billing\") sends uncompressed batches to orders that would compress by a factor of 15.2.",
    .sources = "librdkafka#4956; KAFKA-18659; kafka#18727", .options = options);

}  // namespace kparse::lint::kp_compr_off
