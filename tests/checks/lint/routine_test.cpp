// SPDX-License-Identifier: MIT
// What rules skip as routine, or only count, hides nothing: the findings are those without any short cut. Fixtures are
// too short to become routine, so their steps are repeated and mixed here.
#include <gtest/gtest.h>

#include <cstring>
#include <random>
#include <set>
#include <sstream>

#include "support.h"

namespace kparse::test {
namespace {

std::string in_full(const std::vector<Finding>& findings) {
  std::ostringstream out;
  for (const Finding& f : findings) {
    out << f.count << ' ' << f.topic << ' ' << f.partition;
    for (const Stamp& at : f.places) out << " @" << at.packet;
    out << ' ' << text_of({f});
  }
  return out.str();
}

class Routine : public testing::Test {
 protected:
  void same_either_way(const std::string& capture, LintOptions options) {
    const std::vector<Finding> found = lint_files({capture}, options);
    options.short_cuts = false;
    EXPECT_EQ(in_full(found), in_full(lint_files({capture}, options)));
    for (const Finding& f : found) spoke_.insert(f.rule->id);
  }
  void expect_spoke(std::initializer_list<std::string_view> ids) const {
    for (const std::string_view id : ids) EXPECT_TRUE(spoke_.contains(id)) << id;
  }
  bool one_in(unsigned n) { return random_() % n == 0; }
  const std::string& any_of(const std::vector<std::string>& all) { return all[random_() % all.size()]; }

  /// A script of one connection with a step on each line; of others no steps.
  struct Script {
    std::string head;
    std::vector<std::string> steps;
  };
  static Script taken_apart(const std::string& text) {
    Script s;
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) {
      if (line.starts_with("  - {") && line.ends_with('}')) {
        s.steps.push_back(line + '\n');
      } else if (line.starts_with(' ') || line.starts_with("connections")) {
        return {};
      } else if (line != "steps:") {
        s.head += line + '\n';
      }
    }
    return s;
  }
  template <class F>
  static void each_fixture(F f) {
    for (const std::string folder : {"fixtures/", "variants/", "quiet/"}) {
      for (const std::string& name : fixtures_of(folder)) {
        SCOPED_TRACE(name);
        f(read_fixture(lint_folder(folder) + name + ".yaml"));
      }
    }
  }

  static std::string produce(const std::string& records, const std::string& more = "answer: {}") {
    return "  - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: t, partitionData: [{index: 0, "
           "records: [{records: [" +
           records + "]}]}]}]}, " + more + "}\n";
  }
  static std::string fetch(const std::string& records) {
    return "  - {request: Fetch, version: 11, answer: {responses: [{topic: t, partitions: [{partitionIndex: 0, "
           "records: [{records: [" +
           records + "]}]}]}]}}\n";
  }

  /// Some packets come late, twice, or with a closed window. (craft writes IPv4 without a link layer.)
  std::string troubled(const std::string& capture) {
    constexpr std::size_t time = 12, id = 28 + 4, window = 28 + 20 + 14;
    std::string out;
    std::uint64_t late = 0;
    std::uint32_t size = 0;
    for (std::size_t at = 0; at < capture.size(); at += size) {
      std::memcpy(&size, &capture[at + 4], 4);
      std::string block = capture.substr(at, size);
      if (block[0] == 6) {
        if (one_in(5)) late += std::uint64_t{40'000} << random_() % 24;
        std::uint32_t half[2];
        std::memcpy(half, &block[time], 8);
        const std::uint64_t now = (std::uint64_t{half[0]} << 32 | half[1]) + late;
        half[0] = static_cast<std::uint32_t>(now >> 32);
        half[1] = static_cast<std::uint32_t>(now);
        std::memcpy(&block[time], half, 8);
        if (one_in(15)) block[window] = block[window + 1] = 0;
        while (one_in(10)) {
          out += block;
          if (one_in(2)) ++block[id];
        }
      }
      out += block;
    }
    return out;
  }

  std::mt19937 random_{1};
  std::set<std::string_view> spoke_;
};

TEST_F(Routine, EachFixtureAfterItsHealthyTwin) {
  each_fixture([&](const Fixture& f) {
    for (const std::string& script : {f.hit, f.miss})
      if (!script.empty()) same_either_way(crafted(script), f.options);
    const Script hit = taken_apart(f.hit), miss = taken_apart(f.miss);
    if (hit.steps.empty()) return;
    for (const int times : {1, 3}) {
      std::string script = hit.head + "steps:\n";
      for (const Script* part : {&miss, &miss, &hit, &hit, &miss})
        for (const std::string& step : part->steps)
          for (int n = 0; n < times; ++n) script += step;
      for (int n = 0; n < 3; ++n) script += produce("{value: v}");
      same_either_way(crafted(script), f.options);
    }
  });
}

TEST_F(Routine, StepsOfAllFixturesMixed) {
  std::set<std::string> distinct;
  each_fixture([&](const Fixture& f) {
    for (const std::string& script : {f.hit, f.miss})
      for (const std::string& step : taken_apart(script).steps)
        if (step.starts_with("  - {request:") && step.size() < 2000) distinct.insert(step);
  });
  const std::vector<std::string> steps(distinct.begin(), distinct.end());
  for (int round = 0; round < 150; ++round) {
    std::string script = "connections:\n";
    for (int c = 0; c < 2; ++c) {
      script += "  - client: 10.0.0.1:5000" + std::to_string(c) +
                "\n    clientId: " + any_of({"a", "rdkafka", "''", "null"}) + "\n    steps:\n";
      for (int n = 0; n < 12; ++n) {
        const std::string& step = any_of(steps);
        do script += "    " + step;
        while (!one_in(3));
      }
    }
    SCOPED_TRACE(round);
    same_either_way(round % 2 ? troubled(crafted(script)) : crafted(script), {});
  }
  EXPECT_GT(spoke_.size(), 80u);
}

TEST_F(Routine, RunsOfRecordsWithTheSameHeaders) {
  const std::string trace = "[traceparent, 00-11111111111111111111111111111111-222222222222222";
  const std::vector<std::string> first = {"[a, b]", "[a, bb]", "[a, null]", "[c, b]", trace + "3-01]"},
                                 second = {trace + "2-01]",    trace + "X-01]",
                                           "[traceparent, x]", "[b3, d]",
                                           "[a, b]",           "[ce_id, x]",
                                           "[__TypeId__, x]",  "[kafka_dlt-original-topic, x]"};
  for (int round = 0; round < 60; ++round) {
    std::string script = "steps:\n", a = first[0], b = second[0];
    for (int batch = 0; batch < 4; ++batch) {
      std::string records = "{value: first}";
      for (int n = 0; n < 50; ++n) {
        if (one_in(15)) a = any_of(first);
        if (one_in(9)) b = one_in(2) ? any_of(second) : second[one_in(2)];
        records += ", {value: " + (one_in(10) ? "v" : "value-no-" + std::to_string(n));
        records += one_in(12) ? "}" : ", headers: [" + a + ", " + b + "]}";
      }
      script += one_in(2) ? produce(records) : fetch(records);
    }
    SCOPED_TRACE(round);
    same_either_way(crafted(script), {});
  }
  expect_spoke({"KP-HDR-TRACE", "KP-HDR-TRACE-BAD", "KP-HDR-TRACE-LOST", "KP-HDR-CE", "KP-HDR-SPRING", "KP-HDR-DLT"});
}

TEST_F(Routine, TroubleAndLowThresholdsInSteadyTraffic) {
  const std::string big = "{value: " + std::string(5000, 'v') + ", headers: [[name, value]]}";
  const std::vector<std::string> steps = {produce(big), produce("{value: v}"), produce(big, "pause: 1ms"),
                                          produce(big, "answer: {throttleTimeMs: 900}"),
                                          produce(big, "correlationId: 3")};
  const LintOptions low{.set = {{"KP-HDR-BIG.hdr-bytes", 4},
                                {"KP-IDLE-DROP.idle-seconds", 0.001},
                                {"KP-NAGLE.nagle-min", 1},
                                {"KP-FRAME-BIG-RSP.receive-max", 1000},
                                {"KP-FRAME-BIG-REQ-NEAR.socket-request-max", 1000}}};
  for (int round = 0; round < 80; ++round) {
    std::string script = one_in(2) ? "close: reset\nclosedBy: server\nsteps:\n" : "steps:\n";
    for (int n = 0; n < 20; ++n) script += round % 4 == 0 ? fetch(big) : one_in(4) ? any_of(steps) : steps[0];
    SCOPED_TRACE(round);
    same_either_way(troubled(crafted(script)), one_in(2) ? low : LintOptions{});
  }
  expect_spoke({"KP-RETRANS", "KP-THROTTLE-IGNORED", "KP-HDR-BIG", "KP-CORR-REQ"});
}

TEST_F(Routine, PausesInsideFramesAndAnswersOutOfTurn) {
  const auto in_two = [&](const std::string& from, const std::string& first, const std::string& rest) {
    const std::string peer = from == "client" ? "server" : "client";
    std::string steps = "  - {bytes: " + first + ", from: " + from + "}\n";
    while (one_in(2))
      steps +=
          "  - {window: " + any_of({"0", "65535"}) + ", from: " + peer + ", pause: " + any_of({"1ms", "40ms"}) + "}\n";
    return steps + "  - {bytes: " + rest + ", from: " + from + ", pause: " + any_of({"50us", "50us", "300ms"}) + "}\n";
  };
  for (int round = 0; round < 60; ++round) {
    std::string script = "acks: false\nsteps:\n";
    for (int n = 10; n < 40; n += 2) {
      std::string ids[] = {"000000" + std::to_string(n), "000000" + std::to_string(n + 1)};
      for (const std::string& id : ids)  // Produce v3 without topics
        script += in_two("client", "00000017 0000 0003 " + id + " 0001 61", "ffff 0001 00000000 00000000");
      if (one_in(10)) std::swap(ids[0], ids[1]);
      for (const std::string& id : ids) script += in_two("server", "0000000c " + id, "00000000 00000000");
    }
    script += one_in(2)
                  ? "  - {bytes: ffffff00 00000000 00000000 00000000}\n"
                  : produce("{value: v}", "pause: 240s") + (one_in(2) ? "  - {window: 9000, from: server}\n" : "");
    script += "close: reset\nclosedBy: server\n";
    SCOPED_TRACE(round);
    same_either_way(round % 2 ? troubled(crafted(script)) : crafted(script), {});
  }
  // KP-NAGLE needs a client that never sends a small segment while another is unacknowledged.
  std::string waiting = "acks: false\nsteps:\n";
  for (int n = 10; n < 40; ++n) {
    const std::string id = "000000" + std::to_string(n);
    waiting += "  - {bytes: 00000017 0000 0003 " + id + " 0001 61, from: client}\n";
    waiting += "  - {window: 65535, from: server, pause: 40ms}\n";
    waiting += "  - {bytes: ffff 0001 00000000 00000000, from: client, pause: 50us}\n";
    waiting += "  - {bytes: 0000000c " + id + " 00000000 00000000, from: server}\n";
  }
  same_either_way(crafted(waiting), {});
  expect_spoke({"KP-ZEROWIN", "KP-SEND-STALL", "KP-NAGLE", "KP-CORR", "KP-IDLE-DROP", "KP-FRAME-DESYNC"});
}

TEST_F(Routine, VersionsToldOnAnotherConnection) {
  std::string script = "connections:\n  - steps:\n";
  for (int n = 0; n < 6; ++n) script += "    " + produce("{value: v}", "answer: {}, pause: 1s");
  script +=
      "  - steps:\n      - {request: ApiVersions, version: 0, pause: 3500ms, "
      "answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 3}]}}\n";
  same_either_way(crafted(script), {});
  expect_spoke({"KP-VER-RANGE"});
}

}  // namespace
}  // namespace kparse::test
