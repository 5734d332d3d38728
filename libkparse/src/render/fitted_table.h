// SPDX-License-Identifier: MIT
// Tables for a terminal that may be too narrow for them.
#pragma once

#include <cstddef>

#include "render/table.h"
#include "render/text.h"

namespace kparse::analysis {

class Output;

/// Prints every cell in full, in lines of at most `width` columns. It tries, in this order: wrapping the text columns,
/// moving the trailing text columns below each row, and continuing the columns in further tables that repeat the key
/// columns. A name that is much longer than the others gets a line of its own. Only a word that is longer than `width`
/// overflows.
void print_fitted(const Table& table, Output& out, const Painter& paint, std::size_t indent, std::size_t width);

}  // namespace kparse::analysis
