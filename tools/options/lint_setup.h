// SPDX-License-Identifier: MIT
// The options of lint, from the command line and the configuration file.
#pragma once

#include <string>
#include <vector>

#include "options/command.h"
#include "kparse/lint.h"
#include "options/lint/baseline.h"
#include "options/lint/settings.h"

namespace kparse::cli {

/// Searches for .kparse.toml, and reports the files of other users that it passes over. Returns "" if there is none.
[[nodiscard]] std::string search_config(Diagnostics&);

/// --config, --no-config: the file, read.
class ConfigOptions {
 public:
  void add(OptionTable&);
  /// False: what is wrong was said.
  [[nodiscard]] bool load(Context&, findings::Config&) const;
  /// The baseline that the configuration names, or "".
  [[nodiscard]] std::string baseline() const;

 private:
  [[nodiscard]] std::string file() const;

  std::string file_;
  bool none_ = false;
};

/// What rules there are, and how they are set.
class RuleOptions {
 public:
  void add(OptionTable&);
  [[nodiscard]] bool given() const noexcept { return !(select_.empty() && ignore_.empty() && set_.empty() && compacted_.empty()); }
  /// The command line's word counts more than the configuration's: its --select stands alone, the others are added.
  /// status_done, or the status to end with: what is wrong was said.
  [[nodiscard]] int load(Context&, std::string_view command, const findings::Config&, LintOptions&) const;

 private:
  std::vector<std::string> select_, ignore_, set_, compacted_;
};

}  // namespace kparse::cli
