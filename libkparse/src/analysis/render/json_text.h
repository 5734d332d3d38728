// SPDX-License-Identifier: MIT
// JSON for people: one member a line, indented, without the punctuation.
#pragma once

#include <string_view>

#include "kparse/analysis/output.h"
#include "analysis/render/text.h"

namespace kparse::analysis {

/// Writes the members of the object `json` as indented lines ("name  value"; short arrays of numbers on one line).
/// Text from captures is made printable. `json` must be valid; what is no object is written as it is. Memory: four
/// bytes an array, and the longest string.
void write_json_as_text(Output&, std::string_view json, int indent, const Painter&);

}  // namespace kparse::analysis
