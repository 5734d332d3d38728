// SPDX-License-Identifier: MIT
// The options that select records, the same in every command that has them.
#pragma once

#include "kparse/analysis/listing.h"
#include "options/option_table.h"
#include "process/library.h"

namespace kparse::cli {

/// Adds --key, --partition and --offset. `table` keeps a reference to `filter`.
/// `negative_is_any`: a negative partition or offset selects all, and is not an error.
void add_record_options(OptionTable& table, RecordFilter& filter, const char* group, bool negative_is_any = false);

}  // namespace kparse::cli
