// SPDX-License-Identifier: MIT
// Pauses between the segments of one frame, for rules about who it was that waited.
#pragma once

#include <algorithm>
#include <array>
#include <limits>
#include <vector>

#include "lint/family.h"
#include "lint/rule.h"

namespace kparse::lint {

/// What one direction sent, and what its peer said of it.
struct Sending {
  bool sent = false;
  std::uint64_t end = 0;         ///< of what was sent so far
  Stamp last;                    ///< the packet that brought the newest bytes
  bool acked_known = false;
  std::uint64_t acked = 0;
  Stamp acked_at;                ///< the packet with which the peer acknowledged that much
  bool window_known = false;
  std::uint32_t window = 0;      ///< the peer's
  Stamp opened_at;               ///< the packet after which a segment fits into the peer's window again
  std::uint16_t mss = 0;         ///< the peer's, 0 not seen
};

/// New bytes that came after a pause.
struct Pause {
  std::uint64_t offset = 0;      ///< of the first byte after it
  std::uint32_t length = 0;
  Stamp before, after;           ///< the packets around it
  double ms = 0;
};

/// Calls paused() for each pause that the derived rule finds worth keeping and that turns out to be inside a frame.
/// Nothing of connections inside TLS: offsets of frames aren't those of segments there.
class SendRule : public Rule {
 public:
  SendRule(Desk& d, const RuleInfo& i, const double* o) : Rule(d, i, o) {
    double& least = family_.head().least_ns_;
    least = std::min(least, option(0) * 0.99e6);  // a little less, for rounding
  }

  Hooks skips(Routine) const noexcept override { return these(Hook::begin_request, Hook::begin_response); }

  /// `s` follows directly what was sent before. Its pause, or ms 0: none that matters. `s` isn't in `me` yet.
  /// Asked only where `s` or the peer's ACK came option(0) ms or more after `me.last`.
  virtual double pause_of(const Sending& me, const SegmentSeen& s) const = 0;
  virtual void paused(const Conn&, const Frame&, const Api*, const Pause&) = 0;

  void on_segment(const Conn& c, const SegmentSeen& s) override {
    if (s.duplicate || c.tls || s.has(SegmentSeen::rst)) return;
    std::array<Sending, 2>& both = sending_[c];
    const auto d = static_cast<std::size_t>(s.direction);
    Sending &me = both[d], &peer = both[1 - d];
    if (s.acknowledges && (!peer.acked_known || s.acknowledged > peer.acked)) {
      peer.acked_known = true;
      peer.acked = s.acknowledged;
      peer.acked_at = s.at;
    }
    const std::uint32_t least = std::max<std::uint32_t>(peer.mss, 1);
    if (peer.window_known && peer.window < least && s.window >= least) peer.opened_at = s.at;
    peer.window_known = true;
    peer.window = s.window;
    if (s.has(SegmentSeen::syn)) peer.mss = s.mss;
    if (!s.placed || s.length == 0 || s.keepalive || s.again) return;
    if (me.sent && s.offset == me.end &&
        static_cast<double>(std::max(s.at.time_ns, me.acked_at.time_ns) - me.last.time_ns) >= least_ns_) [[unlikely]]
      for (SendRule* rule : family_) rule->keep_pause(c, me, s);
    const std::uint64_t end = s.offset + s.length;
    if (!me.sent || end > me.end) {
      me.sent = true;
      me.end = end;
      me.last = s.at;
    }
  }
  void begin_request(const Conn& c, const Request& r) override { frame(c, r.frame, r.api); }
  void begin_response(const Conn& c, const Response& r) override { frame(c, r.frame, r.matched ? r.api : nullptr); }

 private:
  [[gnu::noinline]] void keep_pause(const Conn& c, const Sending& me, const SegmentSeen& s) {
    const double ms = pause_of(me, s);
    if (ms <= 0) return;
    std::vector<Pause>& pauses = pauses_[c][static_cast<std::size_t>(s.direction)];
    if (room_.beside(pauses.size(), c.kafka)) pauses.push_back({s.offset, s.length, me.last, s.at, ms});
    attend_frames(c);
  }

  void frame(const Conn& c, const Frame& f, const Api* api) {
    auto* const both = pauses_.find(c);
    if (!both || c.tls) return;
    std::vector<Pause>& pauses = (*both)[static_cast<std::size_t>(c.direction_of(f.from))];
    if (pauses.empty()) return;
    attend_frames(c);
    const std::uint64_t end = f.offset + 4 + f.size;
    if (f.offset_exact) {
      for (const Pause& p : pauses)
        if (f.offset < p.offset && p.offset < end) paused(c, f, api, p);
    }
    std::erase_if(pauses, [end](const Pause& p) { return p.offset < end; });
  }

  Room room_{*this, "a connection's pauses within a message", 64};
  Family<SendRule> family_{*this, desk_, these(Hook::on_segment)};
  double least_ns_ = std::numeric_limits<double>::infinity();  ///< the shortest pause that any of them keeps
  PerConnection<std::array<Sending, 2>> sending_{model()};
  PerConnection<std::array<std::vector<Pause>, 2>> pauses_{model()};
};

}  // namespace kparse::lint
