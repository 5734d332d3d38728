// SPDX-License-Identifier: MIT
// PipelineOptions::live.
#include "support.h"

namespace api_test {
namespace {

/// The packets of a sample, and then a silent link for `silent_seconds`.
class ReplayedSource final : public LiveSource {
 public:
  ReplayedSource(const std::string& file, int silent_seconds)
      : recording_(file), rest_(recording_.packets), silent_seconds_(silent_seconds) {}

  Next next(Packet& packet) override {
    if (!rest_.empty()) {
      packet = rest_.front();
      rest_ = rest_.subspan(1);
      now_ns_ = packet.stamp.time_ns;
      return Next::packet;
    }
    if (silent_seconds_ == 0) return Next::end;
    --silent_seconds_;
    lost.by_kernel = 3;
    packet.stamp.time_ns = now_ns_ += second_ns;
    return Next::idle;
  }
  [[nodiscard]] Drops drops() const override { return lost; }
  [[nodiscard]] int seconds_left() const { return silent_seconds_; }
  void keep_first(std::size_t packets) { rest_ = rest_.first(packets); }

  Drops lost;

 private:
  Recording recording_;
  std::span<const Packet> rest_;
  int silent_seconds_;
  std::int64_t now_ns_ = 0;
};

TEST(Live, GivesTheCountsOfTheFileAndReportsDrops) {
  ReplayedSource source(java_sample(), 1);
  Summary live, stored;
  ASSERT_OK(Pipeline({.live = &source}).run({"eth0"}, live));
  ASSERT_OK(Pipeline().run({java_sample()}, stored));
  EXPECT_EQ(live.traffic.value().seen.requests, stored.traffic.value().seen.requests);
  EXPECT_EQ(live.run.inputs.at(0).name, "eth0");
  ASSERT_EQ(live.run.not_seen.size(), 1);
  EXPECT_EQ(live.run.not_seen[0].what, "kernelDrops");
  EXPECT_EQ(live.run.not_seen[0].count, 3);
}

TEST(Live, IdleConnectionsExpire) {
  struct Closes final : kparse::Observer {
    void on_close(const kparse::ConversationInfo& /*connection*/, kparse::Stamp /*at*/) override {
      seconds_left = source->seconds_left();
    }
    const ReplayedSource* source = nullptr;
    int seconds_left = -1;
  } closes;
  ReplayedSource source(java_sample(), 100);
  source.keep_first(8);
  closes.source = &source;
  Summary summary;
  ASSERT_OK(
      Pipeline({.idle_timeout_ns = 60 * second_ns, .live = &source}, {.observers = {&closes}}).run({"eth0"}, summary));
  EXPECT_EQ(closes.seconds_left, 40);
}

TEST(Live, EndsOnlyWhenATableIsFull) {
  for (const std::size_t max_findings : {0, 1000}) {
    ReplayedSource source(sample("captures/errors-unknown-topic.pcap"), 1000);
    AnalyzerOptions analyzers{.lint = kparse::LintOptions(), .ends_when_full_ns = 500 * second_ns};
    analyzers.lint.value().max_findings = max_findings;
    Summary summary;
    ASSERT_OK(Pipeline({.live = &source}, analyzers).run({"eth0"}, summary));
    EXPECT_EQ(source.seconds_left() > 0, max_findings == 0);
    ASSERT_OK(Pipeline({.live = &source}, analyzers).run({"eth0"}, summary));
    EXPECT_EQ(summary.run.drops.by_kernel, 0) << "the first run has reported them";
  }
}

}  // namespace
}  // namespace api_test
