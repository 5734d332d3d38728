// SPDX-License-Identifier: MIT
// Events to the lines of `kparse frames`.
#pragma once

#include <cstdint>
#include <string_view>

#include "analysis/frames/frame_rows.h"
#include "analysis/frames/frame_summary.h"
#include "analysis/frames/message_selection.h"
#include "kparse/events.h"

namespace kparse::analysis {

class Frames final : public Observer {
 public:
  /// Without a `selection`, every message is shown.
  Frames(FrameRows& rows, const FrameDetails& details, MessageSelection* selection = nullptr)
      : rows_(rows), selection_(selection) {
    summary_.set_details(details);
  }

  void begin_request(const ConversationInfo&, const Request&) override { summary_.clear(); }
  void end_request(const ConversationInfo& c, const Request& r, const Error& e) override {
    if (!selection_ || selection_->admit(c, r.frame, has_error(e))) rows_.request(c, r, summary_, e);
  }
  void begin_response(const ConversationInfo&, const Response&) override { summary_.clear(); }
  void end_response(const ConversationInfo& c, const Response& r, const Error& e) override {
    if (!selection_ || selection_->admit(c, r.frame, has_error(e), r.timed() ? r.latency_ns : -1))
      rows_.response(c, r, summary_, e);
  }
  void on_partition(const PartitionSeen& p) override { summary_.partition(p); }
  void on_error(const ErrorSeen& e) override { summary_.error(e); }
  void on_acks(std::int16_t a) override { summary_.acks(a); }
  void on_records(const RecordsSeen& r) override { summary_.records(r.records, scratch_); }
  void on_sasl(const ConversationInfo& c, const SaslToken& t) override {
    if (!selection_ || selection_->admit(c, t.frame)) rows_.sasl(c, t);
  }
  void on_gap(const ConversationInfo& c, const Gap& g) override {
    if (!selection_ || selection_->shows_remarks()) rows_.gap(c, g);
  }
  void on_other(const ConversationInfo& c, Side from, std::string_view what, Stamp at) override {
    if (!selection_ || selection_->shows_remarks()) rows_.other(c, from, what, at);
  }

 private:
  [[nodiscard]] bool has_error(const Error& e) const noexcept { return e || !summary_.errors().empty(); }

  FrameRows& rows_;
  MessageSelection* selection_;
  FrameSummary summary_;
  Scratch scratch_;
};

}  // namespace kparse::analysis
