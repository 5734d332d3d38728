// SPDX-License-Identifier: MIT
// Findings that are known already, and stay quiet.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>

#include "cli/library.h"
#include "kparse/analysis/findings.h"

namespace kparse::findings {

class Baseline {
 public:
  /// "" or what is wrong with the file.
  [[nodiscard]] std::string read(const std::string& file);
  [[nodiscard]] bool has(const Finding& f) const;
  [[nodiscard]] std::size_t size() const noexcept { return known_.size() + harmless_.size() + version_1_.size(); }

 private:
  std::set<std::string> known_;
  std::set<std::string> harmless_;  ///< Entries that hide only harmless findings.
  /// Version 1 entries by rule, client, API, topic and group, with the error codes that their messages name (0: none).
  std::map<std::string, std::set<int>> version_1_;
};

/// The content of a baseline file: JSON, sorted, so that a change shows in a diff.
[[nodiscard]] std::string baseline_text(std::span<const Finding>);

}  // namespace kparse::findings
