// SPDX-License-Identifier: GPL-2.0-or-later
// Expert items that name the mistake in a message or a batch that does not decode.
#pragma once

#include <cstdint>

#include "compat.h"
#include "pdu.h"

namespace kparse::dissector {

void register_mistake_items(int proto);

/// A first pass without a tree diagnoses nothing, and later passes must not learn. So it gives a sample of the messages
/// to learn_mistakes(), which makes frequent mistakes quick in later passes. Ask once for each message.
[[nodiscard]] bool is_mistake_sample(const Pdu& pdu, const packet_info* pinfo);
void learn_mistakes(const Pdu& pdu, tvbuff_t* tvb, packet_info* pinfo);

/// Call it before the items of a message, and end_mistakes() after them. `tvb` holds it from its size field on. Only a
/// message with trouble is diagnosed, and its mistakes go to `tree` before any item about that trouble.
void begin_mistakes(const Pdu& pdu, tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree);
/// The current message has trouble. Only the first call has an effect.
void add_mistakes();
void end_mistakes();

enum class Trouble : std::uint8_t { field, batch, checksum };

/// For the consequence of a named mistake: filters on the expert item match, but it is not listed.
void add_hidden_expert(expert_field* expert, tvbuff_t* tvb, proto_item* item);
/// Calls add_mistakes(), and add_hidden_expert() if one explains the trouble. The caller must then add no expert item.
[[nodiscard]] bool hide_if_explained(Trouble trouble, expert_field* expert, proto_item* item);
/// Whether a field of the current message that ends at this offset may have been read at a wrong position.
[[nodiscard]] bool is_misread(int end);

/// For a client's packet in which a request should begin, and none does. Returns whether it named a mistake.
[[nodiscard]] bool add_mistakes_of_packet(tvbuff_t* tvb, packet_info* pinfo, proto_item* item);
/// For a client's packet that belongs to no known frame: it may be one request with a wrong size field. Only at the
/// start of a stream is it certain that no earlier packet had that field.
void add_mistake_in_size(bool begins_stream, tvbuff_t* tvb, packet_info* pinfo, proto_item* item);

}  // namespace kparse::dissector
