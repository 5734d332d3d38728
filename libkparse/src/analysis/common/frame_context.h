// SPDX-License-Identifier: MIT
// What all analyzers know about the current message: its connection, its client and its times.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/common/people.h"
#include "analysis/common/topic_index.h"
#include "kparse/analysis/table_limit.h"
#include "kparse/cluster.h"
#include "kparse/connection_map.h"
#include "kparse/events.h"
#include "kparse/quota.h"

namespace kparse::analysis {

inline TableLimit limit_of(const char* name, const Quota& quota) { return {name, quota.limit(), quota.left_out()}; }

/// It must get each event before the analyzers that use it. See AnalyzerSet.
class FrameContext final : public Observer {
 public:
  explicit FrameContext(const Cluster& of_run) noexcept : cluster(of_run) {}

  const Cluster& cluster;
  TopicIndex topics;
  const ConversationInfo* conversation = nullptr;  ///< Of the newest message, or of an unanswered request.
  Stamp first, at;                                 ///< Where the newest message begins, and its time_of().
  bool whole = true;
  bool new_client = false;  ///< The current request has another client id than the one before it on its connection.

  [[nodiscard]] Person person() const { return people_.of(*conversation); }
  [[nodiscard]] std::string_view client_id() const { return people_.client_id(*conversation); }
  /// Appends the limits that have kept events from being emitted.
  void add_event_limits(std::vector<TableLimit>& limits) const {
    for (const auto& [name, limit] : event_limits_) limits.push_back(limit);
  }
  /// Calls f(const ConversationInfo&) for each open connection that has carried data.
  template <class F>
  void each_open(const F& f) const {
    open_.each([&f](std::uint64_t /*number*/, const ConversationInfo* connection) { f(*connection); });
  }

  void on_conversation(const ConversationInfo& c) override { open_[c] = &c; }
  void on_other(const ConversationInfo& c, Side /*from*/, std::string_view /*what*/, Stamp /*at*/) override {
    open_[c] = &c;
  }
  void begin_request(const ConversationInfo& c, const Request& request) override {
    new_client = people_.request(c, request);
    begin_frame(c, request.frame);
  }
  void begin_response(const ConversationInfo& c, const Response& response) override { begin_frame(c, response.frame); }
  void on_client_software(const ClientSoftwareSeen& software) override {
    if (conversation != nullptr) people_.software(*conversation, software);
  }
  void on_unanswered(const ConversationInfo& c, std::uint64_t /*serial*/) override { conversation = &c; }
  void on_limit(const LimitReached& reached) override {
    TableLimit& limit = event_limits_[std::string(reached.table)];
    limit.name = reached.table;
    limit.limit = reached.limit;
    limit.left_out += reached.left_out;
  }
  void on_close(const ConversationInfo& c, Stamp /*at*/) override {
    people_.close(c);
    open_.erase(c);
    conversation = nullptr;
  }

 private:
  void begin_frame(const ConversationInfo& c, const Frame& frame) {
    topics.begin_frame();
    conversation = &c;
    first = frame.first;
    at = time_of(frame);
    whole = frame.whole();
  }

  People people_;
  ConnectionMap<const ConversationInfo*> open_;
  std::map<std::string, TableLimit> event_limits_;
};

}  // namespace kparse::analysis
