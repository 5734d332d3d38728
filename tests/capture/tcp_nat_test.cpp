// SPDX-License-Identifier: MIT
// One connection under several addresses, and connections that only look like one.
#include <gtest/gtest.h>

#include "tcp_talk.h"

namespace kparse::capture {
namespace {

/// Sends each packet from host 1, then once more from host 2, as SNAT leaves it.
class Masquerade : public Talk {
 public:
  Masquerade() { behind_nat = true; }

  Masquerade& twice(int side, std::int64_t seq, std::int64_t ack, const std::string& s = "", std::uint8_t flags = A) {
    for (const std::uint8_t host : {1, 2}) {
      client_host = host;
      port = host == 1 ? inner_port : 50000;
      if (host == 2) again();
      side == 0 ? client(seq, ack, s, flags) : server(seq, ack, s, flags);
    }
    return *this;
  }
  Masquerade& connect() { return twice(0, -1, -1, "", S).twice(1, -1, 0, "", S | A).twice(0, 0, 0); }

  std::uint16_t inner_port = 40000;
};

TEST(TcpNat, CopiesCountOnce) {
  Masquerade t;
  t.connect().twice(0, 0, 0, "abc").twice(1, 0, 3, "xyz").end();
  ASSERT_EQ(t.recorder.all.size(), 1u);
  EXPECT_EQ(t.from_client(), "abc");
  EXPECT_EQ(t.from_server(), "xyz");
  EXPECT_EQ(t.table.stats().duplicate_packets, 5u);
}

TEST(TcpNat, TheRouterMayClampTheSegmentSize) {
  Masquerade t;
  t.options = "\x02\x04\x05\xb4";
  t.client(-1, -1, "", Talk::S);
  t.options = "\x02\x04\x05\x50";
  t.client_host = 2;
  t.again().client(-1, -1, "", Talk::S).end();
  EXPECT_EQ(t.recorder.all.size(), 1u);
}

TEST(TcpNat, ATranslatedPortIsUsedAgain) {
  Masquerade t;
  for (int n = 0; n < 20; ++n) {
    t.connect().twice(0, 0, 0, "abc", Talk::F | Talk::A).twice(1, 0, 4, "", Talk::F | Talk::A);
    t.inner_port += n % 2;
    t.client_isn += 0x0a000000;
    t.server_isn += 0x07000000;
  }
  t.end();
  ASSERT_EQ(t.recorder.all.size(), 20u);
  for (const auto& [n, c] : t.recorder.all) EXPECT_EQ(c.stream[0], "abc|") << n;
}

TEST(TcpNat, CopiesThatLagAreNoRetransmissions) {
  Masquerade t;
  t.connect();
  for (const std::uint8_t host : {1, 2}) {
    t.client_host = host;
    t.port = host == 1 ? 40000 : 50000;
    for (int i = 0; i < 50; ++i) t.client(i, 0, "x");
  }
  EXPECT_EQ(std::ranges::count_if(t.recorder.segments, &SegmentSeen::again), 0);
  EXPECT_EQ(t.table.stats().duplicate_packets, 3u + 50u);
  t.twice(0, 49, 0, "x");
  EXPECT_EQ(std::ranges::count_if(t.recorder.segments, &SegmentSeen::again), 1);
}

TEST(TcpNat, OneCopyFillsInForAnother) {
  Masquerade t;
  t.connect().client(0, 0, "abc");
  t.twice(0, 3, 0, "def").end();
  EXPECT_EQ(t.from_client(), "abcdef");
}

TEST(TcpNat, FoundAgainAfterManyMegabytes) {
  Talk t;
  t.handshake();
  const std::string block(1 << 16, 'x');
  for (int i = 0; i < 200; ++i) t.client(std::int64_t{i} << 16, 0, block);
  t.client_host = 2;
  t.again().client(199 << 16, 0, block).end();
  EXPECT_EQ(t.recorder.all.size(), 1u);
}

TEST(TcpNat, GeneratedClientsWithEqualNumbersStayApart) {
  Talk t;
  for (const std::uint8_t host : {1, 2, 3}) {
    t.client_host = host;
    t.id = 1;
    t.handshake().client(0, 0, "abc").server(0, 3, "xyz");
  }
  EXPECT_EQ(t.end().recorder.all.size(), 3u);

  Talk open;
  for (const std::uint8_t host : {1, 2, 3}) {
    open.client_host = host;
    open.client(0, 0, "abc").server(0, 3, "xyz");
  }
  EXPECT_EQ(open.end().recorder.all.size(), 3u);
}

}  // namespace
}  // namespace kparse::capture
