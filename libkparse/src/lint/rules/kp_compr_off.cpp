// SPDX-License-Identifier: MIT
#include <algorithm>

#include "kparse/compress.h"
#include "lint/common/tallies.h"
#include "lint/common/telling.h"

namespace kparse::lint::kp_compr_off {
namespace {

constexpr RuleOption options[] = {
    {"expect-compression", 0, "", "if 1, expect every client to compress"},
    {"compr-min-bytes", 4096, "bytes", "smaller batches are ignored"},
    {"compr-ratio", 2, "times", "how much a batch must shrink to be worth compressing"},
    {"compr-min-batches", 10, "", "consecutive uncompressed batches needed for a finding"},
};
/// More of a batch isn't tried: its beginning is like the rest.
constexpr std::size_t most_tried = 256u << 10;
/// Once it has been said: compressing each batch would cost several times the rest of lint.
constexpr std::uint64_t try_every = 64;

class ComprOff final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::fetch); }

  void begin_batch(const RecordsSeen& seen, const Batch& b) override {
    if (seen.via != Via::produce || !b.readable || b.control) return;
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
      if (r->later++ % try_every == 0) r->ratio = ratio_of(b.payload);
      if (r->ratio > option(2)) hit({.topic = topic(seen.topic)}, [](Text&) {});
    }
    if (r->done || (!r->compressed && option(0) == 0)) return;
    const double ratio = ratio_of(b.payload);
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
        << Decimal{r->ratio}
        << ".";
    });
  }

 private:
  struct Row {
    bool compressed = false;
    std::uint64_t batches = 0;   ///< uncompressed ones since, in a row
    double ratio = 0;
    Stamp at;
    bool done = false;
    std::uint64_t later = 0;  ///< batches since
  };

  double ratio_of(Bytes payload) {
    const Bytes part = payload.first(std::min(payload.size(), most_tried));
    packed_.clear();
    const Error error = compress(Codec::zstd, part, scratch_, packed_);
    throw_if_no_memory(error);
    if (error || packed_.size() == 0) return 0;
    return static_cast<double>(part.size()) / static_cast<double>(packed_.size());
  }

  Tallies<Row> rows_{*this};
  Scratch scratch_;
  Writer packed_;
};

}  // namespace

KPARSE_RULE(
    ComprOff, WithContent{Needs::traffic},
    .id = "KP-COMPR-OFF", .severity = Severity::warning, .scope = RuleScope::client,
    .condition =
        "A client that sent compressed batches to a topic earlier in the capture (or any client, with "
        "expect-compression) sends it many consecutive uncompressed batches that are large and compress well with "
        "zstd. Occasional uncompressed batches are normal (kafka-python, franz-go). After the finding, one batch in "
        "64 is tested, and its result applies until the next test.",
    .why = "Uncompressed batches take more bandwidth and storage. A setting may have changed, or the client may have "
           "turned compression off, as librdkafka does if a broker's lowest Produce version is 3.",
    .fix = "Check compression.type and when the client skips compression. If it is librdkafka, update it "
           "(librdkafka#4956).",
    .example =
        "10.0.0.1:50000 (\"billing\") sends uncompressed batches to orders that would compress by a factor of 15.2.",
    .sources = "librdkafka#4956; KAFKA-18659; kafka#18727", .options = options);

}  // namespace kparse::lint::kp_compr_off
