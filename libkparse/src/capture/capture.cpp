// SPDX-License-Identifier: MIT
#include "capture/capture.h"

#include <algorithm>

namespace kparse::capture {

// The TcpTable passes the bytes on in order, usually to ConnectionTable::on_data (analysis/pipeline).
[[gnu::always_inline]] inline void Capture::process(const Packet& p, Flow* guess) {
  ++stats_.packets;
  switch (decoder_.decode(p, segment_)) {
    case Decoded::tcp:
      ++stats_.tcp;
      if (keeps && !keeps(segment_)) [[unlikely]]
        break;
      segment_.stored = static_cast<std::uint32_t>(p.data.size());
      segment_.missing = p.wire_length - std::min(p.wire_length, segment_.stored);
      segment_.view = p.view;
      segment_.comment = p.comment;
      segment_.selected = p.selected;
      segment_.redacted = p.redacted;
      tcp_.add(segment_, p.stamp, guess);
      break;
    case Decoded::other:
      ++stats_.other;
      break;
    case Decoded::fragment:
      ++stats_.fragments;
      break;
    case Decoded::undecodable:
      ++stats_.undecodable;
      break;
  }
}

void Capture::add(const Packet& p) {
  if (timeline_.passes(p)) process(p, nullptr);
}

const Packet* Capture::step() {
  Flow* const guess = tcp_.live() >= look_ahead_from_ && lookahead_.pays(segment_) ? lookahead_.step() : nullptr;
  const Packet* p = timeline_.next();
  if (p == nullptr) return nullptr;
  process(*p, guess);
  return p;
}

}  // namespace kparse::capture
