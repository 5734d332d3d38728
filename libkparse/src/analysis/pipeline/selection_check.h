// SPDX-License-Identifier: MIT
// Explains a selection that matches nothing: which option is at fault, and what the capture has instead.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/pipeline/matching.h"
#include "capture/tcp/conn.h"

namespace kparse::analysis {

/// Collects values for each option until one matches, so a selection that matches early costs next to nothing.
class SelectionCheck {
 public:
  /// `options` and `cluster` must outlive this object.
  SelectionCheck(const PipelineOptions& options, const Cluster& cluster);

  /// If set, request() and response() call it before they look up topic ids in the cluster.
  std::function<void()> before_lookups;

  [[nodiscard]] const Criteria& criteria() const noexcept { return criteria_; }
  /// Whether a new connection is on one of the ports of --port.
  [[nodiscard]] bool admits(const capture::Conn& connection);
  /// Whether request() and response() can still change the result.
  [[nodiscard]] bool wants_messages() const noexcept;
  void request(const Request& request);
  void response(const Response& response);
  void close(const ConversationInfo& connection);
  /// The part of close() for a caller that has only the number.
  void note_number(std::uint64_t conversation);

  /// A sentence for each option that matched nothing. Without `kafka_read`, only --port, --host and --conversation can
  /// be at fault. `none_passed`: no message passed the options together, which is said if none fails alone.
  [[nodiscard]] std::vector<std::string> unmatched(bool kafka_read, bool none_passed);
  /// After unmatched(): a sentence for each name that matched nothing, beside others of its option that did.
  [[nodiscard]] std::vector<std::string> unmatched_names() const;

 private:
  /// An option with a list of values.
  struct Option {
    std::string_view name;
    std::string_view noun;  ///< for its values, in the plural
    std::vector<std::string> given;
    bool open = !given.empty();  ///< given, and nothing has matched it yet
    std::set<std::string, std::less<>> seen{};
    bool more = false;                            ///< than `seen` has room for
    std::set<std::string, std::less<>> absent{};  ///< of several names that were given, those not seen yet

    [[nodiscard]] bool collecting() const noexcept { return open || !absent.empty(); }
    void note(std::string_view value, bool matches);
    [[nodiscard]] std::string as_typed() const;
    [[nodiscard]] std::string values_seen() const;
  };

  void note_names(const Message* message, int version, Bytes body);
  void note_topic(const TopicRef& topic);
  void note_time(const Stamp& at);
  void name_topic_ids();
  [[nodiscard]] std::string time_as_typed() const;

  const PipelineOptions& options_;
  const Cluster& cluster_;
  Criteria criteria_;
  std::optional<NameWalker> names_;
  Option port_, host_, conversation_, api_, client_, topic_, group_;
  std::set<std::array<std::uint8_t, 16>> topic_ids_;  ///< seen while they had no name
  std::uint64_t first_number_ = UINT64_MAX, last_number_ = 0;
  bool time_open_;
  std::int64_t first_ns_ = INT64_MAX, last_ns_ = INT64_MIN;
};

/// The sentence for a --filter that none of the `packets` passed. `servers`: see capture::Filter::rejected_servers().
[[nodiscard]] std::string unmatched_packet_filter(std::string_view expression, std::uint64_t packets,
                                                  const std::set<std::string>& servers);

}  // namespace kparse::analysis
