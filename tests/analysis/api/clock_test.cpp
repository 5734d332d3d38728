// SPDX-License-Identifier: MIT
// What happens while no packets come: Pipeline::advance() and PipelineOptions::stop.
#include <sys/ioctl.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <thread>

#include "support.h"

namespace api_test {
namespace {

struct EventLog final : Analyzer {
  void begin_request(const kparse::ConversationInfo& /*connection*/, const kparse::Request& request) override {
    requests.push_back(request.correlation_id);
  }
  void on_close(const kparse::ConversationInfo& /*connection*/, kparse::Stamp /*at*/) override { ++closed; }
  void on_tick(std::int64_t time_ns) override { ticks.push_back(time_ns); }
  void snapshot(Summary& /*summary*/) const override {}

  std::vector<std::int32_t> requests;
  std::vector<std::int64_t> ticks;
  int closed = 0;
};

/// Clients that send Metadata v1 requests, numbered from 1, to a broker that stays silent.
class Clock : public testing::Test {
 protected:
  static constexpr std::int64_t start_ns = 1'700'000'000 * second_ns;
  static constexpr std::uint32_t request_size = 19;

  void connect(std::uint16_t port, std::int64_t time_ns) { send(port, time_ns, 0, 0x02, ""); }
  void request(std::uint16_t port, std::int64_t time_ns, std::uint32_t number) {
    const std::string frame =
        big(request_size - 4, 4) + big(3, 2) + big(1, 2) + big(number, 4) + big(1, 2) + "c" + big(0, 4);
    send(port, time_ns, 1 + (number - 1) * request_size, 0x18, frame);
  }

  EventLog log;
  Pipeline pipeline{{.idle_timeout_ns = 600 * second_ns}, {.custom = {&log}}};

 private:
  static std::string big(std::uint32_t value, int size) {
    std::string bytes;
    while (size-- > 0) bytes += static_cast<char>(value >> (8 * size));
    return bytes;
  }
  void send(std::uint16_t port, std::int64_t time_ns, std::uint32_t sequence, int flags, const std::string& data) {
    const std::string ip = big(0x4500, 2) + big(40 + data.size(), 2) + big(0, 4) + big(0x40060000, 4) +
                           big(0x0a000001, 4) + big(0x0a000002, 4);
    const std::string tcp = big(port, 2) + big(9092, 2) + big(sequence, 4) + big(1, 4) + big(0x5000 | flags, 2) +
                            big(0xffff, 2) + big(0, 4);
    const std::string bytes = ip + tcp + data;
    constexpr std::uint16_t raw_ip = 101;
    ASSERT_OK(pipeline.feed({.data = {reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()},
                             .link_type = raw_ip,
                             .stamp = {.time_ns = time_ns}}));
  }
};

TEST_F(Clock, EndsTheWaitForALostSegment) {
  connect(50'000, start_ns);
  for (const std::uint32_t number : {1, 2, 4, 5}) request(50'000, start_ns + number, number);
  ASSERT_OK(pipeline.advance(start_ns + 1000));
  EXPECT_EQ(log.requests, (std::vector{1, 2}));
  ASSERT_OK(pipeline.advance(start_ns + 300 * second_ns));
  EXPECT_EQ(log.requests, (std::vector{1, 2, 4, 5}));
  Summary summary;
  ASSERT_OK(pipeline.snapshot(summary));
  EXPECT_EQ(summary.traffic.value().seen.requests, 4);
  EXPECT_EQ(summary.traffic.value().seen.lost_bytes, request_size);
  EXPECT_EQ(log.closed, 0);
}

TEST_F(Clock, EmitsTheMessagesOfOtherConnectionsThatWaited) {
  connect(50'000, start_ns);
  connect(50'001, start_ns);
  for (const std::uint32_t number : {1, 3, 4}) request(50'000, start_ns + number, number);
  for (const std::uint32_t number : {1, 2}) request(50'001, start_ns + 10 + number, number);
  ASSERT_OK(pipeline.advance(start_ns + 300 * second_ns));
  EXPECT_EQ(log.requests, (std::vector{1, 3, 4, 1, 2}));
}

TEST_F(Clock, ASegmentThatComesInTimeIsUsed) {
  connect(50'000, start_ns);
  for (const std::uint32_t number : {1, 3}) request(50'000, start_ns + number, number);
  ASSERT_OK(pipeline.advance(start_ns + 1000));
  request(50'000, start_ns + 2000, 2);
  EXPECT_EQ(log.requests, (std::vector{1, 2, 3}));
}

TEST_F(Clock, ClosesIdleConnections) {
  for (const std::uint16_t port : {50'000, 50'001}) {
    connect(port, start_ns);
    request(port, start_ns, 1);
  }
  request(50'000, start_ns + 100 * second_ns, 2);
  ASSERT_OK(pipeline.advance(start_ns + 599 * second_ns));
  EXPECT_EQ(log.closed, 0);
  ASSERT_OK(pipeline.advance(start_ns + 600 * second_ns));
  EXPECT_EQ(log.closed, 1);
  ASSERT_OK(pipeline.advance(start_ns + 700 * second_ns));
  EXPECT_EQ(log.closed, 2);
  Summary summary;
  ASSERT_OK(pipeline.finish(summary));
  EXPECT_EQ(log.closed, 2);
  EXPECT_EQ(summary.traffic.value().seen.requests, 3);
  EXPECT_EQ(summary.run.tcp.evicted, 0) << "no table was full";
}

TEST_F(Clock, TicksOnlyForward) {
  ASSERT_OK(pipeline.advance(start_ns));
  connect(50'000, start_ns + 10);
  for (const int offset : {5, 20, 15, 30}) ASSERT_OK(pipeline.advance(start_ns + offset));
  EXPECT_EQ(log.ticks, (std::vector{start_ns, start_ns + 20, start_ns + 30}));
  connect(50'001, start_ns + 21);  // a packet that a buffer delayed
  ASSERT_OK(pipeline.advance(start_ns + 25));
  EXPECT_EQ(log.ticks.back(), start_ns + 30);
}

TEST(Tick, CanTakeASnapshot) {
  struct Sampler final : Analyzer {
    void on_tick(std::int64_t /*time_ns*/) override { EXPECT_OK(pipeline->snapshot(latest)); }
    void snapshot(Summary& /*summary*/) const override {}
    const Pipeline* pipeline = nullptr;
    Summary latest;
  } sampler;
  Pipeline pipeline({}, {.custom = {&sampler}});
  sampler.pipeline = &pipeline;
  const Recording capture(java_sample());
  for (const Packet& packet : capture.packets) ASSERT_OK(pipeline.feed(packet));
  ASSERT_OK(pipeline.advance(capture.packets.back().stamp.time_ns + second_ns));
  EXPECT_EQ(sampler.latest.traffic.value().seen.requests, 23);
}

TEST(Stop, EndsARunThatWaitsOnAPipe) {
  const std::string capture = read_file(java_sample());
  for (const unsigned threads : {1, 4}) {
    std::array<int, 2> ends{};
    ASSERT_EQ(pipe(ends.data()), 0);
    std::atomic<bool> stop = false;
    std::thread writer([&] {
      EXPECT_EQ(write(ends[1], capture.data(), capture.size()), std::ssize(capture));
      for (int unread = 1; unread > 0 && ioctl(ends[0], FIONREAD, &unread) == 0;) std::this_thread::yield();
      stop = true;
    });
    Summary summary;
    EXPECT_OK(Pipeline({.threads = threads, .stop = &stop}).run({"/dev/fd/" + std::to_string(ends[0])}, summary));
    writer.join();
    EXPECT_TRUE(summary.run.stopped);
    EXPECT_FALSE(summary.run.inputs.at(0).damage);
    for (const int end : ends) close(end);
  }
}

TEST(Stop, EndsARunOfASource) {
  struct Stopper final : kparse::Observer {
    void on_records(const kparse::RecordsSeen& /*records*/) override { stop = true; }
    std::atomic<bool> stop = false;
  } stopper;
  const Recording capture(java_sample());
  const Summary summary = analyse_packets(capture.packets, {.observers = {&stopper}}, {.stop = &stopper.stop});
  EXPECT_TRUE(summary.run.stopped);
  EXPECT_EQ(summary.traffic.value().seen.records, 40);
}

TEST(Stop, LeavesTheCountsOfWhatWasRead) {
  CaptureFiles source({java_sample()});
  Packet packet;
  for (int i = 0; i < 10; ++i) ASSERT_TRUE(source.next(packet));
  EXPECT_GE(source.inputs()[0].packets, 10);
  EXPECT_GE(source.inputs()[0].last_time, packet.stamp.time_ns);
}

TEST(Feed, DoesNotWaitForTheEndOfAKeyLog) {
  std::array<int, 2> ends{};
  ASSERT_EQ(pipe(ends.data()), 0);
  const std::string line = "# the writer stays open\n";
  ASSERT_EQ(write(ends[1], line.data(), line.size()), std::ssize(line));
  const Recording capture(java_sample());
  const Summary summary = analyse_packets(capture.packets, {}, {.key_logs = {"/dev/fd/" + std::to_string(ends[0])}});
  EXPECT_EQ(summary.traffic.value().seen.requests, 23);
  for (const int end : ends) close(end);
}

}  // namespace
}  // namespace api_test
