// SPDX-License-Identifier: GPL-2.0-or-later
// Chooses which items of a visible tree are shown. Hiding an item changes neither filters nor `tshark -T json`.
#pragma once

#include "compat.h"

namespace kparse::dissector {

/// Shows the hidden item of `field` that follows `item`, with the label of `item`, because Wireshark makes columns and
/// filters of the visible one. `item` stays, behind it, only if it holds visible items. Returns false if either is
/// missing.
bool show_twin_instead(proto_item* item, int field);

/// Hides the counts, lengths and empty tag buffers of a message, and the encoding of its records, unless something in
/// it is malformed or missing.
void hide_lengths(proto_tree* message);

/// Escapes the tabs and line breaks that names from the capture have brought into labels.
void keep_labels_on_one_line(proto_tree* message, packet_info* pinfo);

}  // namespace kparse::dissector
