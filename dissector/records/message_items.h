// SPDX-License-Identifier: GPL-2.0-or-later
// Messages of magic 0 and 1, and those of the KIP-82 drafts, as items.
#pragma once

#include "record_items.h"

namespace kparse::dissector {

/// A batch and a message inside a compressed one have different fields for the same bits.
struct AttributeFields {
  int attributes, codec, timestamp_type, unused;
};
/// `message` starts with its offset, has at least 18 bytes, and stands at `at`.
void add_message_attributes(const ItemWriter&, const AttributeFields&, Bytes message, int at);

/// What follows the attributes of a compressed message that stands in a record set at `place.at`.
void add_wrapper_message(const RecordWants&, const Batch&, Bytes message, const RecordPlace& place, proto_tree*);
/// The same for an uncompressed message, which is its own record.
void add_plain_message(const RecordWants&, const Batch&, const Record&, Bytes message, const RecordPlace& place,
                       proto_tree*);

/// A message inside a compressed one.
void add_inner_message(const RecordWants&, const Batch&, const RecordRow&, const RecordPlace&, proto_tree*);

}  // namespace kparse::dissector
