// SPDX-License-Identifier: GPL-2.0-or-later
// Messages of KIP-82's drafts, where the preference asks for them.
#pragma once

#include "item_writer.h"
#include "kparse/draft_headers.h"

namespace kparse::dissector {

/// Of the profile that the preference names; nullptr: none, nothing looks for drafts.
[[nodiscard]] DraftReader* draft_reader();

/// The user's names of header keys; "": the drafts' own sample alone. Tells the user what is wrong with the file.
void load_header_register(const char* path);

/// The headers of a draft message, which begins at `at` of the writer's bytes. Returns whether one
/// with an integer key was redacted.
[[nodiscard]] bool add_draft_headers(const ItemWriter&, const DraftMessage&, Bytes message, int at);

/// The profile of the preference can read the message.
[[nodiscard]] bool fits_profile(Bytes message);
/// An expert item that names the preference, and the profiles that can read the message. `purpose` begins it.
void suggest_draft_profile(Bytes message, packet_info*, proto_item*, const char* purpose);

}  // namespace kparse::dissector
