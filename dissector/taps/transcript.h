// SPDX-License-Identifier: GPL-2.0-or-later
// The messages of a connection as text, with their records and headers: `-z kparse,transcript`, a menu item, and
// Follow Stream.
#pragma once

#include <cstddef>
#include <string_view>

#include "compat.h"
#include "taps.h"

namespace kparse::dissector {

void register_transcript();
/// The lines of one message for a window that already has `shown_bytes`, in packet scope. The message that fills the
/// window ends with a notice, and later ones are empty.
[[nodiscard]] std::string_view transcript_of_message(const FrameTap& tap, std::size_t shown_bytes, packet_info* pinfo);
/// Wireshark does not tell a menu item which packet is selected, but that is the last one to get a visible tree.
void note_selected_packet(packet_info* pinfo, const proto_tree* tree);
/// Call it when the capture is closed.
void forget_selected_packet() noexcept;

}  // namespace kparse::dissector
