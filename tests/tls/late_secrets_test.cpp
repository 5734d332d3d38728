// SPDX-License-Identifier: MIT
// Secrets that reach the key log while the connection is running, at the times when RFC 8446, 7.1 makes them known.
#include <gtest/gtest.h>

#include <sstream>

#include "support.h"

namespace kparse {
namespace {

using test::Peer;
using test::Talk;

std::string lines_with(const Peer& peer, std::string_view label) {
  std::istringstream all(peer.key_log());
  std::string found;
  for (std::string line; std::getline(all, line);)
    if (line.find(label) != std::string::npos) found += line + '\n';
  return found;
}

void expect_decrypted(Peer& peer, Talk& talk) {
  talk.send(0, peer.data(0, "ping"));
  talk.send(1, peer.data(1, "pong"));
  talk.finish();
  EXPECT_EQ(talk.inner[0], "ping");
  EXPECT_EQ(talk.inner[1], "pong");
  EXPECT_EQ(talk.gaps, "");
  EXPECT_EQ(talk.info().client.failed_records + talk.info().server.failed_records, 0U);
}

TEST(LateSecrets, EachOneJustBeforeItsFirstRecord) {
  Peer peer({});
  KeyLog log;
  Talk talk(log);
  talk.late_log = &log;
  int flight = 0;
  peer.handshake([&](int side, const std::string& bytes) {
    if (flight++ > 0) talk.late_secrets = lines_with(peer, side == 0 ? "CLIENT_HANDSHAKE" : "SERVER_HANDSHAKE");
    talk.send(side, bytes);
  });
  talk.late_secrets = lines_with(peer, "TRAFFIC_SECRET_0");
  expect_decrypted(peer, talk);
}

TEST(LateSecrets, AllAfterTheServersHandshake) {
  Peer peer({.alpn = "kafka"});
  KeyLog log;
  Talk talk(log);
  talk.late_log = &log;
  peer.handshake([&](int side, const std::string& bytes) {
    talk.send(side, bytes);
    if (side == 1) talk.late_secrets = peer.key_log();
  });
  expect_decrypted(peer, talk);
  EXPECT_EQ(talk.info().alpn, "kafka");  // from the encrypted handshake
}

// The first 32 bytes of a SHA-384 secret look like a complete SHA-256 secret.
TEST(LateSecrets, AHalfWrittenSecretIsReplaced) {
  Peer peer({.suite = 0x1302});
  std::string half = lines_with(peer, "SERVER_TRAFFIC_SECRET_0");
  half.resize(half.size() - 33);
  KeyLog log = test::log_of(lines_with(peer, "CLIENT_") + lines_with(peer, "SERVER_HANDSHAKE") + half);
  Talk talk(log);
  say_hello(peer, talk);
  talk.late_log = &log;
  talk.late_secrets = peer.key_log();
  expect_decrypted(peer, talk);
  EXPECT_EQ(log.counts().other, 0U);
}

// RFC 7627, 4: the extended master secret covers handshake messages that were sent before the line was logged.
TEST(LateSecrets, APremasterSecretAfterTheHellos) {
  const std::string premaster(48, 'p');
  Peer peer({.suite = 0xc02f, .tls13 = false, .extended_master_secret = true});
  const std::string messages = peer.client_hello().substr(5) + peer.server_hello().substr(5) +
                               Peer::message(11, std::string(300, 'c')) + Peer::message(14, "") +
                               Peer::message(16, peer.client_key_exchange);
  peer.master = test::prf_sha256(premaster, "extended master secret", test::unhex(test::sha256_hex(messages)), 48);
  KeyLog log;
  Talk talk(log);
  talk.late_log = &log;
  talk.late_secrets = "PMS_CLIENT_RANDOM " + test::hex(peer.client_random()) + " " + test::hex(premaster);
  say_hello(peer, talk);
  expect_decrypted(peer, talk);
}

TEST(LateSecrets, OnlyAFewRecordsWait) {
  Peer peer({});
  KeyLog log;
  Talk talk(log);
  talk.send(0, peer.client_hello());
  talk.send(1, peer.server_hello());
  peer.handshake_keys(1);
  std::size_t sent = 0;
  for (int i = 0; i < 5; ++i) {
    const std::string record = peer.seal(1, 22, std::string(10'000, 'c'));
    sent += record.size();
    talk.send(1, record);
  }
  EXPECT_EQ(talk.info().server.why, TlsSealed::noSecret);
  EXPECT_EQ(talk.info().server.sealed, sent);
}

}  // namespace
}  // namespace kparse
