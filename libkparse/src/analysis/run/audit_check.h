// SPDX-License-Identifier: MIT
#pragma once

#include <cstddef>

#include "analysis/common/check_result.h"
#include "kparse/analysis/render.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis {

/// The audit's verdict for the release `target`. The summary must have an audit.
[[nodiscard]] CheckResult check_of_audit(const Summary& summary, const RenderOptions& options);

}  // namespace kparse::analysis
