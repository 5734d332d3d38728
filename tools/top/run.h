// SPDX-License-Identifier: MIT
// Reads files, a pipe or live traffic into a Display.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kparse/analysis/options.h"
#include "kparse/analysis/status.h"
#include "top/display.h"
#include "top/monitor.h"

namespace kparse::top {

/// Reads `reading.live` if it is set, and otherwise `files`. `speed` is that of a replay; without it there is no
/// waiting. Throws std::bad_alloc.
[[nodiscard]] Status run(const PipelineOptions& reading, const std::vector<std::string>& files,
                         const Monitor::Options& options, std::optional<double> speed, Display& display);

}  // namespace kparse::top
