// SPDX-License-Identifier: MIT
#include "analysis/run/selected_findings.h"

#include <new>
#include <utility>

#include "analysis/pipeline/selected_traffic.h"

namespace kparse::analysis {

SelectedFindings::SelectedFindings(const PipelineOptions& options, const Cluster& cluster, FindingListener& next)
    : cluster_(cluster), next_(next) {
  run_.selected = selected_traffic(options);
}

bool SelectedFindings::is_selected(const Finding& finding) noexcept try {
  // Renewing it only after growth by this share keeps the time linear in the number of relations.
  constexpr std::size_t growth_divisor = 64;
  if (const std::size_t known = tracker_->size() + cluster_.topics();
      !concern_ || known > known_ + known_ / growth_divisor) {
    TopicNames names;
    cluster_.each_topic([&names](const auto& id, const std::string& name) { names.emplace(id, name); });
    concern_.emplace(run_, tracker_->relations(), std::move(names));
    known_ = known;
  }
  return concern_->of(parties_of(finding)) == Concerns::yes;
} catch (const std::bad_alloc&) {
  return true;
}

}  // namespace kparse::analysis
