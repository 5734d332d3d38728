// SPDX-License-Identifier: MIT
// --fail-on-incident, for report and merge.
#pragma once

#include <set>
#include <string>

#include "options/command.h"

namespace kparse::cli {

class IncidentGate {
 public:
  void declare(OptionTable& table);
  [[nodiscard]] bool given() const noexcept { return given_; }
  /// lint's --fail-on abbreviates this option, and its severity is then taken for a file.
  void explain_missing_files(Context& context, const std::vector<std::string>& inputs) const;
  /// Returns why a kind is unknown or seems to be among the inputs, or "".
  [[nodiscard]] std::string check(const std::vector<std::string>& inputs) const;
  /// The exit status, given that of reading the input. It prints the reason for a status of its own.
  [[nodiscard]] int status_for(Context& context, const Summary& summary, int status) const;

 private:
  bool given_ = false;
  std::set<std::string> kinds_;  ///< Their events fail too.
  bool allow_injected_ = false;
};

}  // namespace kparse::cli
