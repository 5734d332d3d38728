// SPDX-License-Identifier: MIT
// How a row type lists its fields. Each has one function describe(Fields&, row), which all data formats share.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/analysis/client.h"
#include "kparse/analysis/fields.h"
#include "kparse/analysis/histogram.h"
#include "kparse/analysis/table_limit.h"
#include "kparse/analysis/topics.h"
#include "kparse/stamp.h"

namespace kparse::analysis {

/// A field whose `known` is false is null.
class Fields {
 public:
  using Name = std::string_view;

  /// `captures` are the names of the files that stamps refer to.
  Fields(FieldVisitor& visitor, const std::vector<std::string>& captures) noexcept
      : visitor_(visitor), captures_(captures) {}

  void add(Name name, FieldType type, ResultField::Value value, bool known = true);
  void flag(Name name, bool value);
  void count(Name name, std::uint64_t value, bool known = true);
  void bytes(Name name, std::uint64_t value);
  void integer(Name name, std::int64_t value, bool known = true);
  /// Null if negative.
  void integer_or_null(Name name, std::int64_t value);
  void text(Name name, std::string_view value, bool known = true);
  /// Null if empty.
  void text_or_null(Name name, std::string_view value);
  void time(Name name, std::int64_t ns, bool known = true);
  /// In milliseconds.
  void duration(Name name, std::int64_t ns, bool known = true);
  /// Null if negative.
  void duration_or_null(Name name, std::int64_t ns);

  template <class Content>
  void nest(Name name, Nesting nesting, const Content& content) {
    visitor_.begin(name, nesting);
    content();
    visitor_.end(nesting);
  }
  template <class Content>
  void object(Name name, const Content& content) {
    nest(name, Nesting::object, content);
  }
  /// Calls each(item) for all items, inside a list or a map.
  template <class Items, class Each>
  void each(Name name, Nesting nesting, const Items& items, const Each& each) {
    nest(name, nesting, [&] {
      for (const auto& item : items) each(item);
    });
  }
  /// A list with an object for each item, whose fields `describe(item)` adds.
  template <class Items, class Describe>
  void rows(Name name, const Items& items, const Describe& describe) {
    each(name, Nesting::list, items, [&](const auto& item) { object({}, [&] { describe(item); }); });
  }
  template <class Items>
  void texts(Name name, const Items& items) {
    each(name, Nesting::list, items, [this](std::string_view item) { text({}, item); });
  }
  /// A map of counts. `name_of(key)` names each.
  template <class Counts, class NameOf>
  void counts(Name name, const Counts& counts, const NameOf& name_of) {
    each(name, Nesting::map, counts, [&](const auto& entry) { count(name_of(entry.first), entry.second); });
  }

  /// The name of an error code, or null for 0.
  void error(Name name, std::int16_t code);
  void client_id(Name name, const Person& person) { text(name, person.client_id, !person.client_id_null); }
  /// The name of the file that has this packet.
  void capture(Name name, const Stamp& packet, bool known = true);
  /// "time", "capture" and "packet" of a message that begins in `first` and is complete in `at`.
  void place(const Stamp& first, const Stamp& at);
  /// "topic" and "topicId".
  void topic(const TopicLabel& label);
  /// "topic", "topicId" and "partition".
  void partition(const PartitionKey& key, const TopicLabels& topics);
  /// A list of topics, each with its partitions.
  void partitions(Name name, std::vector<PartitionKey> keys, const TopicLabels& topics);
  /// "p50", "p90", "p99", "max" and "mean", converted by `to_ms`. Without it they are whole numbers, except the mean.
  void percentiles(Name name, const Histogram& histogram, double (*to_ms)(double) = nullptr);
  /// "limits": those that were reached.
  void limits(const std::vector<TableLimit>& limits);

 private:
  FieldVisitor& visitor_;
  const std::vector<std::string>& captures_;
};

}  // namespace kparse::analysis
