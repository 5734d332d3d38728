// SPDX-License-Identifier: MIT
#include "capture/lookahead.h"

#include <algorithm>
#include <bit>

#include "capture/decoder.h"
#include "capture/fingerprint.h"
#include "kparse/prefetch.h"

namespace kparse::capture {
namespace {

/// Of addresses and ports, where they are in their usual place. 0: they aren't.
std::uint64_t flow_hash(const Packet& p) noexcept {
  const std::size_t ip_at = usual_ip_offset(p.link_type);
  if (p.data.size() < ip_at + 40) return 0;
  const Bytes ip = p.data.subspan(ip_at);
  if (ip[0] == 0x45) return mix(mix(0, load_be<std::uint64_t>(&ip[12])), load_be<std::uint32_t>(&ip[20]));
  if (ip[0] >> 4 != 6 || ip.size() < 44) return 0;
  std::uint64_t h = 0;
  for (std::size_t at = 12; at < 44; at += 8) h = mix(h, load_be<std::uint64_t>(&ip[at]));
  return h;
}

}  // namespace

void Lookahead::look() {
  const std::size_t places = std::min<std::size_t>(std::bit_ceil(8 * tcp_.live()), 1u << 18);
  if (places > guesses_.size()) guesses_.assign(places, {});
  packets_.resize(most);
  next_ = 0;
  count_ = timeline_.preview(packets_);
  for (std::size_t n = 0; n < count_; ++n) coming_[n] = &guesses_[flow_hash(packets_[n]) & (guesses_.size() - 1)];
  std::fill_n(coming_.begin() + static_cast<std::ptrdiff_t>(count_), depth + 1, &nobody_);
}

Flow* Lookahead::step() {
  if (next_ == count_) look();
  if (count_ == 0) return nullptr;
  // [0] is next. The farther off a packet, the earlier the step that is taken for it.
  Flow* const* const ahead = &coming_[next_++];
#pragma GCC unroll 8
  for (std::size_t n = 1; n < depth; ++n) {
    const Flow& f = *ahead[n];
    if (f.conn == nullptr || ahead[n] == ahead[n - 1]) continue;
    if (n == depth - 1) {
      f.conn->prefetch(f.direction);
    } else {
      handler_.prefetch(*f.conn, f.direction, static_cast<int>(depth - 2 - n));
    }
  }
  prefetch_object(ahead[depth]);
  return ahead[0];
}

}  // namespace kparse::capture
