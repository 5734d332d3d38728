// SPDX-License-Identifier: MIT
// Protocols whose frames also begin with a size are not Kafka, however they were captured.
// The layouts follow each protocol's specification.
#include <functional>
#include <random>

#include <gtest/gtest.h>

#include "support.h"

namespace kparse::test {
namespace {

using namespace std::string_literals;

struct Turn {
  std::string request, response;
};

/// Makes the turn with this number, from 0. `text` is a payload whose length varies.
using Protocol = std::function<Turn(int n, const std::string& text)>;

std::string with_own_size(const std::string& content) { return Out().i32(std::ssize(content) + 4).raw(content); }

std::string thrift_arguments(const std::string& text) { return Out().i8(11).i16(1).raw(frame(text)).i8(0); }

Protocol old_thrift(const std::string& method, bool oneway = false) {
  return [=](int n, const std::string& text) {
    const auto message = [&](int type, const std::string& value) {
      return frame(Out().raw(frame(method)).i8(type).i32(n + 1).raw(thrift_arguments(value)).bytes());
    };
    return oneway ? Turn{message(4, text), ""} : Turn{message(1, text), message(2, "ok")};
  };
}

Turn strict_thrift(int n, const std::string& text) {
  const auto message = [&](int type) {
    return frame(Out().i16(0x8001).i16(type).raw(frame("getRow")).i32(n).raw(thrift_arguments(text)).bytes());
  };
  return {message(1), message(2)};
}

Turn compact_thrift(int n, const std::string& text) {
  const auto message = [&](int type) {
    return frame(Out().i8(0x82).i8(type << 5 | 1).i8(n).raw("\3get\x18").i8(std::ssize(text) % 128).raw(text).bytes());
  };
  return {message(1), message(2)};
}

Turn smpp(int n, const std::string& text) {
  const auto pdu = [n](std::int64_t command, const std::string& body) {
    return with_own_size(Out().i32(command).i32(0).i32(n + 1).raw(body));
  };
  const std::string message = Out()
                                  .raw(
                                      "\0\1\1"
                                      "4915112345\0\1\1"
                                      "4917612345\0"s)
                                  .i64(1)
                                  .i16(0)
                                  .raw(text);
  if (n == 0) return {pdu(9, "esme\0secret\0\0\x34\0\0\0"s), pdu(0x80000009, "smsc\0"s)};
  if (text.size() % 4 == 0) return {pdu(0x15, ""), pdu(0x80000015, "")};
  if (text.size() % 4 == 1) return {pdu(0x80000005, "id\0"s), pdu(5, message)};
  return {pdu(4, message), pdu(0x80000004, "id\0"s)};
}

Turn zookeeper(int n, const std::string& text) {
  const std::string password = frame(std::string(16, '\0'));
  if (n == 0)
    return {frame(Out().i32(0).i64(0).i32(18000).i64(0).raw(password).i8(0).bytes()),
            frame(Out().i32(0).i32(18000).i64(0x1000a2b3c4d0001).raw(password).i8(0).bytes())};
  const std::string header = Out().i32(n).i64(0x100000040 + n);
  if (text.size() % 3 == 0)  // exists, NoNode
    return {frame(Out().i32(n).i32(3).raw(frame("/" + text)).i8(0).bytes()),
            frame(Out().raw(header).i32(-101).bytes())};
  return {frame(Out().i32(n).i32(8).raw(frame("/brokers/ids")).i8(1).bytes()),  // getChildren
          frame(Out().raw(header).i32(0).i32(1).raw(frame(text)).bytes())};
}

Turn pulsar(int n, const std::string& text) {
  const auto command = [](const std::string& protobuf, const std::string& payload = "") {
    return frame(frame(protobuf) + payload);
  };
  if (n == 0) return {command("\x08\x02\x12\x0c\x0a\x08Pulsar-3\x20\x13"), command("\x08\x03\x1a\x08\x0a\x06Pulsar")};
  if (text.size() % 2 == 0) return {command("\x08\x12\x92\x01\0"s), command("\x08\x13\x9a\x01\0"s)};
  return {command(Out().raw("\x08\x06\x32\x04\x08\x01\x10").i8(n), Out().i16(0x0e01).i32(n * 77'777).raw(frame(text))),
          command(Out().raw("\x08\x07\x3a\x04\x08\x01\x10").i8(n))};
}

Turn postgresql(int n, const std::string& text) {
  const std::string ready = "Z" + with_own_size("I");
  if (n == 0)
    return {with_own_size(Out().i32(0x30000).raw("database\0shop\0user\0app\0\0"s)),
            "R" + with_own_size(Out().i32(0)) + ready};
  return {"Q" + with_own_size("select '" + text + "'\0"s), "C" + with_own_size("SELECT 1\0"s) + ready};
}

Turn cassandra(int n, const std::string& text) {
  return {Out().i8(4).i8(0).i16(n).i8(7).raw(frame(Out().raw(frame(text)).i16(1).i8(0).bytes())),
          Out().i8(0x84).i8(0).i16(n).i8(8).raw(frame(Out().i32(1).bytes()))};
}

Turn hbase(int n, const std::string& text) {
  const std::string call = frame(Out().raw("\x09\x08").i8(n).raw("\x1a\x03Get\x20\x01").raw(text).bytes());
  return {n == 0 ? "HBas\0\x50"s +
                       frame("\x12\x0d"
                             "ClientService") +
                       call
                 : call,
          frame(Out().raw("\x02\x08").i8(n).raw(text).bytes())};
}

Turn erlang(int n, const std::string& text) {
  if (n == 0)
    return {Out().str(Out().i8('N').i64(0xd07df7fbd).i32(1).str("app@host").bytes()),
            Out().str("sok").str(Out().i8('N').i64(0xd07df7fbd).i32(12345).i32(2).str("db@host").bytes())};
  const std::string message = frame("\x70\x83\x68\x03\x61\x02\x6a\x83\x6d" + frame(text));
  return text.size() % 4 == 0 ? Turn{frame(""), frame("")} : Turn{message, message};
}

Turn rocketmq(int n, const std::string& text) {
  const auto command = [n](int code, const std::string& body) {
    return frame(
        frame(R"({"code":)" + std::to_string(code) + R"(,"language":"JAVA","opaque":)" + std::to_string(n) + "}") +
        body);
  };
  return {command(310, n == 0 ? std::string(30'000, 'm') : text), command(0, "")};
}

Turn ssh_agent(int n, const std::string& text) {
  if (n % 2 == 0)
    return {frame("\x0b"), frame(Out().i8(12).i32(1).raw(frame(frame("ssh-ed25519") + frame(text))).bytes())};
  return {frame(Out().i8(13).raw(frame(frame("ssh-ed25519"))).raw(frame(text)).i32(0).bytes()),
          frame(Out().i8(14).raw(frame(text)).bytes())};
}

/// What people design themselves: a size, a message type, a sequence number and a text.
Turn typed_message(int n, const std::string& text) {
  return {frame(Out().i32(1).i32(n + 100).raw(frame(text)).bytes()),
          frame(Out().i32(2).i32(n + 100).raw(frame(text)).bytes())};
}

Turn java_data_stream(int n, const std::string& text) {
  return {frame(Out().i64(1'767'225'600'000 + n).str("submit").str(text).bytes()),
          frame(Out().i64(1'767'225'600'000 + n).str("done").bytes())};
}

std::vector<std::pair<const char*, Protocol>> protocols() {
  return {{"Thrift Log", old_thrift("Log")},
          {"Thrift ping", old_thrift("ping")},
          {"Thrift getUser", old_thrift("getUser")},
          {"Thrift oneway", old_thrift("Log", true)},
          {"strict Thrift", strict_thrift},
          {"compact Thrift", compact_thrift},
          {"SMPP", smpp},
          {"ZooKeeper", zookeeper},
          {"Pulsar", pulsar},
          {"PostgreSQL", postgresql},
          {"Cassandra", cassandra},
          {"HBase", hbase},
          {"Erlang", erlang},
          {"RocketMQ", rocketmq},
          {"ssh-agent", ssh_agent},
          {"typed messages", typed_message},
          {"Java data stream", java_data_stream}};
}

struct Recording {
  int first_turn = 0;
  std::size_t snapshot = SIZE_MAX;  ///< The payload bytes that are kept of each packet.
  int only_direction = -1;
  bool kafka_port = false;
};

/// The events of the connection if it is taken for Kafka, and otherwise nothing.
std::string kafka_events(const Protocol& protocol, const Recording& how, unsigned seed) {
  std::mt19937 dice(seed);
  Talk talk(how.first_turn == 0);
  if (how.kafka_port) talk.connection.set_kafka_port(0);
  const int end = how.first_turn + 1 + static_cast<int>(dice() % 12);
  for (int n = how.first_turn; n < end; ++n) {
    const Turn turn = protocol(n, std::string(1 + dice() % 150, 'x'));
    for (const int direction : {0, 1}) {
      const std::string& packet = direction == 0 ? turn.request : turn.response;
      if (packet.empty() || how.only_direction == 1 - direction) continue;
      talk.send(direction, packet.substr(0, how.snapshot));
      if (packet.size() > how.snapshot) talk.lose(direction, packet.size() - how.snapshot, true);
    }
  }
  const std::string heard = talk.finish();
  return heard.empty() || talk.heard.lines.at(1).starts_with("other ") ? "" : heard;
}

void expect_none_is_kafka(const Recording& how, std::string_view except = {}) {
  constexpr unsigned seeds = 100;
  for (const auto& [name, protocol] : protocols()) {
    if (name == except) continue;
    std::string events;
    for (unsigned seed = 0; seed < seeds && events.empty(); ++seed) events = kafka_events(protocol, how, seed);
    EXPECT_EQ(events, "") << name << ", from turn " << how.first_turn << ", snapshot " << how.snapshot << ", direction "
                          << how.only_direction;
  }
}

TEST(OtherProtocols, AreNotKafka) {
  for (const int first_turn : {0, 1, 40})
    for (const std::size_t snapshot : {std::size_t{30}, std::size_t{62}, SIZE_MAX})
      expect_none_is_kafka({first_turn, snapshot});
}

TEST(OtherProtocols, AreNotKafkaInOneDirection) {
  for (const int first_turn : {0, 1, 40})
    for (const int direction : {0, 1}) expect_none_is_kafka({.first_turn = first_turn, .only_direction = direction});
}

TEST(OtherProtocols, AreNotKafkaOnItsPorts) {
  // Fewer than three frames to a silent server on such a port may be a broken client's.
  expect_none_is_kafka({.kafka_port = true}, "Thrift oneway");
  // Some of its replies are valid Kafka responses to the last byte.
  expect_none_is_kafka({.first_turn = 40, .kafka_port = true}, "ZooKeeper");
}

TEST(OtherProtocols, ABrokenClientIsKafkaIfTheServerRespondsOrCloses) {
  for (const std::string& broken : {request(999, 0, 7, "hi"), request(3, 1, 7, nullptr, "\0\0\0\0??"s)}) {
    Talk answered, closed;
    answered.c(broken).s(heartbeat_answer(7));
    closed.c(broken).end(1);
    // Neither needs the end of the capture.
    for (const Talk* talk : {&answered, &closed}) EXPECT_NE(talk->heard.all().find("request "), std::string::npos);
  }
}

/// Sends one-way Thrift to a Kafka port. With `pauses`, the caller stops waiting after each frame.
void send_one_way_thrift(Talk& talk, int frames, bool pauses) {
  talk.connection.set_kafka_port(0);
  for (int n = 0; n < frames; ++n) {
    talk.c(old_thrift("Log", true)(n, "a line").request);
    if (pauses) talk.connection.stop_waiting(talk.now);
  }
}

TEST(OtherProtocols, ThreeFramesToASilentServerAreNotKafka) {
  for (const bool pauses : {false, true}) {
    for (const bool closes : {false, true}) {
      Talk talk;
      send_one_way_thrift(talk, 3, pauses);
      if (closes) talk.end(0).end(1);
      EXPECT_EQ(talk.finish().find("request "), std::string::npos) << pauses << closes;
    }
  }
}

TEST(OtherProtocols, ThePortCountsIfTheServerClosesOrHasHadFewFrames) {
  Talk one, pipelined, silent;
  send_one_way_thrift(one, 1, true);
  send_one_way_thrift(pipelined, 3, false);
  send_one_way_thrift(silent, 2, true);
  one.end(1);
  pipelined.end(1);
  silent.finish();
  for (const Talk* talk : {&one, &pipelined, &silent}) EXPECT_NE(talk->heard.all().find("request "), std::string::npos);
}

TEST(OtherProtocols, UnknownVersionsInMidStreamAreKafkaByTheirCorrelationIds) {
  Talk talk(false);
  for (int id = 50; id < 54; ++id) talk.c(request(3, 99, id, "newer", "????")).s(response(id, "unknown layout"));
  const std::string heard = talk.finish();
  EXPECT_TRUE(heard.starts_with("client is 0\n"));
  EXPECT_EQ(heard.find("other"), std::string::npos) << heard;
}

}  // namespace
}  // namespace kparse::test
