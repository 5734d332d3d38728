// SPDX-License-Identifier: GPL-2.0-or-later
// What a packet holds of Kafka: a tree for each frame, and the Info column.
#pragma once

#include <span>

#include "compat.h"
#include "conversation.h"

namespace kparse::dissector {

struct PacketContent {
  const Shown& shown;
  std::span<const Pdu* const> late{};  ///< frames of this packet that could only be told afterwards
  Side sender = Side::client;
  const char* foreign = "";  ///< Conversation::foreign_name()
  bool not_kafka = false;    ///< all of it is that, as the end of the capture has shown
};
void show_frames(const PacketContent&, tvbuff_t*, packet_info*, proto_tree*);

void set_builtin_protocol(int proto);  ///< Wireshark's own "kafka": its bare filter finds our frames too

}  // namespace kparse::dissector
