// SPDX-License-Identifier: MIT
// Differences, written.
#pragma once

#include <vector>

#include "analysis/diff/compare.h"
#include "kparse/json.h"
#include "render/output.h"
#include "render/text.h"

namespace kparse::diff {

/// `"diff":[...]`, of an open object.
void write_diff(JsonWriter&, const std::vector<Difference>&);
/// For people.
void print_diff(cli::Output&, const cli::Painter&, const std::vector<Difference>&, bool profiles);

}  // namespace kparse::diff
