// SPDX-License-Identifier: MIT
// From bytes to findings in one call, for the unit tests of a client, a proxy or a broker:
//
//   for (const kparse::Finding& finding : kparse::check_request(bytes)) ADD_FAILURE() << finding;
//
// The rules are those of lint that need no other traffic. Warnings and errors are returned, the worst first. Bytes
// that cannot be checked, such as an unknown API or version, are an error too. The functions keep no state, may be
// called on any thread, and throw only std::bad_alloc.
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

#include "kparse/lint.h"

namespace kparse {

/// `bytes` are one request as it is sent: its size field, its header and its body.
[[nodiscard]] std::vector<Finding> check_request(Bytes bytes, const LintOptions& options = {});
/// Likewise. A response does not name its API and version, so pass those of its request.
[[nodiscard]] std::vector<Finding> check_response(Bytes bytes, int api_key, int version,
                                                  const LintOptions& options = {});
/// A request and its response, each with its size field. Besides the findings of both, it finds a response that does
/// not fit the request, such as one with another correlation id or without a partition. `places[0].packet` of a finding
/// is 1 for the request and 2 for the response. For a Produce request with acks=0, pass no bytes as the response.
[[nodiscard]] std::vector<Finding> check_exchange(Bytes request, Bytes response, const LintOptions& options = {});
/// `bytes` are the records of one partition, as a producer sends them. Offsets count from their first byte.
[[nodiscard]] std::vector<Finding> check_records(Bytes bytes, const LintOptions& options = {});

/// "error KP-TAGBUF: Metadata v12: ...", and on further lines the excerpt of each mistake.
[[nodiscard]] std::string to_string(const Finding& finding);
std::ostream& operator<<(std::ostream& out, const Finding& finding);

}  // namespace kparse
