// SPDX-License-Identifier: MIT
// What lint says about the bytes that kparse decode was given.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checks/lint/engine/checker.h"
#include "kparse/analysis/output.h"
#include "kparse/json.h"
#include "paste/readings.h"
#include "process/diagnostics.h"

namespace kparse::cli {

class DecodeFindings {
 public:
  /// `fail_on` is the least severity that fails the command, if any does.
  DecodeFindings(const RecordOptions& records, std::optional<Severity> fail_on);

  /// Checks the identified messages together, so that a response is judged with its request.
  void prepare(const std::vector<FoundMessage>& messages);

  // Each replaces the findings of the last call.
  /// `index` is that of a message in the last prepare().
  void select(std::size_t index);
  void check(const FoundMessage& found);
  void check_records(Bytes bytes);
  void clear() noexcept { findings_.clear(); }

  /// Whether a finding says what the mistake is or where decoding stopped.
  [[nodiscard]] bool locates_failure() const noexcept;
  /// Whether a finding names a known mistake other than a wrong CRC.
  [[nodiscard]] bool names_mistake() const noexcept;
  /// Whether a finding of any call so far meets --fail-on.
  [[nodiscard]] bool failed() const noexcept { return failed_; }

  /// Writes the member "findings", unless there are none.
  void write_member(JsonWriter& out) const;
  /// Writes a JSON object, or the end of one, as a line with that member added.
  void write_line(analysis::Output& out, std::string_view object) const;
  /// `fatal`: the bytes did not decode.
  void print(Diagnostics& out, const std::string& label, bool fatal) const;

 private:
  void keep(std::vector<Finding> findings);
  [[nodiscard]] bool fails(const Finding& finding) const noexcept {
    return fail_on_ && finding.severity() >= *fail_on_ && lint::is_fault_of_bytes(finding);
  }

  lint::Checker checker_;
  std::optional<Severity> fail_on_;
  std::vector<std::vector<Finding>> prepared_;
  std::vector<Finding> findings_;
  bool failed_ = false;
};

}  // namespace kparse::cli
