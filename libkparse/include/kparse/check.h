// SPDX-License-Identifier: MIT
// From bytes to findings in one call, for the unit tests of a client, a proxy or a broker:
//
//   for (const kparse::Finding& finding : kparse::check_request(bytes)) ADD_FAILURE() << finding;
//
// The rules are those of lint that judge a message by itself. Warnings and errors are returned, the worst first. Bytes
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
/// `bytes` are the records of one partition, as a producer sends them. Offsets count from their first byte.
[[nodiscard]] std::vector<Finding> check_records(Bytes bytes, const LintOptions& options = {});

/// "error KP-TAGBUF: Metadata v12: ...", and on further lines the excerpt of each mistake.
[[nodiscard]] std::string to_string(const Finding& finding);
std::ostream& operator<<(std::ostream& out, const Finding& finding);

}  // namespace kparse
