// SPDX-License-Identifier: MIT
// Lints messages that come without a connection. It stands behind kparse/check.h and `kparse decode`.
#pragma once

#include <memory>
#include <vector>

#include "diagnose/diagnoser.h"
#include "kparse/lint.h"

namespace kparse::lint {

/// Each call returns the warnings and errors of its own bytes, and may throw std::bad_alloc.
class Checker {
 public:
  explicit Checker(const LintOptions& options);
  Checker(const Checker&) = delete;
  Checker& operator=(const Checker&) = delete;
  ~Checker();

  /// The message is a request or a response, or null for a request that its header names.
  [[nodiscard]] std::vector<Finding> message(const diagnose::MessageBytes& input);
  /// `via` decides whether they are judged as a producer's or as stored records.
  [[nodiscard]] std::vector<Finding> records(Bytes bytes, Via via);
  /// The error for a message that the schema does not have.
  [[nodiscard]] std::vector<Finding> unknown(Bytes bytes, int api_key, int version);

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

/// Writes the array that `decode`, C and Python give.
void write_findings(JsonWriter& out, const std::vector<Finding>& findings);

}  // namespace kparse::lint
