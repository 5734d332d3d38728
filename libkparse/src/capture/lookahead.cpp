// SPDX-License-Identifier: MIT
#include "capture/lookahead.h"

#include <algorithm>
#include <bit>

#include "capture/net/decoder.h"
#include "capture/net/fingerprint.h"
#include "kparse/prefetch.h"

namespace kparse::capture {
namespace {

struct Glance {
  std::uint64_t hash = 0;  ///< of addresses and ports; 0: they aren't in their usual place
  bool data = false;
};

Glance glance_at(const Packet& p) noexcept {
  const std::size_t ip_at = usual_ip_offset(p.link_type);
  if (p.data.size() < ip_at + 40) return {};
  const Bytes ip = p.data.subspan(ip_at);
  const auto has_data = [ip](std::size_t tcp_at) { return ip.size() > tcp_at + ip[tcp_at + 12] / 16u * 4; };
  if (ip[0] == 0x45)
    return {mix(mix(0, load_be<std::uint64_t>(&ip[12])), load_be<std::uint32_t>(&ip[20])), has_data(20)};
  if (ip[0] >> 4 != 6 || ip.size() < 60) return {};
  std::uint64_t h = 0;
  for (std::size_t at = 12; at < 44; at += 8) h = mix(h, load_be<std::uint64_t>(&ip[at]));
  return {h, has_data(40)};
}

}  // namespace

[[gnu::always_inline]] inline void Lookahead::choose(std::size_t n) noexcept {
  Coming& c = coming_[n];
  auto& ways = c.bucket->ways;
  Guess* g = &ways[(ways[1].tag == c.tag) | (ways[2].tag == c.tag) * 2 | (ways[3].tag == c.tag) * 3];  // no branch
  if (g->tag != c.tag) [[unlikely]] {
    const auto free = std::ranges::find(ways, 0u, &Guess::tag);
    g = free != ways.end() ? &*free : &ways[evicted_++ % ways.size()];
    *g = {{}, c.tag};
  }
  if (g->conn != nullptr) g->conn->prefetch(g->direction);
  c.guess = g;
  data_[n] = {c.data && (n == 0 || g != coming_[n - 1].guess) ? g->conn : nullptr, g->direction};
}

void Lookahead::look() {
  const std::size_t buckets = std::clamp<std::size_t>(std::bit_ceil(2 * tcp_.live()), 1u << 12, 1u << 16);
  if (buckets > buckets_.size()) buckets_.assign(buckets, {});
  packets_.resize(most);
  coming_.resize(most + depth);
  data_.resize(most + depth);
  next_ = 0;
  count_ = timeline_.preview(packets_);
  if (count_ == 0) return;
  for (std::size_t n = 0; n < count_; ++n) {
    const Glance g = glance_at(packets_[n]);
    coming_[n] = {&buckets_[g.hash & (buckets_.size() - 1)], nullptr, static_cast<std::uint32_t>(g.hash >> 32) | 1,
                  g.data};
  }
  std::fill_n(&coming_[count_], depth, Coming{&nobody_, nullptr, 0, false});
  for (std::size_t n = 0; n < depth - 1; ++n) choose(n);
}

Flow* Lookahead::step() {
  if (next_ == count_) look();
  if (count_ == 0) return nullptr;
  // The farther off a packet, the earlier the step that is taken for it.
  const std::size_t n = next_++;
  prefetch_bytes<1>(coming_[n + depth].bucket);
  choose(n + depth - 1);
  if (const Flow& f = data_[n + 2]; f.conn != nullptr) f.conn->prefetch_print(f.direction);
  handler_.prefetch(std::span(data_).subspan(n + 1).first<StreamHandler::prefetch_steps>());
  return coming_[n].guess;
}

}  // namespace kparse::capture
