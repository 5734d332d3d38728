// SPDX-License-Identifier: MIT
// Pauses between the segments of one frame, for rules about who it was that waited.
#pragma once

#include <algorithm>
#include <array>
#include <vector>

#include "checks/lint/engine/rule.h"
#include "model/network/tcp.h"

namespace kparse::lint {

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
    // A little less, for rounding.
    model().part<model::Tcp>().report_pauses(static_cast<std::int64_t>(std::clamp(option(0), 0.0, 1e12) * 0.99e6));
    model().listen<&SendRule::on_pause>(this);
  }

  Hooks skips(Routine) const noexcept override { return these(Hook::begin_request, Hook::begin_response); }

  /// Its length in ms, or 0 if it does not matter.
  virtual double pause_of(const model::SenderPaused&) const = 0;
  virtual void paused(const Conn&, const Frame&, const Api*, const Pause&) = 0;

  void begin_request(const Conn& c, const Request& r) override { frame(c, r.frame, r.api); }
  void begin_response(const Conn& c, const Response& r) override { frame(c, r.frame, r.matched ? r.api : nullptr); }

 private:
  void on_pause(const model::SenderPaused& s) {
    const Conn& c = s.connection;
    const double ms = c.tls ? 0 : pause_of(s);
    if (ms <= 0) return;
    std::vector<Pause>& pauses = pauses_[c][static_cast<std::size_t>(c.direction_of(s.side))];
    if (room_.beside(pauses.size(), c.kafka)) pauses.push_back({s.offset, s.length, s.before, s.packet, ms});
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
  PerConnection<std::array<std::vector<Pause>, 2>> pauses_{model()};
};

}  // namespace kparse::lint
