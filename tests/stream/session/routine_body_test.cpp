// SPDX-License-Identifier: MIT
#include "stream/session/routine_body.h"

#include <gtest/gtest.h>

#include "build.h"
#include "kparse/interpreter.h"
#include "recorder.h"

namespace kparse {
namespace {

using Body = std::vector<std::uint8_t>;

/// A routine body by the schema: `count` elements in each array, all numbers different.
struct RoutineMaker {
  const Message& m;
  int version;
  std::uint32_t count = 2;
  std::uint32_t aborted = count;  ///< transactions of each partition
  bool tags = false;              ///< with all tagged fields; only for a Fetch request
  test::Build b{};
  std::uint8_t next = 1;

  Body make() {
    members(m.root);
    return b.done();
  }
  void members(int root) {
    std::vector<int> tagged;
    for (int n = root + 1; n <= root + fields()[root].below; n += 1 + fields()[n].below) {
      if (!fields()[n].versions.has(version)) continue;
      if (!fields()[n].tagged.has(version)) {
        value(n);
      } else if (tags) {
        tagged.push_back(n);
      }
    }
    if (m.flexible.has(version)) b.i8(static_cast<int>(tagged.size()));
    for (const int n : tagged) {
      RoutineMaker inner{.m = m, .version = version, .next = next++};
      inner.value(n);
      const Body bytes = inner.b.done();
      b.i8(fields()[n].tag).i8(static_cast<int>(bytes.size())).raw(bytes);
    }
  }
  void value(int n) {
    const bool compact = m.flexible.has(version);
    const Field& f = fields()[n];
    const int v = f.mark == Mark::error || f.mark == Mark::throttle ? 0 : next++ % 100 + 1;
    if (f.array) {
      const std::uint32_t elements =
          f.name == "forgottenTopicsData" ? 0 : f.name == "abortedTransactions" ? aborted : count;
      compact ? b.carray(elements) : b.i32(elements);
      for (std::uint32_t i = 0; i < elements; ++i) f.type == Type::int32 ? void(b.i32(v)) : members(n);
      return;
    }
    const std::string name = std::to_string(v);
    if (f.type == Type::structure) members(n);
    if (f.type == Type::string) compact ? b.cstr(name) : b.str(name);
    if (f.type == Type::records) compact ? b.cblob(Body(v % 3)) : b.blob(Body(v % 3));
    if (f.type == Type::uuid) b.i8(v).raw(Body(15));
    if (f.type == Type::int8 || f.type == Type::boolean) b.i8(v);
    if (f.type == Type::int16) b.i16(v);
    if (f.type == Type::int32) b.i32(v);
    if (f.type == Type::int64) b.i64(v);
  }
};

struct FetchRecorder final : test::Recorder {
  Wants wants() const noexcept override { return Wants::fetches | Wants::cluster; }
  void on_fetch_asked(const FetchAsked& f) override {
    say("asked", name_of(f.kind), f.session_id, f.session_epoch, f.replica_id, f.isolation, f.max_wait_ms, f.min_bytes,
        f.max_bytes, f.rack, f.whole, f.forgotten.size());
    for (const FetchTarget& t : f.named) say("target", topic(t.topic), t.partition, t.offset, t.leader_epoch, t.max_bytes);
  }
  void on_fetch_answered(const FetchAnswered& a) override {
    say("head", name_of(a.session), a.asked_known, a.session_id, a.asked_session_id, a.replica_id, a.error);
  }
  void on_partition_fetched(const PartitionFetched& p) override {
    say("fetched", topic(p.topic), p.partition, p.error, p.high_watermark, p.last_stable_offset, p.log_start_offset,
        p.asked_offset, p.preferred_read_replica, p.record_bytes, p.aborted.size());
  }
};

std::vector<std::string> events_of(const char* api, int version, const Body (&bodies)[2], bool short_cut) {
  static InterpreterPrograms programs;
  const ConversationInfo info;
  Cluster cluster;
  for (std::uint8_t id[16] = {1}; id[0] < 16; ++id[0]) cluster.learn_topic(id, std::to_string(id[0]));
  FetchRecorder seen;
  Interpreter interpreter(info, cluster, programs, seen, {.short_cut = short_cut});
  interpreter.on_request(test::request_of(api, version, bodies[0], 0));
  interpreter.on_response(test::response_of(api, version, bodies[1], 0));
  return seen.lines;
}

// Else a new version in the schema would be read rightly, but slowly.
TEST(RoutineBody, EveryVersionHasOne) {
  const auto routine = std::make_unique<RoutineBody>();
  for (const char* name : {"ProduceRequest", "ProduceResponse", "FetchRequest", "FetchResponse", "MetadataResponse"}) {
    const Message& m = *find_message(name);
    for (int v = 0; v <= m.versions.hi; ++v) {
      ASSERT_TRUE(routine->read(m, v, RoutineMaker{m, v}.make())) << name << v;
      EXPECT_EQ(routine->parts().size(), 4u);
    }
    EXPECT_FALSE(routine->read(m, -1, {}));
    EXPECT_FALSE(routine->read(m, m.versions.hi + 1, {}));
    EXPECT_TRUE(routine->read(m, 3, RoutineMaker{m, 3, 32}.make()));
    EXPECT_FALSE(routine->read(m, 3, RoutineMaker{m, 3, 33}.make()));  // more than max_parts
  }
}

TEST(RoutineBody, AFollowersFetchWithItsTagsIsOne) {
  const auto routine = std::make_unique<RoutineBody>();
  const Message& m = *find_message("FetchRequest");
  for (int v = 12; v <= m.versions.hi; ++v) {
    ASSERT_TRUE(routine->read(m, v, RoutineMaker{m, v, 2, 0, true}.make())) << v;
    EXPECT_GT(routine->fetch.replica_id, 0);
  }
}

TEST(RoutineBody, EventsAreThoseOfTheWalkWhateverIsCutOrChanged) {
  for (const char* name : {"Produce", "Fetch", "Metadata"}) {
    const Api& api = *find_api(name);
    for (int v = 0; v <= api.request->versions.hi; ++v) {
      for (const auto& [count, follower] : {std::pair{0u, false}, {1, false}, {1, true}, {2, false}, {2, true}}) {
        if (follower && api.name != "Fetch") continue;
        const std::uint32_t aborted = follower ? 0 : count;
        Body bodies[] = {RoutineMaker{*api.request, v, count, 0, follower}.make(),
                         RoutineMaker{*api.response, v, count, aborted}.make()};
        const auto same = [&] { return events_of(name, v, bodies, true) == events_of(name, v, bodies, false); };
        ASSERT_TRUE(same()) << name << v;
        if (count != 1) continue;
        for (Body& body : bodies) {
          const Body whole = body;
          for (std::size_t at = 0; at < whole.size(); ++at) {
            for (const int byte : {0, 1, 2, 0x81, 0xff}) {
              body[at] = static_cast<std::uint8_t>(byte);
              ASSERT_TRUE(same()) << name << v << " byte " << at << " = " << byte;
              body = Body(body.begin(), body.begin() + at + 1);
              ASSERT_TRUE(same()) << name << v << " last byte " << at << " = " << byte;
              body = whole;
            }
          }
        }
      }
    }
  }
}

}  // namespace
}  // namespace kparse
