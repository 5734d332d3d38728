// SPDX-License-Identifier: MIT
#include "kparse/check.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <ostream>

#include "base/support/sort_rows.h"
#include "checks/lint/engine/checker.h"
#include "kparse/api_key.h"
#include "stream/frame/fit.h"
#include "stream/frame/produce_acks.h"

namespace kparse {
namespace {

constexpr std::size_t size_field = 4;

std::vector<Finding> faults_among(std::vector<Finding> findings) {
  std::erase_if(findings, [](const Finding& finding) { return !lint::is_fault_of_bytes(finding); });
  return findings;
}

/// A broker refuses a version of ApiVersions that it lacks in version 0, so that one need not be in the schema.
bool is_refused_version(const RequestHeader& request, Bytes response) {
  constexpr std::size_t size_and_id = size_field + 4;
  if (request.api == nullptr || request.known || response.size() < size_and_id) return false;
  const Bytes body = response.subspan(size_and_id);
  return frame::response_layout(*request.api, request.version, body, body.size()) != request.version;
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

std::vector<Finding> check_exchange(Bytes request, Bytes response, const LintOptions& options) {
  const Bytes content = request.subspan(std::min(size_field, request.size()));
  const RequestHeader header = decode_request_header(content);
  const bool is_refused = is_refused_version(header, response);
  // Nothing then says what the response is, and no option may hide that it went unchecked.
  if (!(header.known || is_refused) || header.error || load_be<std::uint32_t>(request.data()) != content.size())
    return check_request(request);
  if (response.empty() && header.api_key == api_key::produce &&
      acks_of(header.version, header.api->request->flexible.has(header.version), content.subspan(header.size)) == 0)
    return check_request(request, options);
  // In place of a request that cannot be read: version 0, with its correlation id and a null client id.
  const std::uint8_t stand_in[] = {
      0, 0, 0, 10, 0, api_key::api_versions, 0, 0, content[4], content[5], content[6], content[7], 0xff, 0xff};
  const diagnose::MessageBytes messages[] = {{.bytes = is_refused ? Bytes(stand_in) : request},
                                             {.bytes = response,
                                              .message = header.api->response,
                                              .version = is_refused ? 0 : header.version,
                                              .correlation_id = header.correlation_id}};
  std::vector<Finding> findings;
  for (std::vector<Finding>& list : lint::Checker(options).messages(messages))
    std::ranges::move(list, std::back_inserter(findings));
  sort_rows(findings, std::greater{}, &Finding::severity);
  return faults_among(std::move(findings));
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
