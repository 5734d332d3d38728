// SPDX-License-Identifier: MIT
// Makes Summary::message_counts for the checks that run without the report, whose tables cost time and memory.
#pragma once

#include <cstdint>
#include <unordered_map>

#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis {

class MessageCounter final : public Analyzer {
 public:
  void snapshot(Summary& summary) const override;

  void begin_request(const ConversationInfo& connection, const Request& request) override;
  void end_request(const ConversationInfo& connection, const Request& request, const Error& error) override;
  void begin_response(const ConversationInfo& connection, const Response& response) override;
  void end_response(const ConversationInfo& connection, const Response& response, const Error& error) override;
  void on_records(const RecordsSeen& seen) override { has_records_ = has_records_ || !seen.records.empty(); }
  void on_resync(const ConversationInfo& connection, Side side, std::uint64_t skipped) override;
  void on_other(const ConversationInfo& connection, Side side, std::string_view what, Stamp at) override;
  void on_close(const ConversationInfo& connection, Stamp at) override;

 private:
  void count(const Frame& frame, const Error& error, bool may_have_records);

  MessageCounts counts_;
  std::unordered_map<std::uint64_t, const TlsInfo*> open_tls_;  ///< By the connection's number.
  bool has_records_ = false;                                    ///< Of the current message.
};

}  // namespace kparse::analysis
