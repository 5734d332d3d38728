// SPDX-License-Identifier: MIT
// Guesses that the connection must confirm: a boundary that a search has found, and a pairing by a repeated id.
#include <gtest/gtest.h>

#include <random>
#include <set>

#include "support.h"

namespace kparse::test {
namespace {

/// Produce v2 whose records are a filler, then `inner`, then one more byte, as a record's count of headers would be.
std::string produce_with(std::int32_t id, const std::string& inner, std::size_t filler) {
  const std::string records = std::string(filler, 'x') + inner + '\0';
  return request(
      0, 2, id, "test",
      Out().i16(1).i32(30'000).i32(1).str("wiretap").i32(1).i32(0).i32(std::ssize(records)).raw(records).bytes());
}

struct Offsets final : ConnectionHandler {
  std::set<std::uint64_t> requests;
  void on_request(const Request& r) override { requests.insert(r.frame.offset); }
};

TEST(Provisional, NoNestedRequestIsEverReported) {
  constexpr int exchanges = 12;
  std::size_t intact = 0, found = 0;
  for (unsigned seed = 0; seed < 3000; ++seed) {
    std::mt19937 random(seed);
    Offsets heard;
    Connection connection({}, heard);
    connection.syn_from(0);
    connection.set_kafka_port(0);
    std::set<std::uint64_t> real, undamaged;
    std::uint64_t sent = 0, received = 0;
    Stamp now;
    const auto tick = [&now] { return now = {.time_ns = now.time_ns + 1'000'000, .packet = now.packet + 1}; };
    for (int n = 0; n < exchanges; ++n) {
      // These are from another client, or from an earlier connection of the same one.
      const char* const inner_client = random() % 2 == 0 ? "inner" : "test";
      std::string inner;
      for (auto count = 1 + random() % 30; count > 0; --count) {
        const auto id = static_cast<std::int32_t>(1 + random() % 900);
        inner += random() % 3 == 0 ? metadata(id, inner_client) : produce(id, 1, 30 + random() % 200, inner_client);
      }
      const std::string message = produce_with(1000 + n, inner, random() % 2000);
      bool is_damaged = false;
      for (std::size_t at = 0; at < message.size(); at += 1448) {
        const std::string_view packet = std::string_view(message).substr(at, 1448);
        const Stamp stamp = tick();
        if (n > 0 && random() % 6 == 0) {
          is_damaged = true;
          connection.gap(0, sent + at, packet.size(), false, stamp);
        } else {
          connection.data(0, sent + at, {reinterpret_cast<const std::uint8_t*>(packet.data()), packet.size()}, stamp,
                          stamp);
        }
      }
      real.insert(sent);
      if (!is_damaged) undamaged.insert(sent);
      sent += message.size();
      const std::string answer = produce_answer(1000 + n);
      const Stamp stamp = tick();
      connection.data(1, received, {reinterpret_cast<const std::uint8_t*>(answer.data()), answer.size()}, stamp, stamp);
      received += answer.size();
    }
    connection.finish(now);
    for (const std::uint64_t offset : heard.requests)
      ASSERT_TRUE(real.contains(offset)) << "seed " << seed << ", offset " << offset;
    intact += undamaged.size();
    for (const std::uint64_t offset : undamaged) found += heard.requests.count(offset);
  }
  EXPECT_EQ(found, intact);
}

TEST(Provisional, AResponseConfirmsAnotherClientId) {
  Talk talk;
  talk.c(metadata(1)).s(metadata_answer(1)).lose_c(50).c(metadata(7, "other"));
  EXPECT_EQ(talk.heard.all().find("#7"), std::string::npos);
  talk.s(metadata_answer(7));
  EXPECT_NE(talk.heard.all().find("request 3 v1 #7"), std::string::npos);
  EXPECT_NE(talk.heard.all().find("response 3 v1 #7"), std::string::npos);
}

TEST(Provisional, AnotherClientIdWithoutAResponseStaysUndecoded) {
  Talk talk;
  talk.c(metadata(1)).s(metadata_answer(1)).lose_c(50).c(metadata(7, "other"));
  EXPECT_EQ(talk.finish().find("#7"), std::string::npos);
  EXPECT_EQ(talk.connection.unplaced_bytes(), metadata(7, "other").size());
}

TEST(Provisional, TheResponseToTheEnclosingRequestConfirmsNothing) {
  for (const char* client : {"test", "inner"}) {
    const std::string outer = produce_with(2, produce(2, 1, 20, client) + produce(3, 1, 20, client), 100);
    Talk talk;
    talk.c(metadata(1)).s(metadata_answer(1)).lose_c(90).c(outer.substr(90)).s(produce_answer(2));
    EXPECT_EQ(talk.finish().find("request 0"), std::string::npos) << client;
  }
}

TEST(Provisional, RealRequestsMayPrecedeAnUnknownOne) {
  Talk talk;
  talk.c(metadata(1)).s(metadata_answer(1)).lose_c(50).c(produce(3, 1) + request(3, 99, 4, "test", "body"));
  EXPECT_NE(talk.finish().find("request 0 v2 #3"), std::string::npos);
}

TEST(Provisional, AnEarlierResponseConfirmsARequestWithoutClientId) {
  Talk talk(false);
  talk.c(metadata(4, "")).s(metadata_answer(4)).c(metadata(5)).s(metadata_answer(5));
  EXPECT_NE(talk.finish().find("response 3 v1 #4"), std::string::npos);
}

TEST(Provisional, AlignedPacketsConfirmAnotherClientId) {
  Talk talk;
  talk.c(metadata(1)).s(metadata_answer(1)).lose_c(50);
  for (const int id : {3, 4, 5}) talk.c(produce(id, 0, 20, "other"));
  EXPECT_NE(talk.heard.all().find("request 0 v2 #3"), std::string::npos);
}

TEST(Provisional, AResponseOfAnotherApiIsNotPairedByARepeatedId) {
  Talk talk(false);
  talk.c(produce(5, 1)).c(produce(5, 1)).s(metadata_answer(5)).s(produce_answer(5)).s(produce_answer(5));
  const std::string heard = talk.finish();
  EXPECT_EQ(talk.heard.guesses.size(), 1U) << heard;
  EXPECT_EQ(heard.find("unanswered"), std::string::npos) << heard;
}

}  // namespace
}  // namespace kparse::test
