// SPDX-License-Identifier: MIT
// Clock offsets from common packets. The expected values follow from the delays that each test sets up.
#include "capture/file/clock_links.h"

#include <gtest/gtest.h>

namespace kparse::capture {
namespace {

constexpr std::int64_t ms = 1'000'000, second = 1000 * ms;

ClockLink link_of(std::int64_t offset_ns, std::int64_t delay_ns, int packets_up = 5, int packets_down = 5) {
  ClockLink link;
  for (int i = 0; i < packets_up; ++i) link.add(1, true, offset_ns + delay_ns, true, true);
  for (int i = 0; i < packets_down; ++i) link.add(1, false, offset_ns - delay_ns, true, true);
  return link;
}

TEST(ClockLink, TheDelayCancelsOutHoweverUnevenTheTraffic) {
  EXPECT_EQ(link_of(2 * second, 40 * ms, 1000, 3).offset_ns(), 2 * second);
}

TEST(ClockLink, AnOffsetWithinTheDelayIsNone) { EXPECT_EQ(link_of(3 * ms, 5 * ms).offset_ns(), 0); }

TEST(ClockLink, GeneratedCapturesMustAgreeInContent) {
  ClockLink link;
  for (int i = 0; i < 4; ++i) link.add(1, true, 0, true, false);
  EXPECT_TRUE(link.convincing());
  link.add_contradiction();
  EXPECT_TRUE(link.contradicted());
}

TEST(SolveClocks, ARotatedCaptureHasOneClock) {
  const ClockFile client{0, "client.pcap"}, first{1, "broker0.pcap"}, middle{2, "broker1.pcap"},
      last{3, "broker2.pcap"};
  const FileSpan files[] = {{&client, 612 * second, 613 * second},
                            {&first, 0, 10 * second},
                            {&middle, 10 * second, 20 * second},
                            {&last, 20 * second, 30 * second}};
  // The broker's own files share a packet too: its copy behind NAT was captured 3 ms later.
  const ClockLinks links = {{{{0, 0}, {2, 0}}, link_of(-600 * second, ms)},
                            {{{1, 0}, {2, 0}}, link_of(3 * ms, 0, 1, 0)}};
  std::vector<std::int64_t> offsets;
  for (const ClockOffset& clock : solve_clocks(files, links)) offsets.push_back(clock.offset_ns);
  EXPECT_EQ(offsets, (std::vector<std::int64_t>{0, -600 * second, -600 * second, -600 * second}));
}

}  // namespace
}  // namespace kparse::capture
