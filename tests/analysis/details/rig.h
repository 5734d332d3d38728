// SPDX-License-Identifier: MIT
// One analyzer, wired as a Pipeline would wire it.
#pragma once

#include <optional>
#include <utility>

#include "analysis/common/model.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/summary.h"

namespace kparse::test {

/// Finishes the analyzer into a summary with one shard.
inline analysis::Summary summary_of(analysis::Analyzer& analyzer) {
  analysis::Summary summary;
  summary.shards.emplace_back();
  analyzer.finish(summary);
  return summary;
}

/// Gives each event to a model, and then to an analyzer of type A.
template <class A>
class Rig final : public Observer {
 public:
  /// `arguments` follow the model in A's constructor.
  template <class... Arguments>
  explicit Rig(const Arguments&... arguments) : analyzer_(model_, arguments...) {
    model_.events().add(analyzer_);
  }
  Rig(const Rig&) = delete;
  Rig& operator=(const Rig&) = delete;

  [[nodiscard]] Cluster& cluster() noexcept { return cluster_; }
  [[nodiscard]] analysis::Summary finish() { return summary_of(analyzer_); }
  /// The same, for a result that is a member of the shard.
  template <class T>
  [[nodiscard]] T finish(std::optional<T> analysis::Shard::* result) {
    return std::move(finish().shards.front().*result).value();
  }

#define KPARSE_EVENT(name, parameters, arguments) \
  void name parameters override { model_.events().name arguments; }
#include "kparse/events.def"

 private:
  Cluster cluster_;
  model::Model model_{cluster_};
  A analyzer_;
};

}  // namespace kparse::test
