// SPDX-License-Identifier: MIT
// The options of lint and one run of it, for the commands lint and proxy.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "kparse/analysis/pipeline.h"
#include "options/command.h"
#include "options/lint/baseline.h"
#include "options/lint_setup.h"

namespace kparse::cli {

class FindingStream;

/// The functions return an ExitStatus and print their errors.
class LintRun {
 public:
  /// Reads the input as Pipeline::run() does.
  using Analyze = std::function<Status(const PipelineOptions&, const AnalyzerOptions&, Summary&)>;

  void add_options(OptionTable& table);
  /// Checks the options, and reads the configuration and the baseline.
  [[nodiscard]] int load(Context& context, std::string_view command);
  /// After load(): judges a client's bytes as `kparse decode` does.
  void be_strict();
  /// Prints the findings, those of live traffic also as they occur, and applies --fail-on.
  [[nodiscard]] int run(Context& context, const RecordOptions& records, const Analyze& analyze);

 private:
  /// Removes what the baseline lists, and prints the rest.
  void show(Context& context, Summary& summary, const FindingStream& stream) const;
  [[nodiscard]] bool lists_infos() const noexcept;
  [[nodiscard]] bool fails(const Findings& found) const;

  RuleOptions rules_;
  ConfigOptions config_;
  std::string baseline_, write_baseline_;
  std::optional<std::string> fail_on_text_;
  bool all_ = false, allow_injected_ = false;

  LintOptions options_;
  findings::FailOn fail_on_;
  findings::Baseline known_;
};

}  // namespace kparse::cli
