// SPDX-License-Identifier: MIT
// Kafka behind a proxy's greeting. The bytes follow RFC 1928, RFC 1929 and RFC 9110, 9.3.6.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "support.h"

namespace kparse::test {
namespace {

using namespace std::string_literals;

/// The client and the proxy take turns.
using Turns = std::vector<std::string>;

const std::string socks_granted = "\5\0\0\1\0\0\0\0\0\0"s, socks_ipv4 = "\5\1\0\1\x0a\0\0\2\x23\x84"s;
const std::string socks_login = "\1\5alice\7hunter2";
const std::string http_connect = "CONNECT broker:9092 HTTP/1.1\r\nProxy-Authorization: Basic YTpi\r\n\r\n";

std::vector<Turns> granted_greetings() {
  return {{"\5\1\0"s, "\5\0"s, socks_ipv4, socks_granted},
          {"\5\2\0\2"s, "\5\2", socks_login, "\1\0"s, "\5\1\0\3\6broker\x23\x84"s, socks_granted},
          {"\5\2\1\0"s, "\5\0"s, "\5\1\0\4"s + std::string(18, '\1'), "\5\0\0\4"s + std::string(18, '\0')},
          {http_connect, "HTTP/1.1 200 Connection established\r\nVia: proxy\r\n\r\n"},
          {"CONNECT [::1]:9092 HTTP/1.0\r\n\r\n", "HTTP/1.0 200\r\n\r\n"}};
}

std::string sent_by(int direction, const Turns& turns) {
  std::string all;
  for (auto i = static_cast<std::size_t>(direction); i < turns.size(); i += 2) all += turns[i];
  return all;
}

void greet(Talk& talk, const Turns& turns, std::size_t segment = 1000) {
  for (std::size_t i = 0; i < turns.size(); ++i)
    for (std::size_t at = 0; at < turns[i].size(); at += segment)
      talk.send(static_cast<int>(i % 2), turns[i].substr(at, segment));
}

std::string first_request(const Turns& turns) {
  return "request 3 v1 #1 @" + std::to_string(sent_by(0, turns).size()) + "\n";
}

std::string first_exchange(const Turns& turns) {
  return "client is 0\n" + first_request(turns) + "response 3 v1 #1 @" + std::to_string(sent_by(1, turns).size()) +
         "\n";
}

TEST(Greetings, AreSkippedInSegmentsOfAnySize) {
  for (const Turns& turns : granted_greetings()) {
    for (const bool syn : {true, false}) {
      for (const std::size_t segment : {1u, 3u, 1000u}) {
        Talk talk(syn);
        greet(talk, turns, segment);
        talk.c(metadata(1)).s(metadata_answer(1));
        EXPECT_EQ(talk.finish(), first_exchange(turns)) << syn << segment;
        EXPECT_EQ(talk.heard.odd, "");
      }
    }
  }
}

TEST(Greetings, MayShareAPacketWithTheFirstMessage) {
  for (const Turns& turns : granted_greetings()) {
    Talk talk;
    talk.c(sent_by(0, turns) + metadata(1)).s(sent_by(1, turns) + metadata_answer(1));
    EXPECT_EQ(talk.finish(), first_exchange(turns));
  }
}

TEST(Greetings, NeedNoReplyInACaptureOfOneDirection) {
  for (const Turns& turns : granted_greetings()) {
    Talk talk;
    talk.c(sent_by(0, turns)).c(metadata(1));
    EXPECT_EQ(talk.finish(), "client is 0\n" + first_request(turns) + "unanswered 0\n");
  }
}

TEST(Greetings, ALostPacketLosesNoMessage) {
  for (const Turns& turns : granted_greetings()) {
    // Without the CONNECT request, the reply is that of any web server.
    for (std::size_t lost = turns[0][0] == 'C' ? 1 : 0; lost < turns.size(); ++lost) {
      Talk talk;
      for (std::size_t i = 0; i < turns.size(); ++i) {
        const int direction = static_cast<int>(i % 2);
        i == lost ? talk.lose(direction, turns[i].size()) : talk.send(direction, turns[i]);
      }
      const std::string heard = talk.c(metadata(1)).s(metadata_answer(1)).finish();
      EXPECT_NE(heard.find(first_request(turns)), std::string::npos) << heard;
      EXPECT_NE(heard.find("response 3 v1 #1"), std::string::npos) << heard;
    }
  }
}

TEST(Greetings, ARefusedOneIsAnotherProtocol) {
  const std::vector<Turns> refused = {{"\5\1\0"s, "\5\xff"},
                                      {"\5\1\2", "\5\2", socks_login, "\1\1"},
                                      {"\5\1\0"s, "\5\0"s, socks_ipv4, "\5\5\0\1\0\0\0\0\0\0"s},
                                      {http_connect, "HTTP/1.1 407 Proxy Authentication Required\r\n\r\n"},
                                      {http_connect},
                                      {http_connect + metadata(1)}};
  for (const Turns& turns : refused) {
    Talk talk;
    talk.connection.set_kafka_port(0);
    greet(talk, turns);
    const std::string name = turns[0][0] == 'C' ? "HTTP" : "SOCKS5";
    EXPECT_EQ(talk.end(1).finish(), "client is 0\nother client " + name + "\n");
  }
}

TEST(Greetings, AnotherProtocolInTheTunnelIsNamed) {
  for (const Turns& turns : granted_greetings()) {
    Talk talk;
    greet(talk, turns);
    EXPECT_EQ(talk.c("SSH-2.0-OpenSSH_9.2\r\n").finish(), "client is 0\nother client SSH\n");
  }
}

}  // namespace
}  // namespace kparse::test
