// SPDX-License-Identifier: MIT
#include "analysis/common/describe.h"

#include "analysis/common/topic_index.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis {

void Fields::add(Name name, FieldType type, ResultField::Value value, bool known) {
  visitor_.field({name, type, known ? value : ResultField::Value()});
}

void Fields::flag(Name name, bool value) { add(name, FieldType::boolean, value); }

void Fields::count(Name name, std::uint64_t value, bool known) { add(name, FieldType::count, value, known); }

void Fields::bytes(Name name, std::uint64_t value) { add(name, FieldType::bytes, value); }

void Fields::integer(Name name, std::int64_t value, bool known) { add(name, FieldType::integer, value, known); }

void Fields::integer_or_null(Name name, std::int64_t value) { integer(name, value, value >= 0); }

void Fields::text(Name name, std::string_view value, bool known) { add(name, FieldType::text, value, known); }

void Fields::text_or_null(Name name, std::string_view value) { text(name, value, !value.empty()); }

void Fields::time(Name name, std::int64_t ns, bool known) { add(name, FieldType::time, ns, known); }

void Fields::duration(Name name, std::int64_t ns, bool known) {
  add(name, FieldType::milliseconds, static_cast<double>(ns) / 1e6, known);
}

void Fields::duration_or_null(Name name, std::int64_t ns) { duration(name, ns, ns >= 0); }

void Fields::error(Name name, std::int16_t code) { text(name, error_text(code), code != 0); }

void Fields::capture(Name name, const Stamp& packet, bool known) {
  known = known && packet.file < captures_.size();
  text(name, known ? captures_[packet.file] : std::string_view(), known);
}

void Fields::place(const Stamp& first, const Stamp& at) {
  time("time", at.time_ns);
  capture("capture", first);
  count("packet", first.packet);
}

// JSON (Common members): `topic` is null if only the `topicId` is known.
// With several clusters, the counts of a topic also have its `clusterId`. If an earlier cluster has the same name, they
// have a `topicLabel` such as `"orders (cluster 2)"`, which replaces the name in CSV.
void Fields::topic(const TopicLabel& label) {
  text_or_null("topic", label.name);
  text_or_null("topicId", label.id);
  if (!label.cluster_id.empty()) text("clusterId", label.cluster_id);
  if (!label.with_cluster.empty()) text("topicLabel", label.with_cluster);
}

void Fields::partition(const PartitionKey& key, const TopicLabels& topics) {
  topic(topics.label(topics.same(key.topic)));
  integer("partition", key.partition);
}

void Fields::partitions(Name name, std::vector<PartitionKey> keys, const TopicLabels& topics) {
  normalize(keys, topics);
  nest(name, Nesting::list, [&] {
    for (auto key = keys.begin(); key != keys.end();) {
      object({}, [&] {
        const TopicNumber number = key->topic;
        topic(topics.label(number));
        nest("partitions", Nesting::list, [&] {
          for (; key != keys.end() && key->topic == number; ++key) integer({}, key->partition);
        });
      });
    }
  });
}

// JSON (distribution object): A distribution is null if there are no samples. Percentiles are by nearest rank, and at
// most 0.8 % off.
void Fields::percentiles(Name name, const Histogram& histogram, double (*to_ms)(double)) {
  const bool known = histogram.count() > 0;
  const auto value = [&](Name member, std::int64_t n) {
    to_ms != nullptr ? add(member, FieldType::milliseconds, to_ms(static_cast<double>(n)), known)
                     : integer(member, n, known);
  };
  object(name, [&] {
    value("p50", histogram.percentile(50));
    value("p90", histogram.percentile(90));
    value("p99", histogram.percentile(99));
    value("max", histogram.max());
    to_ms != nullptr ? add("mean", FieldType::milliseconds, to_ms(histogram.mean()), known)
                     : add("mean", FieldType::number, histogram.mean(), known);
  });
}

// JSON (Common members): `limits` lists the internal tables that became full, each with `table`, `limit` and `leftOut`.
void Fields::limits(const std::vector<TableLimit>& limits) {
  each("limits", Nesting::list, limits, [this](const TableLimit& limit) {
    if (limit.left_out == 0) return;
    object({}, [&] {
      text("table", limit.name);
      count("limit", limit.limit);
      count("leftOut", limit.left_out);
    });
  });
}

}  // namespace kparse::analysis
