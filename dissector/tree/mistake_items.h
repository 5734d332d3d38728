// SPDX-License-Identifier: GPL-2.0-or-later
// Expert items that name the mistake in a message or a batch that does not decode.
#pragma once

#include "compat.h"
#include "pdu.h"

namespace kparse::dissector {

void register_mistake_items(int proto);

/// `tvb` holds the message from its size field on. `trouble`: an expert item about its decoding was added.
void add_mistakes(const Pdu& pdu, bool trouble, tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree);
/// For a client's packet in which a request should begin, and none does.
void add_mistakes_of_packet(tvbuff_t* tvb, packet_info* pinfo, proto_item* item);
/// For a client's packet that belongs to no known frame: it may be one request with a wrong size field. Only at the
/// start of a stream is it certain that no earlier packet had that field.
void add_mistake_in_size(bool begins_stream, tvbuff_t* tvb, packet_info* pinfo, proto_item* item);

}  // namespace kparse::dissector
