// SPDX-License-Identifier: MIT
// Where the events of one connection go: to an Interpreter for each observer, which decodes the bodies of messages
// (stream/session/interpreter.cpp). See LaterStages for why there may be two observers.
#pragma once

#include <memory>
#include <span>

#include "analysis/pipeline/connection_event.h"
#include "analysis/pipeline/event_order.h"
#include "analysis/pipeline/path_finder.h"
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

/// What the Dispatcher needs of a connection. The lanes come first, so that they share no cache line with what the
/// reading thread writes for each message.
struct Route {
  /// `is_delayed`: the lanes may run on other threads, and so have their own copies of `info`.
  Route(const ConversationInfo& first_info, std::span<LaneEnd> ends, const InterpreterOptions& options, bool is_delayed)
      : second_lane(ends.size() > 1 ? std::make_unique<Lane>(nullptr, ends[1], options) : nullptr),
        first_lane(is_delayed ? nullptr : &info, ends[0], options),
        info(first_info) {}

  void analyse(const auto& event) {
    first_lane(event);
    if (second_lane) [[unlikely]]
      (*second_lane)(event);
  }

  std::unique_ptr<Lane> second_lane;
  Lane first_lane;
  ConversationInfo info;
  bool has_message = false;  ///< One has been delivered.
  PathFinder::Leg leg;
  EventOrder order;
};

}  // namespace kparse::analysis
