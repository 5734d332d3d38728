// SPDX-License-Identifier: MIT
// Produce frames in one call, and batches of one record, are counted as they are event by event.
#include <gtest/gtest.h>

#include <functional>

#include "../../stream/session/build.h"
#include "kparse/interpreter.h"
#include "support.h"

namespace kparse::analysis::report {
namespace {

using Octets = std::vector<std::uint8_t>;

/// A producer's connection.
struct Producer {
  explicit Producer(bool short_cut)
      : observer({}, no_register(), short_cut),
        interpreter(info, cluster, programs, observer, {.short_cut = short_cut}) {}

  /// `topic`: from version 13 on its id, else its name. Empty `records` are null.
  void produce(int version, int topic, const Octets& records, int acks = 1, int error = 0) {
    const auto partition = [&](test::Build& b) -> test::Build& {
      b.carray(1);
      version >= 13 ? b.i64(1).i64(topic) : b.cstr("topic-" + std::to_string(topic));
      return b.carray(1).i32(topic % 5);
    };
    test::Build ask, answer;
    partition(ask.i8(0).i16(acks).i32(1000));
    (records.empty() ? ask.i8(0) : ask.cblob(records)).no_tags().no_tags().no_tags();
    partition(answer).i16(error).i64(7).i64(-1).i64(0).carray(0).i8(0).no_tags().no_tags().i32(0).no_tags();
    const Octets asked = ask.done(), answered = answer.done();
    Request request = test::request_of("Produce", version, asked, serial);
    request.answer_expected = acks != 0;
    request.client_id = topic % 7 == 0 ? "one" : "other";
    request.client_id_null = false;
    interpreter.on_request(request);
    Response response = test::response_of("Produce", version, answered, serial++);
    response.expected = acks != 0;
    response.latency_ns = (topic - 1) * ms;
    interpreter.on_response(response);
  }

  /// An answer with two partitions of this topic.
  void fetch(int topic, const Octets& records) {
    test::Build answer;
    answer.i32(0).i16(0).i32(0).carray(1).cstr("topic-" + std::to_string(topic)).carray(2);
    for (const int partition : {0, 1})
      answer.i32(partition).i16(0).i64(9).i64(9).i64(0).carray(0).i32(-1).cblob(records).no_tags();
    const Octets answered = answer.no_tags().no_tags().done();
    interpreter.on_response(test::response_of("Fetch", 12, answered, serial++));
  }

  const ConversationInfo info{};
  Cluster cluster;
  InterpreterPrograms programs;
  ReportObserver observer;
  Interpreter interpreter;
  std::uint64_t serial = 0;
};

std::string same_both_ways(const std::function<void(Producer&)>& traffic) {
  Producer quick(true), slow(false);
  traffic(quick);
  traffic(slow);
  const std::string json = finish_as_json(quick.observer);
  EXPECT_EQ(json, finish_as_json(slow.observer));
  return json;
}

Octets lone_record() {
  return batch({{.key = "key", .value = "{value}", .headers = {{"first", "value"}, {"second", ""}}}});
}

TEST(ShortCut, FramesOfAllKinds) {
  const std::string json = same_both_ways([](Producer& p) {
    const Octets sets[] = {lone_record(), batch({{}}), batch({{}, {}}), {}, batch({{}}, false)};
    p.cluster.learn_topic(test::Build().i64(1).i64(2).done().data(), "named");
    for (int n = 0; n < 100; ++n) p.produce(9 + n / 20, n % 8, sets[n % 5], n % 3 - 1, n % 11 == 0 ? 6 : 0);
  });
  EXPECT_NE(json.find(R"("records":100,)"), json.npos);
  EXPECT_NE(json.find(R"("undecoded":0)"), json.npos);
}

TEST(ShortCut, ALoneRecordWithAnyByteChanged) {
  for (std::size_t place = 0; place < lone_record().size(); ++place) {
    SCOPED_TRACE(place);
    same_both_ways([place](Producer& p) {
      for (const int byte : {0, 1, 2, 8, 16, 32, 64, 0x81, 0xff}) {
        Octets set = lone_record();
        for (int n = 0; n < 6; ++n) p.produce(9, byte, set);  // its headers become the usual ones
        set[42] ^= 1;                                         // maxTimestamp, which counts with LogAppendTime
        set[place] = static_cast<std::uint8_t>(byte);
        p.produce(9, byte, set);
        std::ranges::copy(test::Build().i32(crc32c(Bytes(set).subspan(21))).done(), &set[17]);
        p.produce(9, byte, set);
      }
    });
  }
}

TEST(ShortCut, TheUserOfARawTokenComesWithTheNextRequest) {
  const std::string json = same_both_ways([](Producer& p) {
    const Octets plain = {0, 'e', 'v', 'e', 0, 'x'};
    SaslToken token;
    token.frame.data = plain;
    p.interpreter.on_sasl(token);
    p.produce(9, 1, lone_record());
  });
  EXPECT_NE(json.find(R"("eve")"), json.npos);
}

TEST(ShortCut, ATableLimitLeavesOutTheSame) {
  const auto left_out = [](bool short_cut) {
    Producer p(short_cut);
    const Octets sets[] = {batch({{}}), {}};
    for (int n = 0; n < 15'600; ++n) n % 3 == 0 ? p.fetch(n, sets[n % 2]) : p.produce(9, n, sets[n % 2]);
    const Traffic data = finish(p.observer);
    EXPECT_EQ(data.seen.undecoded, 0u);
    return data.topics.left_out;
  };
  const std::uint64_t quick = left_out(true);
  EXPECT_GE(quick, 1000u);
  EXPECT_EQ(quick, left_out(false));
}

}  // namespace
}  // namespace kparse::analysis::report
