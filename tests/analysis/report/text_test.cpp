// SPDX-License-Identifier: MIT
#include <string>

#include <gtest/gtest.h>

#include "analysis/pipeline/not_seen.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"
#include "support.h"

namespace kparse::analysis::report {
namespace {

std::string text_of(const Traffic& data, RunStats summary) {
  explain(summary);
  return rendered(data, summary, Format::text);
}

RunStats two_files() {
  RunStats s;
  s.inputs.resize(2);
  s.inputs[0].name = "dir/node1-1.pcap";
  s.inputs[0].bytes = 1000;
  s.inputs[0].first_time = start_ns;
  s.inputs[0].last_time = start_ns + 1000 * ms;
  s.inputs[1].name = "dir/node1-2.pcap";
  s.inputs[1].bytes = 560;
  s.inputs[1].first_time = start_ns + 1000 * ms;
  s.inputs[1].last_time = start_ns + 324'000 * ms;
  s.packets = 12'618;
  s.tcp.conversations = 2;
  return s;
}

TEST(ReportText, ASmallObservation) {
  ReportObserver observer({});
  Script script(observer);
  auto t = script.talk(1);
  const Script::Call call{.key = 0, .version = 9, .client_id = "checkout", .size = 1020};
  const auto set = batch({{.key = "k", .value = "vvvv", .headers = {{"traceparent", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"}}},
                          {.key = "k", .value = std::nullopt, .headers = {}}});
  for (int i = 0; i < 3; ++i) {
    const Stamp asked = at(i * 10 * ms, 10'230 + static_cast<std::uint64_t>(i), 1), answered = at(i * 10 * ms + (i + 1) * ms, 10'240 + static_cast<std::uint64_t>(i), 1);
    const std::uint64_t serial = script.request(t, call, asked, [&](Observer& o) {
      o.on_records({.via = Via::produce, .topic = {.name = "orders"}, .partition = 2, .records = bytes(set)});
    });
    script.response(t, call, serial, asked, answered, [&](Observer& o) {
      if (i == 1) o.on_error({.code = 6, .node = no_node, .topic = {.name = "orders"}, .partition = 2, .group = {}});
    });
  }
  script.request(t, {.key = 3, .version = 12, .client_id = "checkout", .size = 20}, at(50 * ms, 10'300, 1),
                 [](Observer& o) { o.on_client_software({.name = "librdkafka", .version = "2.3.0"}); });
  observer.on_gap(t.info, {.from = Side::server, .offset = 0, .bytes = 17'059, .at = at(0, 1), .cut = false});
  auto tls = script.talk(2);
  observer.on_other(tls.info, Side::client, "TLS", at(0, 1));
  script.close(t);
  script.close(tls);

  RunStats summary = two_files();
  summary.connections.lost_bytes = 17'059;
  summary.connections.lossy = 1;

  // By hand: 3 batches of 61 + 81 + 8 bytes (the header, a record with key, value of 4 and header of 11 + 55, one with a key
  // only); a record counts 1 + 4 + 66 bytes, or 1.
  const char* expected =
      R"(dir/node1-1.pcap, dir/node1-2.pcap: 2 files, 1.52 KiB, 12,618 packets, 2026-11-30 02:41:07 – 02:46:31 UTC (5 min 24 s)
1 Kafka connection, 1 client, 1 broker address, 4 requests, 3 responses, 6 records
Not read as Kafka: 1 TLS (encrypted)
Not seen: 17,059 bytes lost in 1 connection
Missing, or in flight at the start or the end: 1 request without a response

Slowest      latency  client    broker         sent at       packets
Produce  v9   3.00ms  checkout  10.1.0.1:9092  02:41:07.020  10,232 – 10,242 of node1-2.pcap
Produce  v9   2.00ms  checkout  10.1.0.1:9092  02:41:07.010  10,231 – 10,241 of node1-2.pcap
Produce  v9   1.00ms  checkout  10.1.0.1:9092  02:41:07.000  10,230 – 10,240 of node1-2.pcap

Error responses (counted for each partition)
  NOT_LEADER_OR_FOLLOWER  ×1  Produce  orders-2 · client checkout · first at packet 10,241 of node1-2.pcap

API       requests  no response  errors     p50     p99     max     bytes  versions
Produce          3            –       1  2.00ms  3.00ms  3.00ms  6.00 KiB  v9
Metadata         1            1       –       –       –       –      24 B  v12

Topic   partitions  produced  fetched  bytes, all copies  batches       size p50   p99   max  per batch
orders           1         6        –              450 B  uncompressed       1 B  71 B  71 B        2.0
  orders  produced by checkout (6 records, 450 B, uncompressed, acks=all) · 3 null values
Records: 6 produced, 0 fetched in 3 batches, 6 B of keys, 12 B of values, 198 B in 3 headers

Headers   share of produced records, or else of fetched ones; see kparse headers
  orders  traceparent 50.0 %, all valid

Client    software          host      conns  requests  APIs
checkout  librdkafka 2.3.0  10.0.0.1      1         4  Produce v9, Metadata v12

Broker         id  conns  requests  bytes in  bytes out  advertised as
10.1.0.1:9092   –      1         4  3.02 KiB   3.00 KiB  –
)";
  EXPECT_EQ(text_of(finish(observer), summary), expected);
}

TEST(ReportText, ANameTwiceInARecordIsOneRecordsShare) {
  ReportObserver observer({});
  Script script(observer);
  auto t = script.talk(1);
  const auto set = batch({{.key = "k", .value = "v", .headers = {{"dup", "1"}, {"dup", "2"}, {"dup", "3"}}},
                          {.key = "k", .value = "v", .headers = {}}});
  script.request(t, {.key = 0, .version = 9, .client_id = "x"}, at(0, 1), [&](Observer& o) {
    o.on_records({.via = Via::produce, .topic = {.name = "orders"}, .partition = 0, .records = bytes(set)});
  });
  script.close(t);
  const std::string text = text_of(finish(observer), two_files());
  EXPECT_NE(text.find("  orders  dup 50.0 %\n"), std::string::npos) << text;
}

TEST(ReportText, NothingMissingIsSaidToo) {
  ReportObserver observer({});
  Script script(observer);
  auto t = script.talk(1);
  script.exchange(t, {.key = 3, .version = 12, .client_id = "x"}, 0, 1, ms);
  script.close(t);
  const std::string text = text_of(finish(observer), two_files());
  EXPECT_NE(text.find("The capture is complete"), std::string::npos) << text;
  EXPECT_EQ(text.find("Not seen"), std::string::npos);
  EXPECT_EQ(text.find("Incomplete"), std::string::npos);
}

// The other side was captured and sent no response, so no direction is missing.
TEST(ReportText, ASideWithoutFramesIsSaid) {
  ReportObserver observer({});
  Script script(observer);
  auto t = script.talk(1);
  script.request(t, {.key = 3, .version = 12, .client_id = "x"}, at(0, 1), [](Observer&) {});
  script.close(t);
  const std::string text = text_of(finish(observer), two_files());
  EXPECT_NE(text.find("Missing, or in flight at the start or the end: 1 request without a response"), std::string::npos) << text;
  EXPECT_EQ(text.find("only packets from"), std::string::npos) << text;
}

TEST(ReportText, DamageAndLimitsAreSaid) {
  ReportObserver observer({});
  RunStats s = two_files();
  s.inputs[1].damage = capture::Damage{.reason = "cut off inside a packet", .offset = 77, .compressed = false};
  s.inputs[0].snaplen_cut = 3;
  s.stopped = true;
  s.tcp.evicted = 2;
  s.tcp.maybe_old = 4;
  s.tcp.held_limit = 5;
  s.tcp.held_direction_limit = 1;
  const std::string text = text_of(finish(observer), s);
  for (const char* part : {"2 TCP connections, no Kafka traffic found", "cut off inside a packet at byte 77", "3 packets in dir/node1-1.pcap truncated", "stopped",
                           "full (live connections)", "4 connections without a SYN", "5 times (the 32.0 MiB reorder buffer", "once (the 16.0 MiB reorder buffer"}) {
    EXPECT_NE(text.find(part), std::string::npos) << part << "\n" << text;
  }
}

TEST(ReportText, ListsThatWereCutAreSaid) {
  Traffic d;
  for (const char* key : {"a", "b", "just fits"}) {
    ClientRow& row = d.clients.by_key[key];
    const std::size_t more = key[1] == 0 ? 1 : 0;
    for (std::uint32_t n = 0; n < Calls::limit() + more; ++n) row.calls.add(n);
    for (std::size_t n = 0; n < row.hosts.limit() + more; ++n) row.hosts.add(std::to_string(n));
  }
  const std::string text = text_of(d, two_files());
  for (const char* part : {"APIs and versions of a client: 2 lists truncated at 4,096", "hosts of a client: 2 lists truncated at 1,024"})
    EXPECT_NE(text.find(part), std::string::npos) << part << "\n" << text;
  EXPECT_EQ(text.find("servers of a client"), std::string::npos) << text;
}

TEST(ReportText, AllClientsOfAKindOfErrorAreCounted) {
  Traffic d;
  for (int n = 0; n < 200; ++n) {
    ErrorRow& row = d.errors.by_key[std::to_string(n % 4)];
    row.partition = n % 4;
    ++row.count;
    row.clients.add({false, std::to_string(n)});
  }
  const std::string text = text_of(d, two_files());
  EXPECT_NE(text.find("and 198 more"), std::string::npos) << text;
}

TEST(ReportText, NoExactNumberIsGivenOfAListThatWasCut) {
  Traffic d;
  TopicRow& topic = d.topics.by_key["t"];
  topic.topic.name = "t";
  topic.produced.batches = topic.fetched.batches = topic.mentions = 1;
  for (const int partition : {0, 1, 40000, 40001}) topic.partitions.add(partition);
  ErrorRow& error = d.errors.by_key["e"];
  GroupRow& group = d.groups.by_key["g"];
  group.calls.add(0);
  ClientRow& client = d.clients.by_key["c"];
  for (int n = 0; n < 2000; ++n) {
    const std::string name = std::to_string(n);
    topic.produced.clients.add({{false, name}, "one host"});
    topic.fetched.clients.add({{false, "reader"}, name});
    ++error.count;
    error.clients.add({false, name});
    group.clients.add({{false, name}, "one host"});
    group.coordinators.add(name);
    client.hosts.add(name);
    client.proxied.add(name);
  }
  const std::string text = text_of(d, two_files());
  for (const char* part : {"at least 253 more", "reader and perhaps more", "at least 62 more", "at least 254 more",
                           "at least 63 more", "at least 1,023 more", "at least 255 more", " 3+ "})
    EXPECT_NE(text.find(part), std::string::npos) << part << "\n" << text;
}

// What a capture holds must not steer the terminal of who reads the report.
TEST(ReportText, EscapesFromTheCaptureAreHarmless) {
  ReportObserver observer({});
  Script script(observer);
  const std::string evil = "\x1b]0;pwned\x07\x1b[2J\r\n\xe2\x80\xae";
  auto t = script.talk(1);
  const auto set = batch({{.key = evil, .value = evil, .headers = {{evil, evil}}}});
  const Script::Call call{.key = 0, .version = 9, .client_id = evil};
  const std::uint64_t serial = script.request(t, call, at(0, 1), [&](Observer& o) {
    o.on_records({.via = Via::produce, .topic = {.name = evil}, .partition = 0, .records = bytes(set)});
    o.on_client_software({.name = evil, .version = evil});
    o.on_principal({.mechanism = evil, .user = evil});
    o.on_group({.group = evil, .member = evil});
    o.on_broker({.id = 1, .host = evil, .port = 9092});
  });
  script.response(t, call, serial, at(0, 1), at(ms, 2),
                  [&](Observer& o) { o.on_error({.code = 3, .node = no_node, .topic = {.name = evil}, .partition = 0, .group = evil}); });
  observer.on_other(t.info, Side::client, evil, at(0, 1));
  script.close(t);
  RunStats s = two_files();
  s.inputs[0].name = evil;
  s.inputs[0].error = evil;
  const std::string text = text_of(finish(observer), s);
  for (const char c : text) EXPECT_TRUE(c == '\n' || static_cast<unsigned char>(c) >= 0x20) << static_cast<int>(c);
  EXPECT_EQ(text.find('\x7f'), std::string::npos);
  EXPECT_EQ(text.find("\xe2\x80\xae"), std::string::npos) << "right-to-left override";
}

TEST(TextParts, FilesAreListedByName) {
  const auto shown_as = [](std::vector<std::string> names) {
    std::vector<capture::FileInfo> files(names.size());
    for (std::size_t i = 0; i < names.size(); ++i) files[i].name = names[i];
    return files_shown(files);
  };
  EXPECT_EQ(shown_as({"a.pcap"}), "a.pcap");
  EXPECT_EQ(shown_as({"-"}), "standard input");
  EXPECT_EQ(shown_as({"x-1.pcap", "x-2.pcap", "x-10.pcap"}), "x-1.pcap, x-2.pcap, x-10.pcap");
  EXPECT_EQ(shown_as({"a", "-", "c", "d", "e"}), "a, standard input, c and 2 more");
}

TEST(ReportText, TlsThatStayedClosedIsSaid) {
  ReportObserver observer({});
  Script script(observer);
  TlsInfo opened, closed;
  opened.version = closed.version = 0x0304;
  opened.suite = closed.suite = 0x1301;
  opened.client.opened = 2048;
  closed.client.why = closed.server.why = TlsSealed::noSecret;
  for (const TlsInfo* i : {&opened, &closed}) {
    auto t = script.talk(i == &opened ? 1 : 2);
    t.info.tls = i;
    observer.on_other(t.info, Side::client, "TLS", at(0, 1));
    script.close(t);
  }
  RunStats summary = two_files();
  summary.connections.encrypted[TlsSealed::noSecret] = 1;
  const std::string text = text_of(finish(observer), summary);
  EXPECT_NE(text.find("Not read as Kafka: 1 TLS (encrypted)\n"), std::string::npos) << text;
  EXPECT_NE(text.find("the encrypted content of 1 TLS connection: no matching TLS secret"), std::string::npos) << text;
  EXPECT_NE(text.find("10.1.0.1:9092      2          1         2.00 KiB              –  TLS 1.3  TLS_AES_128_GCM_SHA256"), std::string::npos) << text;
}

}  // namespace
}  // namespace kparse::analysis::report
