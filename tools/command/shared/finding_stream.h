// SPDX-License-Identifier: MIT
// Prints each finding when it first occurs, for traffic that is being captured now.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kparse/lint.h"
#include "options/command.h"
#include "options/lint/baseline.h"

namespace kparse::cli {

/// A stored capture that comes through a pipe must give the same output as its file. So findings from a pipe are held
/// until it shows itself to be live, by a recent packet time or by a pause.
class FindingStream final : public FindingListener {
 public:
  /// The arguments must outlive this object. The format must be text or ndjson.
  FindingStream(Context& context, findings::Baseline& known, const Cluster& cluster, Severity least);

  void on_finding(const Finding& finding, const Stamp& at) noexcept override;
  void on_overdue(const Finding& finding) noexcept override;
  /// For PipelineOptions::on_wait.
  void on_wait(std::int64_t waited_ns);
  /// Prints the findings that have gathered since the last call, except those that a more exact one explains.
  void release();
  /// Whether anything was printed.
  [[nodiscard]] bool printed() const noexcept { return printed_; }
  /// Removes what has been printed as text from these findings, so that the totals at the end do not repeat it.
  void omit_printed(std::vector<Finding>& findings) const;
  /// The highest severity among the released findings, apart from requests that were only overdue.
  [[nodiscard]] std::optional<Severity> worst(bool with_injected) const noexcept {
    return with_injected ? std::max(worst_, worst_injected_) : worst_;
  }

 private:
  static constexpr std::size_t max_remembered = 100'000;
  struct Held {
    Finding finding;
    bool prints, counts;
  };

  void add(const Finding& finding, bool prints, bool counts);
  void print(const Held& held);

  Context& context_;
  findings::Baseline& known_;
  const Cluster& cluster_;
  std::size_t named_topics_ = 0;  ///< How many names of `cluster_` the baseline has got.
  const Severity least_;
  bool live_, printed_ = false;
  std::size_t next_order_ = 0;
  std::set<std::string> overdue_;                              ///< Fingerprints.
  std::set<std::pair<std::uint64_t, std::string_view>> seen_;  ///< The newest connections, and their rules.
  std::map<std::size_t, std::string> texts_;                   ///< The messages printed as text, by Finding::order.
  std::set<const RuleInfo*> advised_;
  std::vector<Held> held_;
  std::optional<Severity> worst_, worst_injected_;
};

}  // namespace kparse::cli
