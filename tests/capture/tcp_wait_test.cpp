// SPDX-License-Identifier: MIT
// Every wait ends by capture time, and a RST ends a connection only if the endpoints take it.
#include <gtest/gtest.h>

#include "tcp_talk.h"

namespace kparse::capture {
namespace {

/// Lets time pass, with one packet of an unrelated connection.
void wait_for(Talk& t, std::int64_t ns) {
  const std::uint16_t port = std::exchange(t.port, 7);
  t.time_ns += ns;
  t.send(0, 0x70000000, 0x30000000, "", Talk::A);
  t.port = port;
}

TEST(TcpWait, MidStreamDataComesOutOnAnIdleConnection) {
  Talk t;
  t.client(500, 70, "abc").server(70, 503, "xyz");
  wait_for(t, Waits::longest_ns / 2);
  EXPECT_EQ(t.recorder.log, "");
  wait_for(t, Waits::longest_ns / 2);
  EXPECT_EQ(t.recorder.log, "0:abc@1/1 1:xyz@2/2 ");
}

TEST(TcpWait, ABusyCaptureEndsTheWaitSooner) {
  Talk t;
  t.client(500, 70, "abc");
  for (std::uint64_t i = 0; i < Waits::usual_packets; ++i) wait_for(t, 0);
  EXPECT_EQ(t.from_client(), "");
  wait_for(t, Waits::usual_ns);
  EXPECT_EQ(t.from_client(), "abc");
}

TEST(TcpWait, AClockThatJumpsBackEndsItToo) {
  Talk t;
  t.time_ns = 100 * Waits::longest_ns;
  t.client(500, 70, "abc");
  wait_for(t, -50 * Waits::longest_ns);
  EXPECT_EQ(t.from_client(), "abc");
}

TEST(TcpWait, AnAcknowledgedHoleIsLostOnAnIdleConnection) {
  Talk t;
  t.handshake().client(3, 0, "def").server(0, 6, "x");
  wait_for(t, Waits::longest_ns);
  EXPECT_EQ(t.recorder.log, "0:lost3@4 0:def@4/4 1:x@5/5 ");
}

TEST(TcpWait, AHoleAmongTheFirstSegmentsDoesNotMoveTheirTimes) {
  Talk t;
  t.client(0, 0, "abc").client(6, 0, "ghi").server(0, 9).pass(64, 9, 0).server(0, 9);
  wait_for(t, Waits::longest_ns);
  EXPECT_EQ(t.recorder.log, "0:abc@1/1 0:lost3@2 0:ghi@2/2 ");
}

TEST(TcpWait, ASlowRetransmissionIsStillTaken) {
  Talk t;
  t.handshake().client(3, 0, "def").server(0, 0);
  wait_for(t, 120'000'000'000);  // the longest retransmission timeout of Linux
  t.client(0, 0, "abc");
  EXPECT_EQ(t.recorder.log, "0:abc@7/7 0:def@4/7 ");
}

TEST(TcpWait, BytesBehindALongHoleDateFromItsAcknowledgement) {
  Talk t;
  t.handshake().client(3, 0, "def").server(0, 0);
  wait_for(t, Waits::longest_ns);
  t.server(0, 6).end();
  EXPECT_EQ(t.recorder.log, "0:lost3@4 0:def@4/7 ");
}

TEST(TcpWait, AHoleIsGivenUpWhenTcpWould) {
  Talk t;
  t.handshake().client(3, 0, "def").server(0, 0);
  wait_for(t, Waits::longest_ns);
  wait_for(t, 16 * 60'000'000'000);
  EXPECT_EQ(t.from_client(), "[3]def");
}

TEST(TcpWait, AResetConnectionClosesOnAQuietLink) {
  Talk t;
  t.handshake().client(0, 0, "abc").server(0, 3, "", Talk::R | Talk::A);
  wait_for(t, Waits::longest_ns);
  EXPECT_EQ(t.conversation().closed, "reset");
}

TEST(TcpReset, InTheWindowButNotNextIsIgnored) {  // RFC 5961, 3.2
  Talk t;
  t.handshake().client(0, 0, "abc").server(1000, 0, "", Talk::R).client(3, 0);
  wait_for(t, 3600'000'000'000);
  t.client(3, 0, "def").server(0, 6, "xyz").end();
  EXPECT_EQ(t.from_client(), "abcdef");
  EXPECT_EQ(t.from_server(), "xyz");
  EXPECT_EQ(t.conversation().closed, "end");
  EXPECT_EQ(t.table.stats().ignored_resets, 1u);
}

TEST(TcpReset, OneThatNeverArrivedIsIgnored) {
  TcpOptions o;
  o.linger_packets = 5;
  Talk t(o);
  t.handshake().client(0, 0, "abc").server(0, 3, "", Talk::R | Talk::A).server(0, 3, "x").pass(20, 3, 1);
  t.client(3, 1, "def").end();
  EXPECT_EQ(t.from_client(), "abcdef");
  EXPECT_EQ(t.conversation().closed, "end");
  EXPECT_EQ(std::ranges::count_if(t.recorder.segments, &SegmentSeen::reset_ignored), 1);
}

TEST(TcpReset, DataLongAfterOneIsNotDropped) {
  Talk t;
  t.handshake().client(0, 0, "abc").server(0, 3, "", Talk::R | Talk::A);
  wait_for(t, Waits::longest_ns);
  t.client(3, 0, "def").server(0, 6, "xyz").end();
  EXPECT_EQ(t.from_client(2), "def");
  EXPECT_EQ(t.from_server(2), "xyz");
}

TEST(TcpReset, TheOtherSidesDataInFlightOpensNothing) {
  TcpOptions o;
  o.linger_packets = 2;
  Talk t(o);
  t.handshake().client(0, 0, "abc").client(3, 0, "", Talk::R | Talk::A);
  for (int i = 0; i < 3; ++i) wait_for(t, 0);
  t.server(0, 3, "xyz").end();
  EXPECT_EQ(t.recorder.all.size(), 2u);  // with the unrelated one
  EXPECT_EQ(t.table.stats().ignored_resets, 0u);
}

TEST(TcpReset, DataThatWasCapturedLateDoesNotUndoIt) {
  Talk t;
  t.handshake().server(3, 0, "", Talk::R | Talk::A).server(0, 0, "xyz").end();
  EXPECT_EQ(t.from_server(), "xyz");
  EXPECT_EQ(t.conversation().closed, "reset");
}

}  // namespace
}  // namespace kparse::capture
