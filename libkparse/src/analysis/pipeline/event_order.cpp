// SPDX-License-Identifier: MIT
#include "analysis/pipeline/event_order.h"

#include <algorithm>

namespace kparse::analysis {

struct EventOrder::Placer {
  EventOrder& order;
  const capture::Waits& waits;

  std::uint64_t operator()(const Request& r) const {
    const std::uint64_t position = frame(r.frame, 0);
    if (position != waits.position(r.frame.completed)) order.moved_request_ = position;
    return position;
  }
  std::uint64_t operator()(const Response& r) const {
    if (r.matched) return frame(r.frame, std::max(waits.position(r.request_completed), order.moved_request_));
    // Later responses may have passed it while it waited for its request.
    const std::uint64_t behind_others = frame(r.frame, 0);
    return r.frame.whole() ? waits.position(r.frame.completed) : behind_others;
  }
  std::uint64_t operator()(const SaslToken& t) const { return frame(t.frame, 0); }
  std::uint64_t operator()(const Gap& g) const {
    const auto side = static_cast<int>(g.from);
    order.gap_[side] = {g.offset, order.side_[side]};
    return on_side(g.from, waits.position(g.at));
  }
  std::uint64_t operator()(const NotAFrame& n) const { return on_side(n.from, waits.position(n.at)); }
  // Its stamp is the packet that confirmed the search, which may come after the frame that was found.
  std::uint64_t operator()(const Resync& r) const { return on_side(r.from, 0); }
  std::uint64_t operator()(const OtherProtocol& o) const {
    return order.side_[0] = order.side_[1] = std::max({order.side_[0], order.side_[1], waits.position(o.at)});
  }
  std::uint64_t operator()(const Unanswered&) const {
    return order.ending_ ? order.last_ : std::max(order.side_[0], order.side_[1]);
  }
  std::uint64_t operator()(const SegmentSeen& s) const { return waits.position(s.at); }
  std::uint64_t operator()(const TlsRecordSeen& r) const { return waits.position(r.at); }
  std::uint64_t operator()(const CommentSeen& c) const { return waits.position(c.at); }
  std::uint64_t operator()(const Closed& c) const { return std::max(order.last_, waits.position(c.at)); }
  std::uint64_t operator()(const DelayedInfo::Change& /*change*/) const { return order.last_; }

  [[nodiscard]] std::uint64_t frame(const Frame& f, std::uint64_t least) const {
    if (order.ending_ && !f.whole()) least = std::max(least, order.last_);
    least = std::max(least, waits.position(f.completed));
    auto& gap = order.gap_[static_cast<int>(f.from)];
    if (!f.whole() || f.offset >= gap.offset) return on_side(f.from, least);
    (void)on_side(f.from, least);
    return gap.position_before = std::max(gap.position_before, least);
  }
  [[nodiscard]] std::uint64_t on_side(Side side, std::uint64_t position) const {
    std::uint64_t& last = order.side_[static_cast<int>(side)];
    return last = std::max(last, position);
  }
};

std::uint64_t EventOrder::place(const ConnectionEvent& event, const capture::Waits& waits) {
  const std::uint64_t position = std::visit(Placer{*this, waits}, event);
  last_ = std::max(last_, position);
  return position;
}

}  // namespace kparse::analysis
