// SPDX-License-Identifier: MIT
#include "analysis/findings/report_form.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace kparse::analysis {
namespace {

template <class Change>
void change_findings(Summary& summary, const Change& change) {
  const auto in_shards = [&change](Summary& of) {
    for (Shard& shard : of.shards) {
      if (!shard.findings) continue;
      std::ranges::for_each(shard.findings->findings, change);
      std::ranges::for_each(shard.findings->undecided, change);
    }
  };
  in_shards(summary);
  std::ranges::for_each(summary.unselected, in_shards);
}

/// The rules that quoted text, and those that quoted hex digits, in releases up to 0.7.0. These lists never grow.
constexpr std::array<std::string_view, 5> quoted_text = {"KP-FRAME-DESYNC", "KP-FRAME-HTTP", "KP-HDR-CONNECT",
                                                         "KP-HDR-DLT", "KP-HDR-TRACE-BAD"};
constexpr std::array<std::string_view, 3> quoted_hex = {"KP-FRAME-TRAIL", "KP-UTF8", "KP-VARINT-RANGE"};

/// Removes each ": 6f 72 ...".
void remove_hex_lists(std::string& message) {
  const auto has_byte_at = [&message](std::size_t at) {
    const std::size_t end = std::min(message.find_first_not_of("0123456789abcdef", at + 1), message.size());
    return at < message.size() && message[at] == ' ' && end == at + 3;
  };
  for (std::size_t at = message.find(':'); at != std::string::npos; at = message.find(':', at + 1)) {
    std::size_t end = at + 1;
    while (has_byte_at(end)) end += 3;
    if (end > at + 1) message.erase(at, end - at + (message.compare(end, 4, " ...") == 0 ? 4 : 0));
  }
}

void remove_broker_message(std::string& message) {
  const std::size_t start = std::min(message.find(" The broker says \""), message.find(" Of record "));
  const std::size_t end = message.rfind('"');
  if (start != std::string::npos && end != std::string::npos && end > start)
    message.erase(start, end - start + (message.compare(end, 2, "\".") == 0 ? 2 : 1));
}

void remove_unmarked(Finding& finding) {
  const RuleInfo& rule = *finding.rule;
  if (std::ranges::count(quoted_text, rule.id) > 0)
    finding.message = (finding.topic.empty() ? "" : finding.topic + ": ") + std::string(rule.condition);
  if (const std::size_t at = finding.message.find(" does not match "); rule.id == "KP-SR-MISMATCH") {
    const std::size_t details = finding.message.find(": ", at);
    if (details != std::string::npos) finding.message.replace(details, std::string::npos, ".");
  }
  if (std::ranges::count(quoted_hex, rule.id) > 0) remove_hex_lists(finding.message);
  if (finding.api == "Produce" || finding.api.empty()) remove_broker_message(finding.message);
  remove_content(finding);
}

}  // namespace

void remove_content(Finding& finding) {
  if (!finding.report_message.empty()) finding.message = std::exchange(finding.report_message, {});
  // After a wrong length, any field may consist of a record's bytes.
  for (Mistake& mistake : finding.mistakes) {
    std::ranges::fill(mistake.excerpt, '*');
    mistake.expected.clear();
  }
}

void remove_content(Summary& summary) {
  change_findings(summary, [](Finding& finding) { remove_content(finding); });
}

void remove_unmarked_content(Summary& summary) { change_findings(summary, remove_unmarked); }

}  // namespace kparse::analysis
