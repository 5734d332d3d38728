// SPDX-License-Identifier: MIT
// TLS connections that began before the capture.
#include <gtest/gtest.h>

#include <string>

#include "support.h"
#include "tls/secret_search.h"

namespace kparse::test {
namespace {

/// A session whose client and server have each sent so many records.
Peer old_session(std::uint16_t suite, int records) {
  Peer peer({.suite = suite, .tls13 = suite < 0x1400});
  for (const int side : {0, 1}) {
    peer.traffic_keys(side);
    for (int n = 0; n < records; ++n) (void)peer.data(side, "earlier");
  }
  return peer;
}

std::string other_sessions(int count, std::uint16_t suite = 0x1301) {
  std::string lines;
  for (int n = 0; n < count; ++n) lines += Peer({.suite = suite, .seed = "other " + std::to_string(n)}).key_log();
  return lines;
}

class TlsMidStreamSuite : public testing::TestWithParam<std::uint16_t> {};
INSTANTIATE_TEST_SUITE_P(Tls13, TlsMidStreamSuite, testing::Values(0x1301, 0x1302, 0x1303));

TEST_P(TlsMidStreamSuite, both_directions_begin_inside_a_record) {
  Peer peer = old_session(GetParam(), 500);
  KeyLog log = log_of(other_sessions(5) + peer.key_log() + other_sessions(5, 0x1302));
  Talk talk(log);
  // The client is direction 1 here, which only the key log can show.
  talk.send(0, peer.data(1, std::string(3000, 'r')).substr(1000));
  talk.send(1, peer.data(0, std::string(3000, 'q')).substr(2990));
  talk.send(1, peer.data(0, "ping"));
  EXPECT_EQ(talk.inner[1], "ping");
  talk.send(0, cat({peer.data(1, "po"), peer.data(1, "ng")}));
  talk.finish();
  EXPECT_EQ(talk.inner[0], "pong");
  EXPECT_EQ(talk.client, 1);
  EXPECT_EQ(talk.info().suite, GetParam());
  EXPECT_EQ(talk.info().why(), TlsSealed::no);
  EXPECT_EQ(talk.gaps, "");
}

TEST_P(TlsMidStreamSuite, the_capture_begins_in_the_encrypted_part_of_the_handshake) {
  Peer peer({.suite = GetParam()});
  KeyLog log = log_of(peer.key_log());
  Talk talk(log);
  peer.handshake_keys(0);
  peer.handshake_keys(1);
  talk.send(1, peer.finished(1));
  talk.send(0, Peer::change_cipher_spec() + peer.finished(0));
  peer.traffic_keys(0);
  peer.traffic_keys(1);
  talk.send(0, peer.data(0, "ping"));
  talk.send(1, peer.data(1, "pong"));
  talk.finish();
  EXPECT_EQ(talk.inner[0], "ping");
  EXPECT_EQ(talk.inner[1], "pong");
  EXPECT_EQ(talk.info().why(), TlsSealed::no);
}

TEST_P(TlsMidStreamSuite, a_changed_record_is_not_delivered) {
  Peer peer = old_session(GetParam(), 3);
  KeyLog log = log_of(peer.key_log());
  Talk talk(log);
  for (const char* const text : {"first", "later"}) {
    std::string changed = peer.data(0, text);
    changed[6] ^= 1;
    talk.send(0, changed);
    talk.send(0, peer.data(0, "good "));
    talk.stop_waiting();
  }
  talk.finish();
  EXPECT_EQ(talk.inner[0], "good good ");
}

TEST(TlsMidStream, each_direction_has_its_own_key_updates) {
  Peer peer = old_session(0x1302, 0);
  KeyLog log = log_of(other_sessions(20) + peer.key_log());
  for (int n = 0; n < 40; ++n) peer.update_keys(0);
  for (int n = 0; n < 3; ++n) peer.update_keys(1);
  Talk talk(log);
  talk.send(0, peer.data(0, "ping "));
  talk.send(1, peer.data(1, "pong"));
  talk.send(0, peer.seal(0, 22, Peer::message(24, std::string(1, '\0'))));
  peer.update_keys(0);
  talk.send(0, peer.data(0, "again"));
  EXPECT_EQ(talk.inner[0], "ping again");
  EXPECT_EQ(talk.inner[1], "pong");
  EXPECT_EQ(talk.info().client.key_updates, 41U);
}

TEST(TlsMidStream, large_records_wait_for_a_small_one_and_keep_their_packets) {
  Peer peer = old_session(0x1301, 1);
  KeyLog log = log_of(peer.key_log());
  Talk talk(log);
  talk.send(0, peer.data(0, std::string(9000, 'q')));
  EXPECT_TRUE(talk.waits());
  EXPECT_EQ(talk.inner[0], "");
  talk.send(1, peer.data(1, "ok"));
  EXPECT_FALSE(talk.waits());
  EXPECT_EQ(talk.carried, "1:9000; 2:2; ");
}

TEST(TlsMidStream, aes_gcm_resumes_after_any_number_of_lost_records) {
  Peer peer({});
  KeyLog log = log_of(peer.key_log());
  Talk talk(log);
  say_hello(peer, talk);
  talk.send(0, peer.data(0, "before "));
  std::size_t lost = 0;
  for (int n = 0; n < 70'000; ++n) lost += peer.data(0, "x").size();
  talk.lose(0, lost);
  talk.send(0, peer.data(0, "after"));
  EXPECT_EQ(talk.inner[0], "before after");
  EXPECT_EQ(talk.gaps, "0 @7 70000 likely wire " + std::to_string(lost) + "; ");
}

TlsSealed reason_for(std::uint16_t suite, const std::string& lines) {
  Peer peer = old_session(suite, 1);
  KeyLog log = log_of(lines);
  Talk talk(log);
  for (int n = 0; n < 20; ++n) talk.send(n % 2, peer.data(n % 2, "some bytes"));
  EXPECT_EQ(talk.sealed, 1);
  EXPECT_EQ(talk.records.size(), 20U);
  return talk.info().why();
}

TEST(TlsMidStream, the_reason_for_staying_encrypted) {
  EXPECT_EQ(reason_for(0x1301, ""), TlsSealed::noSecret);
  EXPECT_EQ(reason_for(0x1301, other_sessions(3, 0x1302)), TlsSealed::noSecret);
  EXPECT_EQ(reason_for(0xc02f, old_session(0xc02f, 0).key_log()), TlsSealed::noHandshake);
}

TEST(TlsMidStream, a_key_log_that_fits_nothing_reaches_the_work_limit) {
  const KeyLog log = log_of(other_sessions(50, 0x1302));
  const std::string record = old_session(0x1301, 0).data(0, "x");
  constexpr std::int64_t allowance = 2'000;
  tls::SecretSearch search(allowance);
  TlsScratch scratch;
  // Each search tries at least the 100 logged secrets.
  int complete = 0;
  for (int n = 0; n < 1'000; ++n) {
    const auto result = search.find(log, bytes(record), true, tls::SecretSearch::Depth::young, scratch.data());
    EXPECT_FALSE(result.found);
    complete += result.cut_short ? 0 : 1;
  }
  EXPECT_GT(complete, 0);
  EXPECT_LE(complete, allowance / 100);
}

TEST(TlsMidStream, records_are_reported_without_keys_however_packets_cut_them) {
  for (const std::size_t packet : {1U, 7U, 1'448U, 100'000U}) {
    Peer peer = old_session(0x1301, 0);
    KeyLog log;
    Talk talk(log);
    const std::string stream = cat({peer.data(0, std::string(900, 'a')).substr(400), peer.data(0, "b"),
                                    peer.data(0, std::string(16'384, 'c')), peer.data(0, "ddd")});
    for (std::size_t at = 0; at < stream.size(); at += packet) talk.send(0, stream.substr(at, packet));
    std::string sizes;
    for (const TlsRecordSeen& record : talk.records) sizes += std::to_string(record.size) + ' ';
    EXPECT_EQ(sizes, "18 16401 20 ") << packet;
  }
}

}  // namespace
}  // namespace kparse::test
