// SPDX-License-Identifier: MIT
// Lints messages that come without a connection. It stands behind kparse/check.h and `kparse decode`.
#pragma once

#include <span>
#include <vector>

#include "checks/diagnose/diagnoser.h"
#include "kparse/interpreter.h"
#include "kparse/lint.h"

namespace kparse::lint {

/// Each call returns the warnings and errors of its own bytes, the worst first, and may throw std::bad_alloc.
class Checker {
 public:
  explicit Checker(LintOptions options) : options_(std::move(options)) {}

  /// Messages of one connection, in their order. Each is a request or a response, or null for a request that its
  /// header names. A response belongs to the earlier request with its correlation id. Returns a list for each message.
  [[nodiscard]] std::vector<std::vector<Finding>> messages(std::span<const diagnose::MessageBytes> inputs);
  [[nodiscard]] std::vector<Finding> message(const diagnose::MessageBytes& input);
  /// `via` decides whether they are judged as a producer's or as stored records.
  [[nodiscard]] std::vector<Finding> records(Bytes bytes, Via via);
  /// The error for a message that the schema does not have.
  [[nodiscard]] std::vector<Finding> unknown(Bytes bytes, int api_key, int version);

 private:
  LintOptions options_;
  InterpreterPrograms programs_;
};

/// False if the finding only describes what correct bytes say: the broker's error code or throttle time, or the
/// client's choice of an old version. An encoder must be able to write these, so they fail no check.
[[nodiscard]] bool is_fault_of_bytes(const Finding& finding) noexcept;

/// Writes the array that `decode`, C and Python give.
void write_findings(JsonWriter& out, const std::vector<Finding>& findings);

}  // namespace kparse::lint
