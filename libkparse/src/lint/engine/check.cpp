// SPDX-License-Identifier: MIT
#include "kparse/check.h"

#include <ostream>

#include "lint/engine/checker.h"

namespace kparse {
namespace {

std::vector<Finding> faults_among(std::vector<Finding> findings) {
  std::erase_if(findings, [](const Finding& finding) { return !lint::is_fault_of_bytes(finding); });
  return findings;
}

}  // namespace

std::vector<Finding> check_request(Bytes bytes, const LintOptions& options) {
  return faults_among(lint::Checker(options).message({.bytes = bytes}));
}

std::vector<Finding> check_response(Bytes bytes, int api_key, int version, const LintOptions& options) {
  lint::Checker checker(options);
  const Api* const api = find_api(api_key);
  if (api == nullptr || !api->response->versions.has(version)) return checker.unknown(bytes, api_key, version);
  return faults_among(checker.message({.bytes = bytes, .message = api->response, .version = version}));
}

std::vector<Finding> check_records(Bytes bytes, const LintOptions& options) {
  return faults_among(lint::Checker(options).records(bytes, Via::produce));
}

std::string to_string(const Finding& finding) {
  std::string text =
      std::string(name_of(finding.severity())) + ' ' + std::string(finding.rule->id) + ": " + finding.message;
  for (const Mistake& mistake : finding.mistakes) (text += '\n' + excerpt_text(mistake)).pop_back();
  return text;
}

std::ostream& operator<<(std::ostream& out, const Finding& finding) { return out << to_string(finding); }

}  // namespace kparse
