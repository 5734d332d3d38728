// SPDX-License-Identifier: MIT
#include "capture/lookahead.h"

#include <algorithm>
#include <bit>

#include "capture/decoder.h"
#include "capture/fingerprint.h"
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

void Lookahead::look() {
  const std::size_t places = std::min<std::size_t>(std::bit_ceil(8 * tcp_.live()), 1u << 18);
  if (places > guesses_.size()) guesses_.assign(places, {});
  packets_.resize(most);
  next_ = 0;
  count_ = timeline_.preview(packets_);
  for (std::size_t n = 0; n < count_; ++n) {
    const Glance g = glance_at(packets_[n]);
    coming_[n] = {&guesses_[g.hash & (guesses_.size() - 1)], g.data};
  }
  std::fill_n(coming_.begin() + static_cast<std::ptrdiff_t>(count_), depth + 1, Coming{&nobody_, false});
}

Flow* Lookahead::step() {
  if (next_ == count_) look();
  if (count_ == 0) return nullptr;
  // [0] is next. The farther off a packet, the earlier the step that is taken for it.
  const Coming* const ahead = &coming_[next_++];
#pragma GCC unroll 8
  for (std::size_t n = 1; n < depth; ++n) {
    const Flow& f = *ahead[n].guess;
    if (f.conn == nullptr || &f == ahead[n - 1].guess) continue;
    if (n == depth - 1) {
      f.conn->prefetch(f.direction);
    } else if (ahead[n].data) {
      handler_.prefetch(*f.conn, f.direction, static_cast<int>(depth - 2 - n));
    }
  }
  prefetch_object(ahead[depth].guess);
  return ahead[0].guess;
}

}  // namespace kparse::capture
