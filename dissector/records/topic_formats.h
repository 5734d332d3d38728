// SPDX-License-Identifier: GPL-2.0-or-later
// The user's table of topics and the formats of their values: the file kparse_topic_formats in the profile.
// Wireshark's format has no place for a version number, so the columns stand for it. Version 1 has these three, and
// later ones may only append columns with defaults.
#pragma once

#include "compat.h"
#include "content_type.h"

namespace kparse::dissector {

/// A row, which Wireshark owns. It is valid until the preferences change.
struct TopicFormat {
  char* topic;         ///< A name, in which * and ? are wildcards.
  unsigned format;     ///< A ValueFormat.
  char* message_type;  ///< For Protobuf. Null or empty if there is none.
};

void register_topic_formats(module_t*);

/// The first row that matches, or null.
[[nodiscard]] const TopicFormat* find_topic_format(const char* topic);

}  // namespace kparse::dissector
