// SPDX-License-Identifier: MIT
// The short cut for routine frames changes nothing.
#include <gtest/gtest.h>

#include <deque>
#include <random>
#include <sstream>

#include "stream/frame/frame_memory.h"
#include "stream/frame/request_matcher.h"
#include "support.h"

namespace kparse::test {
namespace {

/// Every member of every frame.
struct Minutes final : ConnectionHandler {
  std::ostringstream all;
  std::vector<Frame> requests;

  void say(const auto&... values) { ((all << values << ' '), ...); }
  void say_frame(const Frame& f) {
    say('\n', f.from == Side::client, f.offset, f.size, f.data.size(), f.whole(), f.offset_exact);
    for (const Stamp& s : {f.first, f.last, f.completed}) say(s.time_ns, s.packet, s.file);
  }
  void on_request(const Request& r) override {
    requests.push_back(r.frame);
    say_frame(r.frame);
    say(r.api, r.api_key, r.version, r.known, +r.header_version, r.correlation_id, r.client_id, r.client_id_null,
        r.same_client, r.body.size(), r.serial, r.answer_expected, r.header_whole);
  }
  void on_response(const Response& r) override {
    say_frame(r.frame);
    say(r.matched, r.api, r.api_key, r.version, r.request_version, r.known, +r.header_version, r.correlation_id,
        r.body.size(), r.serial, r.expected, r.header_whole, r.latency_ns, r.first_byte_ns, r.request_whole, r.guess);
    if (!r.matched || r.serial >= requests.size()) return;
    const Frame& asked = requests[r.serial];
    EXPECT_TRUE(r.request_first == asked.first && r.request_last == asked.last &&
                r.request_completed == asked.completed && r.request_offset == asked.offset &&
                r.request_whole == asked.whole());
  }
  void on_sasl(const SaslToken& t) override { say_frame(t.frame); }
  void on_unanswered(std::uint64_t serial) override { say("unanswered", serial); }
  void on_resync(Side, std::uint64_t skipped, Stamp) override { say("resync", skipped); }
};

/// Runs of like requests, now and then disturbed in some way.
std::string random_minutes(unsigned seed, bool short_cut) {
  std::mt19937 random(seed);
  const auto seldom = [&random] { return random() % 40 == 0; };
  Minutes heard;
  Connection connection({.trust_port = true, .max_pending = seed % 2 ? 8u : 200u, .short_cut = short_cut}, heard);
  connection.syn_from(0);
  std::string unsent[2];
  std::deque<std::string> due;
  std::uint64_t offset[2] = {};
  Stamp now;
  const char* const clients[] = {"test", "best", "", nullptr, "a-client-id-that-is-longer-than-a-frame's-head"};
  const char* client = clients[0];
  for (int n = 0, id = 0, kind = 0; n < 300; ++n) {
    if (seldom()) kind = static_cast<int>(random() % 4);
    if (seldom()) client = clients[random() % 5];
    if (seed % 3 != 0 || !seldom()) id += seldom() ? 65'536 : seldom() ? 9 : 1;
    const std::string tags = seldom() ? Out().i8(1).i8(7).i8(0) : Out().i8(0);
    unsent[0] += kind == 0   ? produce(id, !seldom(), seed % 7 == 0 && seldom() ? 70'000 : 20, client)
                 : kind == 1 ? heartbeat(id, client)
                 : kind == 2 ? request(0, 9, id, client, Out().raw(tags).i8(0).i16(!seldom()).i32(9).i16(256).bytes())
                             : request(18, 0, id, client);
    due.push_back(kind == 0 ? produce_answer(id) : response(id, Out().raw(tags).i8(35).i32(0).bytes()));
    if (seldom()) std::swap(due.front(), due.back());
    for (; due.size() > (seed % 5 == 0 ? 90 : random() % 8); due.pop_front())
      if (!seldom()) unsent[1] += due.front();
    for (const int d : {0, 1}) {
      const std::string piece = unsent[d].substr(0, random() % 3 == 0         ? 0
                                                    : unsent[d].size() > 9000 ? 50'000
                                                                              : random() % 400);
      const Stamp before = now;
      now = {now.time_ns + (seldom() ? 5'000'000'000 : seldom() ? -9 : 1000), now.packet + 1, now.file + seldom()};
      for (int step = 0; step < 3; ++step) connection.prefetch(d, step);
      const std::size_t cut = seed % 4 == 1 && !piece.empty() && seldom();  // by the snapshot length
      if (seed % 4 != 0 || !seldom())
        connection.data(d, offset[d], {reinterpret_cast<const std::uint8_t*>(piece.data()), piece.size() - cut},
                        seldom() ? before : now, now);
      connection.gap(d, offset[d] + piece.size() - cut, cut, true, now, now);
      offset[d] += piece.size();
      unsent[d].erase(0, piece.size());
    }
  }
  connection.finish(now);
  return heard.all.str();
}

TEST(Routine, ChangesNothing) {
  for (unsigned seed = 0; seed < 120; ++seed)
    ASSERT_EQ(random_minutes(seed, true), random_minutes(seed, false)) << seed;
}

TEST(Routine, GoesOnAfterBurstsWhoseMemoryWasGivenBack) {
  const auto bursts = [](bool short_cut) {
    Minutes heard;
    Connection connection({.trust_port = true, .short_cut = short_cut}, heard);
    connection.syn_from(0);
    std::uint64_t offset[2] = {};
    Stamp now;
    const auto send = [&](int d, const std::string& s) {
      now = {now.time_ns + 1000, now.packet + 1, 0};
      for (int step = 0; step < 3; ++step) connection.prefetch(d, step);
      connection.data(d, offset[d], {reinterpret_cast<const std::uint8_t*>(s.data()), s.size()}, now, now);
      offset[d] += s.size();
    };
    for (int first = 0; const int size : {2000, 3, 2000, 1}) {
      for (int n = 0; n < size; ++n) send(0, heartbeat(first + n));
      for (int n = 0; n < size; ++n) send(1, heartbeat_answer(first + n));
      first += size;
    }
    connection.finish(now);
    return heard.all.str();
  };
  const std::string minutes = bursts(true);
  EXPECT_TRUE(minutes == bursts(false));
  EXPECT_EQ(minutes.find("unanswered"), minutes.npos);
}

TEST(Routine, IsWhatFollowsItsLike) {
  frame::RequestMatcher matcher({.max_pending = 16});
  Minutes heard;
  const auto view = [](const std::string& s) {
    return Bytes(reinterpret_cast<const std::uint8_t*>(s.data()), s.size());
  };
  const auto taken = [&](Side from, const std::string& s) {
    return matcher.take_repeated({from, true, 1000, 0, view(s), Stamp{}, Stamp{}, Stamp{}}, heard);
  };
  const std::string first = heartbeat(1);
  EXPECT_EQ(taken(Side::client, first), 0u);
  Frame f;
  f.data = view(first).subspan(4);
  f.size = static_cast<std::uint32_t>(f.data.size());
  Request r;
  SaslToken token;
  ASSERT_EQ(matcher.read_client_frame(f, r, token), frame::RequestMatcher::Kind::message);
  heard.on_request(r);
  EXPECT_EQ(taken(Side::client, heartbeat(2) + heartbeat(3) + metadata(4)), 2 * first.size());
  EXPECT_EQ(taken(Side::server, heartbeat_answer(1) + heartbeat_answer(3)), heartbeat_answer(1).size());
}

TEST(FrameMemory, OutlivesLaterFramesAndTheConnection) {
  struct Keeper final : ConnectionHandler {
    std::vector<std::tuple<FrameMemory, Bytes, std::string>> kept;
    void on_request(const Request& r) override {
      const std::uint8_t elsewhere[8] = {};
      EXPECT_FALSE(keep_frame(elsewhere).owner);
      if (r.serial % 2 != 0) kept.emplace_back(keep_frame(r.body), r.frame.data, text(r.frame.data));
    }
  } keeper;
  {
    Connection connection({.trust_port = true}, keeper);
    connection.syn_from(0);
    std::string all;
    for (int id = 0; id < 40; ++id) all += produce(id, 1, 5000 + 20 * id);
    const Bytes stream(reinterpret_cast<const std::uint8_t*>(all.data()), all.size());
    for (std::size_t at = 0; at < all.size(); at += 500)
      connection.data(0, at, stream.subspan(at, std::min<std::size_t>(500, all.size() - at)), {}, {});
  }
  ASSERT_EQ(keeper.kept.size(), 20u);
  for (const auto& [memory, view, copy] : keeper.kept) {
    ASSERT_TRUE(memory.owner);
    EXPECT_EQ(text(view), copy);
    EXPECT_FALSE(keep_frame(view).owner);
  }
}

}  // namespace
}  // namespace kparse::test
