// SPDX-License-Identifier: MIT
// Findings that are known already, and stay quiet.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>

#include "analysis/findings/fingerprint.h"
#include "process/library.h"
#include "kparse/analysis/findings.h"
#include "kparse/analysis/topics.h"
#include "kparse/cluster.h"

namespace kparse::findings {

/// An entry with "harmless":true hides only findings of severity info, and faults that the proxy injected.
class Baseline {
 public:
  /// "" or what is wrong with the file.
  [[nodiscard]] std::string read(const std::string& file);
  /// From now on, entries with one of these topic ids also match findings with its name.
  void name_topics(const analysis::TopicNames& names);
  void name_topics(const Cluster& cluster);
  [[nodiscard]] bool has(const Finding& f) const;
  [[nodiscard]] std::size_t size() const noexcept { return known_.size() + harmless_.size() + version_1_.size(); }

 private:
  [[nodiscard]] bool has_entry(const Finding& f, const std::string& topic) const;
  [[nodiscard]] bool has_entry(const Finding& f, const analysis::FindingParts& parts) const;

  std::map<std::string, analysis::TopicNames::key_type> unnamed_;  ///< The entries' topics that may be ids.
  std::multimap<std::string, std::string> ids_by_name_;            ///< A recreated topic has several.
  std::set<std::string> known_;
  std::set<std::string> harmless_;  ///< Entries that hide only harmless findings.
  /// Version 1 entries by rule, client, API, topic and group, with the error codes that their messages name (0: none).
  std::map<std::string, std::set<int>> version_1_;
};

/// The content of a baseline file: JSON, sorted, so that a change shows in a diff.
/// It lists all findings of the run, including those that an earlier baseline hides. If no request is selected, the
/// command keeps an existing file and exits with status 3.
[[nodiscard]] std::string baseline_text(std::span<const Finding>);

}  // namespace kparse::findings
