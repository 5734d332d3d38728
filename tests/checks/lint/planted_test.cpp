// SPDX-License-Identifier: MIT
// Lints connections with one planted mistake, which must give one finding and leave no trace in the events.
#include <set>

#include "../diagnose/planted_batches.h"
#include "../diagnose/planted_messages.h"
#include "kparse/interpreter.h"
#include "kparse/lint.h"

namespace kparse::planting {
namespace {

struct Sent {
  Side from;
  std::string bytes;
};

/// The broker offers SASL, and closes the connection after the last message.
void replay(const std::vector<Sent>& messages, Cluster& cluster, Observer& observer) {
  static InterpreterPrograms programs;
  const ConversationInfo info{.client = "10.0.0.1:50000", .server = "10.0.0.2:9092", .proxied = {}};
  Interpreter interpreter(info, cluster, programs, observer, {});
  Connection connection({}, interpreter);
  connection.syn_from(0);
  connection.set_kafka_port(0);
  std::array<std::uint64_t, 2> offsets{};
  Stamp now{.time_ns = 1'700'000'000'000'000'000};
  for (const auto& [from, bytes] : messages) {
    ++now.packet;
    const auto direction = static_cast<std::size_t>(from);
    connection.data(static_cast<int>(direction), offsets[direction], view(bytes), now, now);
    offsets[direction] += bytes.size();
  }
  connection.end(1, now);
  connection.finish(now);
  interpreter.on_close(now);
}

std::vector<Finding> problems(const std::vector<Sent>& messages, const LintOptions& options = {}) {
  Cluster cluster;
  Linter linter(options, cluster);
  replay(messages, cluster, linter);
  std::vector<Finding> found = linter.finish({});
  std::erase_if(found, [](const Finding& f) { return f.severity() < Severity::warning; });
  return found;
}

std::string lines(const std::vector<Finding>& findings) {
  std::string all;
  for (const Finding& f : findings) all += '\n' + std::string(f.rule->id) + ": " + f.message;
  return all;
}

std::string from_hex(std::string hex) {
  std::erase(hex, ' ');
  std::string bytes(hex.size() / 2, '\0');
  EXPECT_TRUE(read_hex(hex, reinterpret_cast<std::uint8_t*>(bytes.data())));
  return bytes;
}

std::string message_of(std::string_view name, int version, const std::string& body) {
  return message_bytes({find_message(name), version, body}, body);
}

/// A response follows a valid request.
std::vector<Sent> traffic_with(const Message& message, int version, const std::string& bytes) {
  std::vector<Sent> sent = {{Side::client, framed(from_hex("0012 0000 00000001 0004") + "test")},
                            {Side::server, framed(from_hex("00000001 0000 00000000"))}};
  if (message.kind == Kind::response) {
    const auto request = std::ranges::find_if(golden_messages(), [&](const Vector& v) {
      return v.message == find_api(message.api_key)->request && v.version == version &&
             (message.api_key != 0 || v.body.find(std::string(2, '\0'), version < 3 ? 0 : 1) > 2);
    });
    if (request == golden_messages().end()) return {};
    sent.push_back({Side::client, message_bytes(*request, request->body)});
  }
  sent.push_back({message.kind == Kind::request ? Side::client : Side::server, bytes});
  return sent;
}

/// Kafka's vectors have random values, so the correct message has findings too.
std::vector<Finding> caused(const Message& message, int version, const std::string& bytes,
                            const std::string& original) {
  std::vector<Finding> found = problems(traffic_with(message, version, bytes));
  if (found.size() < 2) return found;
  // A planted version may really be an old one.
  std::set<const RuleInfo*> anyway = {find_rule("KP-OLDVER")};
  for (const Finding& f : problems(traffic_with(message, version, original))) anyway.insert(f.rule);
  std::erase_if(found, [&](const Finding& f) { return f.mistakes.empty() && anyway.contains(f.rule); });
  return found;
}

TEST(PlantedMistakes, AMalformedMessageCausesOneFinding) {
  int malformed = 0, reported = 0;
  const char* const one_in = std::getenv("KPARSE_PLANT_ONE_IN");
  each_planted_message(
      one_in != nullptr ? static_cast<unsigned>(std::stoul(one_in)) : 100, [&](const PlantedMessage& p) {
        const diagnose::Diagnosis diagnosis =
            diagnose::Diagnoser().message({.bytes = view(p.bytes), .message = p.message, .version = p.version});
        if (diagnosis.mistakes.empty() || traffic_with(*p.message, p.version, p.bytes).empty()) return;
        const std::vector<Finding> found = caused(*p.message, p.version, p.bytes, p.original);
        ++malformed;
        reported += found.empty() ? 0 : 1;
        EXPECT_LE(found.size(), 1U) << p.kind << " in " << p.field << " of " << diagnosis.subject() << lines(found);
      });
  EXPECT_GT(malformed, 400);
  EXPECT_GT(reported, 0.97 * malformed);
}

TEST(PlantedMistakes, AMalformedBatchCausesOneFinding) {
  const Message& produce = *find_message("ProduceRequest");
  int planted = 0, malformed = 0;
  each_planted_batch([&](const PlantedBatch& p) {
    if (++planted % 7 != 0 || diagnoses_of(p.bytes).empty()) return;
    const std::vector<Finding> found = caused(produce, 7, message_of(produce.name, 7, produce_body(p.bytes)),
                                              message_of(produce.name, 7, produce_body(p.original)));
    ++malformed;
    EXPECT_EQ(found.size(), 1U) << p.kind << " in " << p.field << lines(found);
  });
  EXPECT_GT(malformed, 200);
}

/// It announces 2 APIs and has 73, so the third is read as a throttle time of 131,073 ms.
std::vector<Sent> miscounted_versions() {
  std::string body = from_hex("0000 03");
  for (int key = 0; key < 73; ++key) body += big_endian(key, 2) + from_hex("0001 0001 00");
  body[18] = body[19] = '\0';
  return traffic_with(*find_message("ApiVersionsResponse"), 3,
                      message_of("ApiVersionsResponse", 3, body + from_hex("00000000 00")));
}

struct Events : Observer {
  void on_throttle(std::int32_t /*ms*/) override { ++fields; }
  void on_error(const ErrorSeen& /*error*/) override { ++fields; }
  void on_broker(const BrokerSeen& /*broker*/) override { ++fields; }
  void on_partition(const PartitionSeen& /*partition*/) override { ++fields; }
  void end_response(const ConversationInfo& /*c*/, const Response& /*response*/, const Error& e) override { last = e; }
  int fields = 0;
  Error last;
};

Events events_of(const std::vector<Sent>& messages) {
  Cluster cluster;
  Events events;
  replay(messages, cluster, events);
  return events;
}

Events events_of_response(std::string_view name, int version, const std::string& hex) {
  std::vector<Sent> sent = traffic_with(*find_message(name), version, message_of(name, version, from_hex(hex)));
  Events events = events_of(sent);
  sent.pop_back();
  events.fields -= events_of(sent).fields;
  return events;
}

TEST(MisreadFields, AreNoEvents) {
  const Events miscounted = events_of(miscounted_versions());
  EXPECT_EQ(miscounted.fields, 0);
  EXPECT_TRUE(miscounted.last);
  // One broker, and then a host name that runs past the end.
  const Events brokers = events_of_response("MetadataResponse", 0, "00000002 00000001 0001 61 00002384 00000002 0050");
  EXPECT_EQ(brokers.fields, 0);
  EXPECT_EQ(brokers.last.code, Code::truncated);
  // The layout of v1 hides REBALANCE_IN_PROGRESS, so "no error" must not be concluded.
  EXPECT_EQ(events_of_response("HeartbeatResponse", 0, "00000000 001b").last.code, Code::surplus);
}

TEST(MisreadFields, AppendedBytesLeaveTheFieldsValid) {
  const Events events = events_of_response("HeartbeatResponse", 1, "00000000 001b 010203");
  EXPECT_EQ(events.fields, 1);
  EXPECT_FALSE(events.last);
  const std::string heartbeat = message_of("HeartbeatRequest", 0, from_hex("0001 67 00000001 0001 6d 010203"));
  LintOptions options;
  options.ignore = {"KP-NO-RESPONSE"};
  const auto found = problems(traffic_with(*find_message("HeartbeatRequest"), 0, heartbeat), options);
  ASSERT_EQ(found.size(), 1U) << lines(found);
  EXPECT_EQ(found[0].severity(), Severity::warning);
}

TEST(MisreadFields, OneSurplusZeroIsNoTagBuffer) {
  const auto found = problems({{Side::client, framed(from_hex("0012 0000 00000001 0001 61 00"))},
                               {Side::server, framed(from_hex("00000001 0000 00000000"))}});
  ASSERT_EQ(found.size(), 1U) << lines(found);
  EXPECT_EQ(found[0].severity(), Severity::warning);
}

std::string rules_found(const std::vector<Sent>& messages, std::vector<std::string> select,
                        std::vector<std::string> ignore) {
  LintOptions options;
  options.select = std::move(select);
  options.ignore = std::move(ignore);
  std::string ids;
  for (const Finding& f : problems(messages, options))
    if (!f.mistakes.empty() || f.rule->id == "KP-THROTTLE") ids += f.rule->id;
  return ids;
}

TEST(MovedFindings, IgnoringAFalseConsequenceHidesNothing) {
  EXPECT_EQ(rules_found(miscounted_versions(), {}, {"KP-THROTTLE", "KP-TAG-*"}), "KP-ENCODING");
  EXPECT_EQ(rules_found(miscounted_versions(), {"KP-THROTTLE"}, {}), "");
}

TEST(MovedFindings, SelectionsFollowTheSymptom) {
  const std::vector<Sent> sent = miscounted_versions();
  EXPECT_EQ(rules_found(sent, {"KP-FRAME-TRAIL"}, {}), "KP-FRAME-TRAIL");
  EXPECT_EQ(rules_found(sent, {}, {"KP-ENCODING"}), "KP-FRAME-TRAIL");
  EXPECT_EQ(rules_found(sent, {}, {"KP-FRAME-TRAIL"}), "");
  EXPECT_EQ(rules_found(sent, {"KP-ENCODING", "KP-FRAME-*"}, {"KP-FRAME-TRAIL"}), "KP-ENCODING");
}

}  // namespace
}  // namespace kparse::planting
