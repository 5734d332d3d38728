// SPDX-License-Identifier: MIT
// The options that give a run its share of the connections.
#pragma once

#include "kparse/analysis/options.h"
#include "options/option_table.h"
#include "process/library.h"

namespace kparse::cli {

/// `table` keeps a reference to `split`.
void add_split_options(OptionTable& table, Split& split);

}  // namespace kparse::cli
