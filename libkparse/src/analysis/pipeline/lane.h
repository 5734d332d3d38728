// SPDX-License-Identifier: MIT
// The end of a connection's way to an observer. See LaterStages for why there may be two.
#pragma once

#include <memory>

#include "analysis/pipeline/delayed_info.h"
#include "analysis/pipeline/event_queue.h"
#include "kparse/interpreter.h"

namespace kparse::analysis {

/// An observer, and what the interpreters that feed it share. No two lanes have any of these in common.
struct LaneEnd {
  Cluster& cluster;
  Observer& observer;
  std::shared_ptr<InterpreterPrograms> programs = std::make_shared<InterpreterPrograms>();
};

/// One connection in one lane.
class Lane {
 public:
  /// `info` is null with LaterStages, which bring the lane its own copy.
  Lane(const ConversationInfo* info, LaneEnd& end, const InterpreterOptions& options)
      : delayed_(info == nullptr ? std::make_unique<DelayedInfo>() : nullptr),
        info_(info == nullptr ? delayed_->info() : *info),
        observer_(end.observer),
        interpreter_(info_, end.cluster, *end.programs, end.observer, options) {}

  [[nodiscard]] DelayedInfo* delayed() const noexcept { return delayed_.get(); }
  void prefetch(int step) const noexcept { interpreter_.prefetch(step); }

  void operator()(const Request& r) { interpreter_.on_request(r); }
  void operator()(const Response& r) { interpreter_.on_response(r); }
  void operator()(const SaslToken& t) { interpreter_.on_sasl(t); }
  void operator()(const Gap& g) { interpreter_.on_gap(g); }
  void operator()(const OtherProtocol& o) { interpreter_.on_other(o.from, o.what, o.at); }
  void operator()(const NotAFrame& n) { interpreter_.on_not_a_frame(n); }
  void operator()(const Unanswered& u) { interpreter_.on_unanswered(u.serial); }
  void operator()(const Resync& r) { interpreter_.on_resync(r.from, r.skipped, r.at); }
  void operator()(const SegmentSeen& s) { observer_.on_segment(info_, s); }
  void operator()(const TlsRecordSeen& r) { observer_.on_tls_record(info_, r); }
  void operator()(const CommentSeen& c) { observer_.on_comment(info_, c); }
  void operator()(const Closed& c) { interpreter_.on_close(c.at); }
  void operator()(const DelayedInfo::Change& c) { delayed_->apply(c); }

 private:
  std::unique_ptr<DelayedInfo> delayed_;
  const ConversationInfo& info_;
  Observer& observer_;
  Interpreter interpreter_;
};

}  // namespace kparse::analysis
