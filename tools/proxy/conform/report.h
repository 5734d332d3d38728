// SPDX-License-Identifier: MIT
// The result of a run, for people and for programs.
#pragma once

#include "kparse/json.h"
#include "process/file_output.h"
#include "proxy/conform/run.h"

namespace kparse::conform {

/// One table, and then the reasons.
void write_text(const Run& run, cli::FileOutput& out, bool color);
/// The members of an object that is open.
void write_json(const Run& run, JsonWriter& json);
/// An inconclusive scenario is an <error>, because CI systems take a skipped test for a good one.
void write_junit(const Run& run, cli::FileOutput& out);

}  // namespace kparse::conform
