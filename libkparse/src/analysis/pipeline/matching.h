// SPDX-License-Identifier: MIT
// How the values of --api, --topic, --group, --client, --host, --conversation, --from and --to match what is seen.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/pipeline/selection_values.h"
#include "kparse/analysis/options.h"
#include "kparse/cluster.h"
#include "kparse/decode.h"
#include "kparse/events.h"

namespace kparse::analysis {

/// The options as they could be typed, each after a space.
[[nodiscard]] std::string filters_as_typed(const PipelineOptions& options);

/// Whether the values of --api select this API, which is null if it is unknown. No values select every one.
[[nodiscard]] bool matches_api(const std::vector<std::string>& values, const Api* api, int key);

/// Each test is true when its option was not given.
class Criteria {
 public:
  /// `cluster` gives names to topic ids and must outlive this object.
  Criteria(const PipelineOptions& options, const Cluster& cluster);

  [[nodiscard]] bool time(const Stamp& at) const noexcept { return from_ns_ <= at.time_ns && at.time_ns <= to_ns_; }
  [[nodiscard]] bool number(std::uint64_t conversation) const;
  [[nodiscard]] bool host(const ConversationInfo& connection) const;
  [[nodiscard]] bool connection(const ConversationInfo& c) const { return number(c.number) && host(c); }
  [[nodiscard]] bool api(const Api* api, int key) const;
  [[nodiscard]] bool client(std::string_view client_id) const;
  [[nodiscard]] bool topic(const TopicRef& topic) const;
  [[nodiscard]] bool group(std::string_view group) const;

 private:
  FilterOptions options_;
  TopicMatcher topics_;
  std::vector<HostPattern> hosts_;
  std::int64_t from_ns_, to_ns_;
  const Cluster& cluster_;
};

/// Finds the topics and groups that a message names.
class NameWalker {
 public:
  NameWalker();

  /// Calls `on_topic(const TopicRef&)` and `on_group(std::string_view)` for each name in `body`.
  template <class OnTopic, class OnGroup>
  void each(const Message& message, int version, Bytes body, OnTopic on_topic, OnGroup on_group) {
    struct NameSink : Sink {
      OnTopic& topic;
      OnGroup& group;
      void string(NodeId node, std::string_view value, Bytes /*span*/) {
        if (field(node).mark == Mark::topic) topic(TopicRef{.name = value});
        if (field(node).mark == Mark::group) group(value);
      }
      void uuid(NodeId node, Bytes id) {
        if (field(node).mark == Mark::topic_id) topic(TopicRef{.name = {}, .id = id.data()});
      }
    } names{{}, on_topic, on_group};
    (void)walk(programs_.require(layout_for(message, version, body)), body, names);
  }

 private:
  ProgramSet programs_;
};

}  // namespace kparse::analysis
