// SPDX-License-Identifier: MIT
// Counts what could not be read of the connections, the same way for every command. TcpConnection calls it directly:
// as an Observer it would switch off the fast paths of the command's own observer.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "analysis/pipeline/selection_check.h"
#include "capture/tcp/conn.h"
#include "kparse/analysis/run_stats.h"
#include "kparse/decode.h"

namespace kparse::analysis {

/// The totals of one reading. They cover the connections that --port, --host and --conversation select.
class Coverage {
 public:
  /// `options`, as the user gave them, and `cluster` must outlive this object.
  Coverage(const PipelineOptions& options, const Cluster& cluster) : selection_(options, cluster) {}

  [[nodiscard]] SelectionCheck& selection() noexcept { return selection_; }
  [[nodiscard]] const ConnectionCounts& counts() const noexcept { return counts_; }
  /// Whether any connection had Kafka messages, selected or not.
  [[nodiscard]] bool kafka_read() const noexcept { return kafka_read_; }

 private:
  friend class ConnectionCoverage;
  [[gnu::noinline]] void inspect(const ConversationInfo& connection, const Request& request);
  [[gnu::noinline]] void inspect(const ConversationInfo& connection, const Response& response);
  void look_for_drafts(const ConversationInfo& connection, const Message& message, int version, Bytes body);
  void schedule(bool sampled, int version) noexcept;

  std::int32_t skip_ = 0;  ///< messages until the next one is inspected
  std::uint64_t samples_ = 0;
  bool kafka_read_ = false;
  std::optional<ProgramSet> record_programs_;
  SelectionCheck selection_;
  ConnectionCounts counts_;
};

/// The share of one connection.
class ConnectionCoverage {
 public:
  explicit ConnectionCoverage(Coverage& totals) noexcept : totals_(totals) {}

  /// A Request or a Response.
  template <class RequestOrResponse>
  void message(const ConversationInfo& connection, const RequestOrResponse& message) {
    kafka_ = true;
    if constexpr (std::is_same_v<RequestOrResponse, Request>) requests_ = true;
    if (--totals_.skip_ < 0) [[unlikely]]
      totals_.inspect(connection, message);
  }
  [[nodiscard]] bool has_kafka() const noexcept { return kafka_; }
  void sasl_token() noexcept { kafka_ = true; }
  void malformed_request() noexcept { kafka_ = requests_ = true; }
  void gap(const Gap& gap) noexcept;
  /// Missing bytes of TCP. They count if the connection turns out to be TLS that stays encrypted.
  void outer_gap(std::uint64_t bytes, bool cut, const Stamp& at) noexcept;
  void other_protocol(const ConversationInfo& connection, std::string_view name);
  /// After the connection's last event.
  void close(const ConversationInfo& connection, const capture::Conn& tcp, std::uint64_t unplaced_bytes);
  /// Adds the connection to `counts`, as close() adds it to the totals.
  void count(const ConversationInfo& connection, const capture::Conn& tcp, std::uint64_t unplaced_bytes,
             ConnectionCounts& counts) const;

 private:
  Coverage& totals_;
  bool kafka_ = false, requests_ = false;
  std::uint64_t lost_bytes_ = 0, cut_bytes_ = 0;
  std::uint64_t outer_lost_bytes_ = 0, outer_cut_bytes_ = 0;
};

}  // namespace kparse::analysis
