// SPDX-License-Identifier: MIT
// A message ends with the packet of its last byte, however much of each packet was captured.
#include <gtest/gtest.h>

#include <random>
#include <utility>

#include "support.h"

namespace kparse::test {
namespace {

constexpr std::int64_t one_packet_ns = 1'000'000;
constexpr int client_direction = 0, server_direction = 1;

/// Each packet comes a millisecond after the one before.
class CutCapture {
 public:
  explicit CutCapture(std::size_t snaplen) : snaplen_(snaplen) { connection.syn_from(client_direction); }

  void send(int direction, std::string_view bytes, std::size_t mss = 500) {
    for (std::size_t at = 0; at < bytes.size(); at += mss) {
      const std::string_view payload = bytes.substr(at, mss), kept = payload.substr(0, snaplen_);
      const std::vector<std::uint8_t> copy(kept.begin(), kept.end());
      const std::uint64_t offset = next_packet(direction, payload.size());
      connection.data(direction, offset, copy, now, now);
      connection.gap(direction, offset + kept.size(), payload.size() - kept.size(), true, now);
    }
  }
  void drop(int direction, std::size_t bytes) {
    const std::uint64_t offset = next_packet(direction, bytes);
    connection.gap(direction, offset, bytes, false, now);
  }

  Recorder heard;
  Connection connection{{}, heard};
  Stamp now;

 private:
  std::uint64_t next_packet(int direction, std::size_t bytes) {
    now = {.time_ns = now.time_ns + one_packet_ns, .packet = now.packet + 1};
    return std::exchange(offsets_[direction], offsets_[direction] + bytes);
  }

  std::size_t snaplen_;
  std::uint64_t offsets_[2] = {};
};

std::string answer_of_size(std::int32_t id, std::size_t size) {
  return frame(produce_answer(id).substr(4) + std::string(size - produce_answer(id).size(), '\0'));
}

TEST(Latency, cut_messages_end_with_their_last_packets) {
  std::mt19937 random(1);
  for (int round = 0; round < 200; ++round) {
    CutCapture capture(60 + random() % 600);
    std::vector<std::int64_t> latencies;
    std::vector<Stamp> ends;
    for (std::int32_t id = 1; id <= 5; ++id) {
      const std::size_t mss = 100 + random() % 1400, size = 60 + random() % 5000;
      capture.send(client_direction, produce(id, 1, random() % 5000), mss);
      ends.push_back(capture.now);
      capture.send(server_direction, answer_of_size(id, size), mss);
      ends.push_back(capture.now);
      latencies.push_back(static_cast<std::int64_t>((size + mss - 1) / mss) * one_packet_ns);
    }
    ASSERT_EQ(capture.heard.latencies, latencies) << round;
    ASSERT_EQ(capture.heard.timed, std::vector<bool>(5, true)) << round;
    ASSERT_EQ(capture.heard.last, ends) << round;
    ASSERT_EQ(capture.heard.completed, ends) << round;
  }
}

TEST(Latency, the_last_packet_may_hide_another_request) {
  CutCapture capture(100);
  capture.send(client_direction, produce(1, 1, 1200) + heartbeat(2));
  capture.send(server_direction, produce_answer(1));
  EXPECT_EQ(capture.heard.latencies, std::vector{one_packet_ns});
  EXPECT_EQ(capture.heard.timed, std::vector{true});
}

TEST(Latency, is_unknown_if_a_packet_of_a_cut_message_is_missing) {
  for (const int damaged : {client_direction, server_direction}) {
    for (const std::size_t missing : {500u, 1000u}) {
      CutCapture capture(100);
      capture.send(client_direction, produce(1, 1));
      capture.send(server_direction, produce_answer(1));
      capture.send(client_direction, produce(2, 1));
      for (const int direction : {client_direction, server_direction}) {
        const std::string message = direction == client_direction ? produce(3, 1, 1200) : answer_of_size(3, 1255);
        if (direction == server_direction) capture.send(direction, produce_answer(2));
        capture.send(direction, message.substr(0, missing));
        const std::string next = message.substr(missing, 500);
        direction == damaged ? capture.drop(direction, next.size()) : capture.send(direction, next);
        capture.send(direction, message.substr(missing + next.size()));
      }
      EXPECT_EQ(capture.heard.timed, (std::vector{true, true, false})) << damaged << ' ' << missing;
    }
  }
}

TEST(Latency, is_unknown_if_the_capture_ends_inside_the_response) {
  for (const std::size_t snaplen : {100u, 1500u}) {
    CutCapture capture(snaplen);
    capture.send(client_direction, produce(1, 1));
    capture.send(server_direction, answer_of_size(1, 2000).substr(0, 1000));
    capture.connection.finish(capture.now);
    EXPECT_EQ(capture.heard.timed, std::vector{false}) << snaplen;
  }
}

TEST(Latency, is_unknown_if_the_response_was_held_back_for_its_request) {
  Talk t;
  const Stamp before_the_request{.time_ns = one_packet_ns / 2, .packet = 1};
  t.c(produce(1, 1));
  const std::string answer = produce_answer(1);
  t.connection.data(server_direction, 0, std::vector<std::uint8_t>(answer.begin(), answer.end()), before_the_request,
                    t.now);
  EXPECT_EQ(t.heard.timed, std::vector{false});
}

TEST(Latency, is_unknown_if_tls_hides_which_packet_ended_the_request) {
  Talk t;
  const std::string request = produce(1, 1, 1000);
  t.c(request.substr(0, 200));
  const std::uint64_t rest = request.size() - 200;
  t.connection.missing(client_direction, {200, rest, Extent::likely, rest + 22, true, t.now}, t.now);
  t.s(produce_answer(1));
  EXPECT_EQ(t.heard.timed, std::vector{false});
}

}  // namespace
}  // namespace kparse::test
