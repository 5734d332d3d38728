// SPDX-License-Identifier: MIT
// How many keys and values of each topic begin as those that a schema registry's serializers write.
#pragma once

#include <string_view>

#include "checks/lint/records/batch_rule.h"
#include "checks/lint/engine/family.h"
#include "checks/lint/passes/schema_ids.h"

namespace kparse::lint {

class SchemaTopics : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (f.records == 0 || f.batch.control || r.via == Via::snapshot) return;
    Topic* const t = topics_.of_topic(r);
    if (!t) return;
    t->keys.add(f.key_ids, f.records - f.null_keys);
    t->values.add(f.value_ids, f.records - f.null_values);
  }

 protected:
  struct Part {
    std::uint64_t all = 0;  ///< that aren't null
    SchemaIds ids;
    void add(const SchemaIds* more, std::int32_t n) noexcept {
      all += static_cast<std::uint64_t>(n) - (more ? more->doubtful() : 0);
      if (more) ids.add(*more);
    }
    [[nodiscard]] double share() const noexcept {
      return all > 0 ? static_cast<double>(ids.found()) / static_cast<double>(all) : 0;
    }
    void merge(const Part& other) {
      all += other.all;
      ids.add(other.ids);
    }
  };
  /// f(topic, "keys" or "values", part) for those where a prefix was seen.
  template <class F>
  void each(F f) {
    family_.head().topics_.each([&](const Usage& n, const Topic& t) {
      if (t.keys.ids.found() == 0 && t.values.ids.found() == 0) return;
      if (topic_of(n).starts_with("__")) return;  // Kafka's own: a name may have come after the records
      if (t.keys.ids.found() > 0) f(n, std::string_view("keys"), t.keys);
      if (t.values.ids.found() > 0) f(n, std::string_view("values"), t.values);
    });
  }

 private:
  struct Topic {
    Part keys, values;
    void merge(const Topic& other) {
      keys.merge(other.keys);
      values.merge(other.values);
    }
  };
  Family<SchemaTopics> family_{*this, desk_, these(Hook::end_batch)};
  Tallies<Topic> topics_{*this};
};

}  // namespace kparse::lint
