// SPDX-License-Identifier: MIT
#include "capture/capture.h"

#include <gtest/gtest.h>

#include "tcp_talk.h"

namespace kparse::capture {
namespace {

using namespace build;

Raw segment(std::uint32_t seq, const Raw& payload, std::uint8_t flags = 0x10) {
  return tcp({.seq = seq, .flags = flags}, payload);
}

TEST(Capture, FromFilesToStreams) {
  Folder f;
  const Raw split = segment(103, bytes("defghijklmno"));
  const std::vector<Record> all = {
      {1000, ethernet(0x0800, ipv4(6, segment(99, {}, 2))), 0},
      {2000, ethernet(0x0806, zeros(28)), 0},
      {3000, ethernet(0x0800, ipv4(6, segment(100, bytes("abc")))), 0},
      {4000, ethernet(0x0800, ipv4(6, Raw(split.begin() + 24, split.end()), {.id = 9, .place = 3})), 0},  // last first
      {5000, ethernet(0x0800, ipv4(6, Raw(split.begin(), split.begin() + 24), {.id = 9, .place = 0x2000})), 0},
      {6000, ethernet(0x0800, zeros(10)), 0},
  };
  const auto part = [&](std::size_t from, std::size_t to) {
    return pcap({all.begin() + static_cast<std::ptrdiff_t>(from), all.begin() + static_cast<std::ptrdiff_t>(to)});
  };
  for (std::size_t at = 1; at < all.size(); ++at) {
    Recorder r;
    Capture c({f.write("b", part(at, all.size())), f.write("a", part(0, at))}, r);
    ASSERT_EQ(c.filter(""), "");
    c.open();
    while (c.step() != nullptr) {
    }
    c.finish();
    EXPECT_EQ(r.all[0].stream[0], "abcdefghijklmno");
    EXPECT_EQ(r.all[0].syn, 0);
    EXPECT_EQ(c.stats().packets, 6u);
    EXPECT_EQ(c.stats().tcp, 3u);
    EXPECT_EQ(c.stats().other, 1u);
    EXPECT_EQ(c.stats().fragments, 1u);
    EXPECT_EQ(c.stats().undecodable, 1u);
    EXPECT_EQ(c.fragments().incomplete(), 0u);
  }
}

TEST(Capture, LooksAheadAmongManyConnections) {
  struct Foreseeing : Recorder {
    mutable std::map<std::uint64_t, std::string> steps;  // since the connection's last data
    int foreseen = 0;
    void prefetch(std::span<const Flow, prefetch_steps> soon) const noexcept override {
      for (int n = 0; n < prefetch_steps; ++n)
        if (soon[n].conn) steps[soon[n].conn->number()] += std::to_string(prefetch_steps - 1 - n);
    }
    void on_data(Conn& c, int d, std::uint64_t offset, Bytes b, const Stamp& carried, const Stamp& now) override {
      foreseen += std::exchange(steps[c.number()], "") == "0123";
      Recorder::on_data(c, d, offset, b, carried, now);
    }
  };
  constexpr std::uint32_t connections = 300, rounds = 10;
  const Pcapng ng;
  Raw files[] = {pcap_header(), ng.section() + ng.interface(1)};
  for (std::uint32_t n = 0; n < 2 * rounds * connections; ++n) {  // twice: the ports are used again
    const std::uint32_t round = n / connections % rounds;
    const std::uint32_t isn = (1 + n % connections) * 1'000'003 + (n < rounds * connections ? 0 : 1u << 30);
    const auto port = static_cast<std::uint16_t>(20000 + n % connections);
    const Raw t =
        round == 0 ? tcp({.from = port, .seq = isn, .flags = 2}) : tcp({.from = port, .seq = isn + round}, u8(port));
    const Raw packet = port % 2 ? ethernet(0x0800, ipv4(6, t)) : ethernet(0x86dd, ipv6(6, t));
    files[0] = std::move(files[0]) + pcap_record({n * 1000, packet, 0});
    files[1] = std::move(files[1]) + ng.enhanced(0, n, packet);
  }
  for (const Raw& file : files) {
    Folder f;
    Foreseeing r;
    Capture c({f.write("many", file)}, r);
    c.open();
    while (c.step() != nullptr) {
    }
    c.finish();
    ASSERT_EQ(r.all.size(), 2 * connections);
    for (const auto& [number, talk] : r.all)
      EXPECT_EQ(talk.stream[0], std::string(rounds - 1, static_cast<char>(20000 + number % connections)));
    EXPECT_GT(r.foreseen, int{rounds * connections});  // more than half
  }
}

}  // namespace
}  // namespace kparse::capture
