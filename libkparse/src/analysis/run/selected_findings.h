// SPDX-License-Identifier: MIT
// Passes on the findings that concern the selection as they occur.
#pragma once

#include <optional>

#include "analysis/common/concern.h"
#include "analysis/run/relation_tracker.h"

namespace kparse::analysis {

/// A finding whose link to the selection shows only later is missed here, but is among the final ones.
class SelectedFindings final : public FindingListener {
 public:
  /// `cluster` and `next` must outlive this object.
  SelectedFindings(const PipelineOptions& options, const Cluster& cluster, FindingListener& next);

  /// Call it before the first finding.
  void use(const RelationTracker& tracker) noexcept { tracker_ = &tracker; }

  void on_finding(const Finding& finding, const Stamp& at) noexcept override {
    if (is_selected(finding)) next_.on_finding(finding, at);
  }
  void on_overdue(const Finding& finding) noexcept override {
    if (is_selected(finding)) next_.on_overdue(finding);
  }

 private:
  [[nodiscard]] bool is_selected(const Finding& finding) noexcept;

  RunStats run_;
  const Cluster& cluster_;
  FindingListener& next_;
  const RelationTracker* tracker_ = nullptr;
  std::optional<Concern> concern_;
  std::size_t known_ = 0;  ///< The relations and names when `concern_` was made.
};

}  // namespace kparse::analysis
