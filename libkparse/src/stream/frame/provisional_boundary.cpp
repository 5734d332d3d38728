// SPDX-License-Identifier: MIT
#include "stream/frame/provisional_boundary.h"

#include <algorithm>

#include "stream/frame/fit.h"
#include "stream/frame/seek.h"

namespace kparse::frame {
namespace {

/// A gap hides fewer requests, also if the client counts over all its connections.
constexpr std::int64_t most_missed_requests = 4096;
/// Four times the default limit of a batch. A longer chain is inside no value.
constexpr std::size_t longest_chain = 4U << 20;
constexpr std::size_t least_request = 4 + 10;

/// Java clients take the ids for SASL from a range of their own.
bool can_follow(std::int32_t earlier, std::int32_t id) noexcept {
  const std::int64_t ahead = std::int64_t{id} - earlier;
  return (ahead >= 0 && ahead <= most_missed_requests) || earlier >= sasl_ids || id >= sasl_ids;
}

RequestHead header_at(Bytes frame) noexcept {
  const auto size = load_be<std::uint32_t>(frame.data());
  return read_request_head(frame.subspan(4, std::min<std::size_t>(size, frame.size() - 4)), size);
}

}  // namespace

ProvisionalBoundary::ProvisionalBoundary(Bytes window, bool begins_packet, const RequestMatcher& earlier)
    : begins_packet_(begins_packet), is_at_packet_start_(begins_packet) {
  const RequestHead header = header_at(window);
  api_ = header.known ? header.api : nullptr;
  version_ = header.version;
  correlation_id_ = header.correlation_id;
  client_id_ = header.client_id;
  const std::string_view known = earlier.client_id();
  const bool has_known_id =
      !known.empty() && (header.client_id_whole ? known == client_id_ : known.starts_with(client_id_));
  continues_ids_ = has_known_id && can_follow(earlier.newest_id(), correlation_id_);
  has_other_client_ = !known.empty() && !has_known_id;
  contradicts_ids_ = has_other_client_ || (has_known_id && correlation_id_ < earlier.newest_id() && !continues_ids_);
  chain_id_ = correlation_id_;
}

bool ProvisionalBoundary::follow_chain(Bytes window) {
  while (window.size() - chain_end_ >= least_request) {
    const Bytes rest = window.subspan(chain_end_);
    const std::size_t size = load_be<std::uint32_t>(rest.data());
    if (chain_end_ > 0) {
      const RequestHead header = header_at(rest);
      if (size > largest_request || header.state == RequestHead::State::bad || !header.known) return false;
      // Before format 2, nothing follows the last value, so its chain leads into the next real request.
      if (header.client_id_whole && header.client_id != client_id_) return false;
      if (header.correlation_id < chain_id_ && !can_follow(chain_id_, header.correlation_id)) return false;
      chain_id_ = header.correlation_id;
    }
    if (size > rest.size() - 4) break;
    chain_end_ += 4 + size;
  }
  constexpr std::uint32_t least_size = 8;
  return window.size() - chain_end_ < 4 || load_be<std::uint32_t>(window.data() + chain_end_) >= least_size;
}

bool ProvisionalBoundary::has_enough_aligned_packets(bool has_grown, bool ends_packet) noexcept {
  constexpr int enough_for_other_client = 3;
  if (!has_grown) return false;
  aligned_packets_ = is_at_packet_start_ && ends_packet ? aligned_packets_ + 1 : 0;
  is_at_packet_start_ = ends_packet;
  return aligned_packets_ >= (has_other_client_ ? enough_for_other_client : 1);
}

ProvisionalBoundary::Result ProvisionalBoundary::check(Bytes window, Next next, bool is_server_seen) {
  using Kind = Result::Kind;
  const std::size_t before = chain_end_;
  is_broken_ = is_broken_ || !follow_chain(window);
  const Result confirmed{Kind::confirmed}, pending{Kind::pending},
      refuted{Kind::refuted, std::max<std::size_t>(chain_end_, 1)};
  const bool goes_on = next == Next::more || next == Next::server_sends;
  // Only by chance does a value have a request at the start of a packet. A real one may precede anything.
  if (begins_packet_ && (has_response_ || (is_broken_ && continues_ids_))) return confirmed;
  if (is_broken_) return begins_packet_ && goes_on && window.size() <= longest_chain ? pending : refuted;

  const std::size_t rest = window.size() - chain_end_;
  if (chain_end_ > longest_chain || has_enough_aligned_packets(chain_end_ > before, rest == 0)) return confirmed;
  // These may be the last bytes of the enclosing message, whose response may have the same correlation id.
  const bool has_stray_bytes = rest > 0 && rest < least_request;
  if (has_stray_bytes && (goes_on || next == Next::pause)) return pending;
  if (has_response_ && !has_stray_bytes) return confirmed;
  if (next == Next::server_sends && !contradicts_ids_ && (continues_ids_ || rest == 0)) return confirmed;
  if (goes_on) return pending;
  if (contradicts_ids_ && (is_server_seen || next != Next::end)) return next == Next::pause ? pending : refuted;
  // A second loss, or the end of the capture, may hide the bytes at which the chain breaks.
  const bool fits_in = continues_ids_ && (!has_stray_bytes || next == Next::loss);
  const bool ends_in_large_request = next == Next::end && rest >= sound_enough;  // Values rarely hold those.
  return next == Next::pause || fits_in || ends_in_large_request || begins_packet_ || rest == 0 ? confirmed : refuted;
}

void ProvisionalBoundary::look_for_response(Bytes bytes) {
  constexpr int most_tries = 8;  // Id 0 is everywhere.
  int tries = 0;
  for (; api_ != nullptr && !has_response_ && bytes.size() >= 8 && tries < most_tries; bytes = bytes.subspan(1)) {
    const std::size_t size = load_be<std::uint32_t>(bytes.data());
    if (load_be<std::int32_t>(bytes.data() + 4) != correlation_id_ || size <= 4) continue;
    ++tries;
    int layout = 0;
    const Fit fit =
        fit_response(*api_, version_, bytes.subspan(8, std::min(size, bytes.size() - 4) - 4), size - 4, layout);
    has_response_ = fit == Fit::exact || (fit != Fit::bad && correlation_id_ != 0);
  }
}

}  // namespace kparse::frame
