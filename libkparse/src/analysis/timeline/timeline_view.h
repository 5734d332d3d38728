// SPDX-License-Identifier: MIT
// A timeline with names for its brokers and topics, and its buckets as plain series of numbers.
#pragma once

#include <cstdint>
#include <list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/common/describe.h"
#include "analysis/render/page.h"
#include "analysis/render/table.h"
#include "analysis/report/report.h"
#include "kparse/analysis/timeline.h"

namespace kparse::analysis::timeline {

/// One value for each bucket of the timeline. A value is absent where nothing was measured.
using Values = std::vector<std::optional<double>>;

struct BrokerRow {
  std::string address;  ///< Empty for the row of those beyond the limit.
  std::optional<std::int32_t> id;
  bool controller = false;
  const Row* row = nullptr;
  bool inferred = false;  ///< See report::Listener.

  /// "broker 2", "controller 100", or the address.
  [[nodiscard]] std::string name() const;
};

struct TopicRow {
  TopicLabel label;  ///< Empty for the row of those beyond the limit.
  const Row& row;
};

struct GroupRow {
  std::string_view name;
  const GroupLag* lag = nullptr;
  const PartitionLag* worst = nullptr;  ///< Null if no partition ever lagged.
};

/// The summary must have a timeline, and outlive the view.
struct View {
  View(const Summary& of, const report::Report& names);
  View(const View&) = delete;

  const Summary& summary;
  const report::Report& report;
  const Timeline& timeline;
  std::vector<BrokerRow> brokers;  ///< One for each address, by its advertised id, controllers last.
  std::vector<BrokerRow> nodes;    ///< One for each broker. One with several addresses has its host.
  std::vector<TopicRow> topics;    ///< By name.
  std::vector<GroupRow> groups;    ///< The highest peak first.
  std::list<Row> sums;             ///< For topics and brokers that have several rows in the timeline.

  [[nodiscard]] std::size_t size() const noexcept { return static_cast<std::size_t>(timeline.end - timeline.first); }
  [[nodiscard]] std::int64_t start_ns() const noexcept { return timeline.first * timeline.step_ns(); }
  /// `value(bucket)` returns an optional double.
  template <class Bucket, class Value>
  [[nodiscard]] Values values(const Buckets<Bucket>& buckets, const Value& value) const {
    Values all(size(), value(Bucket()));
    auto index = static_cast<std::size_t>(buckets.first - timeline.first);
    for (const Bucket& bucket : buckets.values) all.at(index++) = value(bucket);
    return all;
  }
  [[nodiscard]] Values counts(const Row& row, std::uint64_t Counts::* member) const;
  [[nodiscard]] Values counts(const Buckets<Sample>& buckets) const;
  [[nodiscard]] Values max_latency_ms(const Row& row) const;
  /// The highest latency, or the age of the oldest waiting request if that is more. `row` must be a broker's.
  [[nodiscard]] Values longest_wait_ms(const Row& row) const;
  [[nodiscard]] Values mean_latency_ms(const Row& row) const;
  [[nodiscard]] Values lag(const GroupLag& group) const;
  /// "orders-3"
  [[nodiscard]] std::string partition_name(const PartitionLag& lag) const;

 private:
  void add_nodes();
};

[[nodiscard]] std::string_view name_of(Role role) noexcept;

/// The members "traffic" to "timeline".
void describe(Fields& f, const View& view);
/// The items of "series".
void describe_all_series(Fields& f, const View& view);
/// The same as flat rows, one for each bucket of each series, and their placeholder: see kparse/analysis/rows.h.
void describe_rows(Fields& f, const View& view);
void describe_columns(Fields& f);
void compose(Page& page, const View& view);
/// A table whose last columns are sparklines, which it leaves out for a short capture.
[[nodiscard]] Table table_with_sparklines(const View& view, std::vector<Column> columns,
                                          std::initializer_list<const char*> sparklines);
[[nodiscard]] std::string spark(const Values& values, double top = 0);

}  // namespace kparse::analysis::timeline
