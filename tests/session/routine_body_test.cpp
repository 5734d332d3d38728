// SPDX-License-Identifier: MIT
#include "session/routine_body.h"

#include <algorithm>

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
  test::Build b{};
  std::uint8_t next = 1;

  Body make() {
    members(m.root);
    return b.done();
  }
  void members(int root) {
    const bool compact = m.flexible.has(version);
    for (int n = root + 1; n <= root + fields()[root].below; n += 1 + fields()[n].below) {
      const Field& f = fields()[n];
      if (!f.versions.has(version) || f.tagged.has(version)) continue;
      const int v = f.mark == Mark::error || f.mark == Mark::throttle ? 0 : next++ % 100 + 1;
      if (f.array) {
        const std::uint32_t elements = f.name == "forgottenTopicsData" ? 0 : count;
        compact ? b.carray(elements) : b.i32(elements);
        for (std::uint32_t i = 0; i < elements; ++i) f.type == Type::int32 ? void(b.i32(v)) : members(n);
        continue;
      }
      const std::string name = std::to_string(v);
      if (f.type == Type::string) compact ? b.cstr(name) : b.str(name);
      if (f.type == Type::records) compact ? b.cblob(Body(v % 3)) : b.blob(Body(v % 3));
      if (f.type == Type::uuid) b.i8(v).raw(Body(15));
      if (f.type == Type::int8 || f.type == Type::boolean) b.i8(v);
      if (f.type == Type::int16) b.i16(v);
      if (f.type == Type::int32) b.i32(v);
      if (f.type == Type::int64) b.i64(v);
    }
    if (compact) b.no_tags();
  }
};

std::vector<std::string> events_of(const char* api, int version, const Body (&bodies)[2], bool short_cut) {
  static InterpreterPrograms programs;
  const ConversationInfo info;
  Cluster cluster;
  for (std::uint8_t id[16] = {1}; id[0] < 16; ++id[0]) cluster.learn_topic(id, std::to_string(id[0]));
  test::Recorder seen;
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

TEST(RoutineMetadata, TellsWhatAFreshReadingDoesWhateverCameBefore) {
  const Message& m = *find_message("MetadataResponse");
  const Body usual = RoutineMaker{m, 1}.make(), cut(usual.begin(), usual.end() - 1);
  const Body long_one = RoutineMaker{m, 1, 32}.make();  // more than is kept
  Body other_port = usual;
  other_port[14] ^= 1;
  const std::pair<int, Body> answers[] = {{1, usual}, {0, usual},    {1, other_port}, {1, cut},
                                          {1, {}},    {1, long_one}, {-1, usual},     {12, RoutineMaker{m, 12}.make()}};
  const auto told = [](bool routine, const RoutineBody& body) {
    std::string all;
    if (!routine) return all;
    for (const BrokerSeen& b : body.brokers()) all += std::string(b.host) + ":" + std::to_string(b.port) + " ";
    for (const PartitionData& p : body.parts())
      all += std::string(p.topic.name) + "/" + std::to_string(p.partition) + " ";
    return all;
  };
  const auto kept = std::make_unique<RoutineMetadata>();
  const auto fresh = std::make_unique<RoutineBody>();
  ASSERT_GT(long_one.size(), 64u << 10);
  for (const Body& body : {usual, other_port, long_one}) ASSERT_TRUE(fresh->read(m, 1, body));
  for (const auto& before : answers) {
    for (const auto& answer : answers) {
      for (auto [version, body] : {before, answer, before}) {  // each a copy, gone before the next
        const std::string right = told(fresh->read(m, version, body), *fresh);
        EXPECT_EQ(told(kept->read(m, version, body), kept->body()), right);
        std::ranges::fill(body, 0xff);
      }
    }
  }
}

TEST(RoutineBody, EventsAreThoseOfTheWalkWhateverIsCutOrChanged) {
  for (const char* name : {"Produce", "Fetch", "Metadata"}) {
    const Api& api = *find_api(name);
    for (int v = 0; v <= api.request->versions.hi; ++v) {
      for (const std::uint32_t count : {0, 1, 2}) {
        Body bodies[] = {RoutineMaker{*api.request, v, count}.make(), RoutineMaker{*api.response, v, count}.make()};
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
