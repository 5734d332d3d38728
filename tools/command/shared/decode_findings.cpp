// SPDX-License-Identifier: MIT
#include "command/shared/decode_findings.h"

#include <algorithm>

#include "base/support/format.h"

namespace kparse::cli {
namespace {

LintOptions lint_options(const RecordOptions& records) {
  LintOptions options;
  options.records = records;
  return options;
}

}  // namespace

DecodeFindings::DecodeFindings(const RecordOptions& records, std::optional<Severity> fail_on)
    : checker_(lint_options(records)), fail_on_(fail_on) {}

void DecodeFindings::prepare(const std::vector<FoundMessage>& messages) {
  std::vector<diagnose::MessageBytes> inputs;
  for (const FoundMessage& found : messages)
    if (found.message != nullptr) inputs.push_back(found.for_diagnosis());
  std::vector<std::vector<Finding>> lists = checker_.messages(inputs);
  auto next = lists.begin();
  prepared_.clear();
  for (const FoundMessage& found : messages) {
    prepared_.push_back(found.message != nullptr ? std::move(*next++) : std::vector<Finding>());
    // The rules would blame the sender for the bytes that were not pasted.
    if (found.abbreviated)
      std::erase_if(prepared_.back(), [](const Finding& finding) {
        return finding.rule->scope != RuleScope::batch && finding.rule->scope != RuleScope::record &&
               !finding.mistakes.empty();
      });
  }
}

void DecodeFindings::select(std::size_t index) { keep(std::move(prepared_[index])); }

void DecodeFindings::check(const FoundMessage& found) { keep(checker_.message(found.for_diagnosis())); }

void DecodeFindings::check_records(Bytes bytes) { keep(checker_.records(bytes, Via::fetch)); }

void DecodeFindings::keep(std::vector<Finding> findings) {
  findings_ = std::move(findings);
  failed_ = failed_ || std::ranges::any_of(findings_, [this](const Finding& finding) { return fails(finding); });
}

bool DecodeFindings::locates_failure() const noexcept {
  return std::ranges::any_of(findings_, [](const Finding& finding) { return !finding.mistakes.empty(); });
}

bool DecodeFindings::names_mistake() const noexcept {
  return std::ranges::any_of(findings_, [](const Finding& finding) {
    return !finding.mistakes.empty() && finding.mistakes[0].kind != "unexplained" && finding.mistakes[0].kind != "crc";
  });
}

void DecodeFindings::write_member(JsonWriter& out) const {
  if (findings_.empty()) return;
  out.key("findings");
  lint::write_findings(out, findings_);
}

void DecodeFindings::write_line(analysis::Output& out, std::string_view object) const {
  if (findings_.empty() || !object.ends_with('}')) {
    out.write(object);
    return out.write('\n');
  }
  JsonWriter list;
  lint::write_findings(list, findings_);
  if (!list.ok()) throw_no_memory();
  object.remove_suffix(1);
  out.write(object);
  out.write(format_text("{}\"findings\":{}}}\n", object == "{" ? "" : ",", list.view()));
}

void DecodeFindings::print(Diagnostics& out, const std::string& label, bool fatal) const {
  for (const Finding& finding : findings_) {
    std::string excerpts;
    for (const Mistake& mistake : finding.mistakes) excerpts += excerpt_text(mistake);
    const bool explains_failure = fatal && finding.severity() == Severity::error && lint::is_fault_of_bytes(finding);
    out.illustrated(fails(finding) || explains_failure, label,
                    format_text("{} {}: {}", name_of(finding.severity()), finding.rule->id, finding.message), excerpts);
  }
}

}  // namespace kparse::cli
