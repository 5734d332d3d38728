// SPDX-License-Identifier: MIT
// The types of the members of a JSON report.
#pragma once

#include <string>

#include "base/support/json_dom.h"

namespace kparse::analysis::diff {

/// Names the first member that has the wrong type, or returns "". Reports of other releases have other members, so
/// missing and unknown ones are accepted.
/// A wrong type gives exit status 3.
[[nodiscard]] std::string wrong_member(const JsonValue& report);

}  // namespace kparse::analysis::diff
