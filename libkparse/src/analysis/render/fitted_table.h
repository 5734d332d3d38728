// SPDX-License-Identifier: MIT
// Tables for a terminal that may be too narrow for them.
#pragma once

#include <cstddef>
#include <cstdint>

#include "analysis/render/table.h"
#include "analysis/render/text.h"

namespace kparse::analysis {

class Output;

/// What happens to the columns that do not fit.
enum class Overflow : std::uint8_t {
  split,  ///< They continue in further tables, which repeat the key columns.
  drop,   ///< They are left out: first those without any value, and then the last ones. Key columns stay.
};

/// Prints cells in full, in lines of at most `width` columns. It tries, in this order: wrapping the text columns,
/// moving the trailing text columns below each row, and `overflow`. A name that is much longer than the others gets a
/// line of its own. Only a word that is longer than `width` exceeds it.
void print_fitted(const Table& table, Output& out, const Painter& paint, std::size_t indent, std::size_t width,
                  Overflow overflow);

}  // namespace kparse::analysis
