// SPDX-License-Identifier: GPL-2.0-or-later
// The messages of a connection as text, with their records and headers: `-z kparse,transcript` and a menu item.
#pragma once

#include "compat.h"

namespace kparse::dissector {

void register_transcript();
/// Wireshark does not tell a menu item which packet is selected, but that is the last one to get a visible tree.
void note_selected_packet(packet_info* pinfo, const proto_tree* tree);
/// Call it when the capture is closed.
void forget_selected_packet() noexcept;

}  // namespace kparse::dissector
