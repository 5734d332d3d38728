// SPDX-License-Identifier: MIT
// What is counted by topic and header name.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "checks/lint/records/batch_rule.h"

namespace kparse::lint {

/// Bounded: the first names of a topic. Allocates for a new name only.
class HeaderTallies {
 public:
  explicit HeaderTallies(Rule& r) : room_(r, "a topic's headers", 64), topics_(r) {}

  struct Name {
    std::string text;
    std::int32_t most = 0;  ///< in one record
    Tally tally;
    std::uint64_t produced = 0;  ///< The part of `tally` that was in Produce requests.
  };

  Name* get(const RecordsSeen& field, std::string_view name) {
    Names* const topic = topics_.of_topic(field);
    if (!topic) return nullptr;
    std::vector<Name>* const names = &topic->all;
    const auto there = std::ranges::find(*names, name, &Name::text);
    if (there != names->end()) return &*there;
    if (!room_.beside(names->size())) return nullptr;
    names->emplace_back().text = name;
    return &names->back();
  }
  /// f(topic, Name&)
  template <class F>
  void each(F f) {
    topics_.each([&](const Usage& n, Names& names) {
      for (Name& name : names.all) f(n, name);
    });
  }

 private:
  struct Names {
    std::vector<Name> all;
    void merge(const Names& other) {
      for (const Name& name : other.all) {
        const auto known = std::ranges::find(all, name.text, &Name::text);
        Name& sum = known != all.end() ? *known : all.emplace_back();
        sum.text = name.text;
        sum.most = std::max(sum.most, name.most);
        sum.tally.merge(name.tally);
        sum.produced += name.produced;
      }
    }
  };
  Room room_;
  Tallies<Names> topics_;
};

}  // namespace kparse::lint
