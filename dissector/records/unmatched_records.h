// SPDX-License-Identifier: GPL-2.0-or-later
// The batches of a response whose request is not in the capture.
#pragma once

#include <span>

#include "compat.h"
#include "record_set.h"

namespace kparse::dissector {

/// `bytes` are those of the message, from its size field. Valid until the next call. It is empty if the packet has
/// other records, so that their fields keep their values.
[[nodiscard]] std::span<const RecordSet> unmatched_sets(const Pdu& message, Bytes bytes, const packet_info* pinfo);

/// `tvb` holds the message, and `tree` is its own.
void add_unmatched_records(const Pdu& message, tvbuff_t* tvb, Bytes bytes, packet_info* pinfo, proto_tree* tree);

}  // namespace kparse::dissector
