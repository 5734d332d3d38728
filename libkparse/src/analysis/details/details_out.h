// SPDX-License-Identifier: MIT
// What `report --details` adds, written.
#pragma once

#include "analysis/details/everything.h"
#include "analysis/details/reader.h"
#include "analysis/groups/group_out.h"
#include "render/output.h"
#include "render/text.h"

namespace kparse::details {

/// `"details":{...}` of an open object.
void write_details(JsonWriter&, const Everything&);
/// For people: each section only where there is something.
void print_details(cli::Output&, const cli::Painter&, const Everything&);

}  // namespace kparse::details
