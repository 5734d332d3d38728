// SPDX-License-Identifier: MIT
// What kparse top shows at one moment, as plain data.
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/common/inferred_names.h"
#include "kparse/analysis/incidents.h"
#include "kparse/analysis/run_stats.h"

namespace kparse::top {

using namespace analysis;

inline constexpr std::int64_t second_ns = 1'000'000'000;

/// What the rows of a table are.
enum class By : std::uint8_t { topic, client, broker, group };
inline constexpr std::array<std::string_view, 4> by_names = {"topic", "client", "broker", "group"};

/// What brokers and controllers send to each other never shares a row with what applications send.
enum class Traffic : std::uint8_t { application, replication, controller };
inline constexpr std::array<std::string_view, 3> traffic_names = {"application", "replication", "controller"};

/// The position of an enumerator in the arrays that go with it.
template <class Enum>
[[nodiscard]] constexpr std::size_t place(Enum value) noexcept {
  return static_cast<std::size_t>(value);
}

struct RowKey {
  enum class Kind : std::uint8_t {
    named,
    topic_id,  ///< Nothing has named the topic yet, so `name` is its id.
    other,     ///< Everything that did not fit into the table.
  };
  Traffic traffic = Traffic::application;
  Kind kind = Kind::named;
  std::string name = {};      ///< From the capture, with any bytes.
  std::uint32_t cluster = 0;  ///< Of a topic. See model::Server::cluster.

  auto operator<=>(const RowKey&) const = default;
};

struct Counts {
  std::uint64_t requests = 0;
  std::uint64_t produced_bytes = 0, produced_records = 0;
  std::uint64_t fetched_bytes = 0, fetched_records = 0;
  std::uint64_t errors = 0;  ///< Responses with at least one error code.
  std::uint64_t commits = 0;
  std::int16_t last_error = 0;

  void add(const Counts& later) noexcept {
    requests += later.requests;
    produced_bytes += later.produced_bytes;
    produced_records += later.produced_records;
    fetched_bytes += later.fetched_bytes;
    fetched_records += later.fetched_records;
    errors += later.errors;
    commits += later.commits;
    if (later.last_error != 0) last_error = later.last_error;
  }
};

struct Row {
  RowKey key = {};
  bool active = false;  ///< It had traffic in the window.
  Counts counts = {};
  std::optional<std::int64_t> p50_ns = {}, p99_ns = {};
  std::optional<std::int64_t> broker_id = {};
  std::optional<std::int64_t> members = {}, lag = {};  ///< Of a group.
  bool partial = true;                                 ///< The lag may be that of only some partitions.
  bool inferred = false;                               ///< Of a topic: no message has paired its name with its id.
  std::string cluster_id = {}, with_cluster = {};      ///< Of a topic. See TopicLabel.
};

struct Sample {
  std::int64_t time_ns = 0;                              ///< The end of the window.
  std::int64_t span_ns = second_ns;                      ///< What the counts are divided by to give rates.
  std::int64_t skipped_ns = 0;                           ///< Time without packets since the previous sample's window.
  std::array<Row, traffic_names.size()> totals;          ///< By Traffic.
  std::array<std::vector<Row>, by_names.size()> tables;  ///< By By.
  std::uint64_t connections = 0;
  Incidents incidents;            ///< Those that go on, or have just ended.
  InferredNames inferred;         ///< Those that `incidents` mention.
  std::vector<NotSeen> not_seen;  ///< Since the start.
  /// The names of the inputs, which the evidence of incidents refers to.
  std::shared_ptr<const std::vector<std::string>> captures;

  [[nodiscard]] double rate(std::uint64_t count) const noexcept {
    return static_cast<double>(count) * 1e9 / static_cast<double>(span_ns);
  }
};

}  // namespace kparse::top
