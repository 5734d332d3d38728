// SPDX-License-Identifier: GPL-2.0-or-later
// Chooses which items of a visible tree are shown. Hiding an item changes neither filters nor `tshark -T json`.
#pragma once

#include "compat.h"

namespace kparse::dissector {

/// Shows the hidden item of `field` that follows `item`, with the label of `item`, because Wireshark makes columns and
/// filters of the visible one. `item` stays, behind it, only if it holds visible items. Returns false if either is
/// missing.
bool show_twin_instead(proto_item* item, int field);

/// Hides the counts, lengths and empty tag buffers of a message, unless something in it is malformed or missing.
void hide_lengths(proto_tree* message);

}  // namespace kparse::dissector
