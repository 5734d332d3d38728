// SPDX-License-Identifier: MIT
// What usually lies behind each cause. The table is fixed, so it claims nothing about a capture.
#pragma once

#include <string_view>
#include <vector>

#include "kparse/analysis/incidents.h"

namespace kparse::analysis::incidents {

/// Empty for a cause whose reason the packets always state. Settings have the Java client's names.
[[nodiscard]] std::vector<CommonReason> common_reasons_for(std::string_view cause);

}  // namespace kparse::analysis::incidents
