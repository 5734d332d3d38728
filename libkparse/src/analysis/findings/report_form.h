// SPDX-License-Identifier: MIT
// People attach reports, saved summaries and baselines to tickets, so the findings in them have no bytes of records.
#pragma once

#include <string>

#include "kparse/analysis/summary.h"
#include "kparse/lint.h"

namespace kparse::analysis {

[[nodiscard]] inline const std::string& report_message_of(const Finding& finding) noexcept {
  return finding.report_message.empty() ? finding.message : finding.report_message;
}

/// Removes what the message quotes, and the bytes of its mistakes. Throws std::bad_alloc.
void remove_content(Finding& finding);
/// The same for all its findings.
void remove_content(Summary& summary);
/// The same for a summary that 0.7.0 or an earlier release stored, whose messages do not mark what they quote.
void remove_unmarked_content(Summary& summary);

}  // namespace kparse::analysis
