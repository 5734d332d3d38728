// SPDX-License-Identifier: GPL-2.0-or-later
// A records field as a tree: batches, records, headers; what was compressed in a data tab of its own.
#pragma once

#include "compat.h"
#include "record_set.h"

namespace kparse::dissector {

/// Any field of batches or records is asked for, under a new or an old name.
[[nodiscard]] bool records_asked_for();
void forget_record_wants() noexcept;

/// The set's bytes stand at `at` of `tvb`.
void add_records(tvbuff_t*, int at, const RecordSet&, packet_info*, proto_tree*);

}  // namespace kparse::dissector
