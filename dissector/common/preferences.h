// SPDX-License-Identifier: GPL-2.0-or-later
// What the user can set: Edit > Preferences > Protocols > KPARSE, or `-o kparse.NAME:VALUE`.
#pragma once

#include "compat.h"

namespace kparse::dissector {

struct Preferences {
  Flag heuristic = TRUE;      ///< look for Kafka on all TCP ports, and inside TLS
  Flag give_way = FALSE;      ///< leave the port to Wireshark's own Kafka dissector
  Flag every_segment = TRUE;  ///< decode the segments that TCP withholds
  Flag dissect_values = TRUE;
  Flag verify_crc = TRUE;
  unsigned max_uncompressed = 256;  ///< MiB a batch
  unsigned max_records = 0;         ///< shown of a batch; 0: all
  unsigned max_listed_records = 1000;  ///< in the list at the top of a message; 0: no list
  Flag show_lengths = FALSE;
  unsigned max_linked_batches = 1'000'000;
  const char *only_topic = "", *only_key = "", *only_header = "", *without_header = "";  ///< "": any
  const char* header_types = "";
  Flag show_secrets = FALSE;
  gint draft_headers = -1;           ///< a DraftProfile; -1: nothing looks for messages of the drafts
  Flag lint = FALSE;                 ///< what is wrong or risky, as expert items
  const char* header_register = "";  ///< a file with names of their keys
  const char* schemas = "";          ///< a folder with schemas of keys and values
};

extern Preferences preferences;

void register_preferences(int proto);
/// Reloads what is derived from text preferences, if any has changed. Call it for each packet, because Wireshark announces
/// neither a return to the default with another profile nor sharkd's setconf.
void refresh_preferences();

}  // namespace kparse::dissector
