// SPDX-License-Identifier: MIT
// The options that say what a report has, and the analyzers that they describe.
#pragma once

#include <cstdint>

#include "kparse/analysis/parts.h"
#include "options/command.h"
#include "options/header_setup.h"
#include "options/lint_setup.h"

namespace kparse::cli {

inline constexpr Takes report_takes =
    Takes::captures | Takes::limits | Takes::separate | Takes::split | Takes::headers | Takes::schemas;

/// What the text of a brief report says in place of its findings.
inline constexpr const char* brief_report_note =
    "With --brief, incidents and findings are skipped, and all counts include replication traffic.";

/// The functions that return an ExitStatus print their errors.
class ReportSetup {
 public:
  /// `table` must outlive the use of this object.
  void add_options(OptionTable& table);
  /// Reads the configuration and the header register.
  [[nodiscard]] int load(Context& context);

  // After load().
  [[nodiscard]] const AnalyzerOptions& analyzers() const noexcept { return analyzers_; }
  [[nodiscard]] RenderOptions view() const;
  [[nodiscard]] int analyze(Context& context, const std::vector<std::string>& captures, Summary& summary) const;
  /// The same for all captures, with what it takes to save the result.
  [[nodiscard]] int analyze(Context& context, Part& part) const;

 private:
  [[nodiscard]] std::vector<std::string> typed(std::initializer_list<const char*> options) const;
  [[nodiscard]] std::vector<std::string> selection() const;

  bool detailed_ = false, lint_ = false, brief_ = false, all_ = false;
  std::uint64_t max_event_bytes_ = Part::default_max_event_bytes;
  std::int64_t max_lag_ns_ = 0;
  const OptionTable* table_ = nullptr;
  RuleOptions rules_;
  ConfigOptions config_;
  HeaderSetup headers_;
  AnalyzerOptions analyzers_;
};

void add_max_lag(OptionTable& table, std::int64_t& max_lag_ns);

}  // namespace kparse::cli
