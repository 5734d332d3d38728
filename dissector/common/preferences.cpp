// SPDX-License-Identifier: GPL-2.0-or-later
#include "preferences.h"

#include <array>

#include "decoded_values.h"
#include "draft_items.h"
#include "header_fields.h"
#include "no_memory.h"
#include "record_filter.h"
#include "topic_formats.h"
#include "topic_ids.h"
#include "typed_header_items.h"

namespace kparse::dissector {

Preferences preferences;

namespace {

constexpr int of(DraftProfile p) { return static_cast<int>(p); }

const enum_val_t profiles[] = {
    {"off", "Off", -1},
    {"kip82-varint", "kip82-varint: integers of variable length", of(DraftProfile::kip82_varint)},
    {"kip82-int32", "kip82-int32: all integers int32", of(DraftProfile::kip82_int32)},
    {"kip82-any", "kip82-any: whichever of the two fits", of(DraftProfile::kip82_any)},
    {"kip82-compact", "kip82-compact: short lengths, bit 5 for no key", of(DraftProfile::kip82_compact)},
    {"kip82-compact-literal", "kip82-compact-literal: no key without headers", of(DraftProfile::kip82_compact_literal)},
    {"kip82-map", "kip82-map: a serialised map, by bit 4", of(DraftProfile::kip82_map)},
    {"kip82-map-always", "kip82-map-always: a serialised map, always", of(DraftProfile::kip82_map_always)},
    {nullptr, nullptr, 0}};

/// Returns whether they differ from those of the last call.
bool remember_text_preferences() {
  const Preferences& p = preferences;
  const std::array now{p.only_topic, p.only_key, p.only_header, p.without_header, p.header_types, p.header_register, p.schemas};
  static std::array<char*, now.size()> before{};
  bool differ = false;
  for (std::size_t i = 0; i < now.size(); ++i) {
    if (g_strcmp0(before[i], now[i]) == 0) continue;
    g_free(before[i]);
    before[i] = g_strdup(now[i]);
    differ = true;
  }
  return differ;
}

void changed() {
  remember_text_preferences();
  load_header_register(preferences.header_register);
  load_schemas(preferences.schemas);
  guarded<load_header_types, void>();
  guarded<load_record_filter, void>();
}

}  // namespace

void refresh_preferences() {
  if (remember_text_preferences()) changed();
}

void register_preferences(int proto) {
  module_t* const m = prefs_register_protocol(proto, changed);
  register_header_fields(m);
  register_typed_header_fields(m, proto);
  prefs_register_string_preference(m, "only_topic", "Show only records of topic",
                                   "Names or ids, separated by commas. * and ? are wildcards.", &preferences.only_topic);
  prefs_register_string_preference(m, "only_key", "Show only records with key",
                                   "* and ? are wildcards. 0x00ff also matches those bytes, and null a null key.",
                                   &preferences.only_key);
  prefs_register_string_preference(m, "only_header", "Show only records with header",
                                   "NAME or NAME=VALUE. * and ? are wildcards.", &preferences.only_header);
  prefs_register_string_preference(m, "without_header", "Show only records without header",
                                   "NAME or NAME=VALUE. * and ? are wildcards.", &preferences.without_header);
  register_topic_ids(m);
  prefs_register_bool_preference(m, "heuristic", "Look for Kafka on every TCP port and inside TLS",
                                 "Recognise Kafka by its requests on connections that no other dissector claims.",
                                 &preferences.heuristic);
  prefs_register_bool_preference(m, "give_way", "Leave the ports to Wireshark's own Kafka dissector",
                                 "Pass the traffic of the plugin's ports, including those of Decode As, to the built-in "
                                 "dissector.",
                                 &preferences.give_way);
  prefs_register_bool_preference(m, "every_segment", "Decode out-of-order and retransmitted TCP segments",
                                 "Wireshark's TCP withholds these segments. Without them, their messages are missing. "
                                 "No TCP preference is changed.",
                                 &preferences.every_segment);
  prefs_register_bool_preference(m, "dissect_values", "Pass record values to other dissectors",
                                 "Dissect JSON values, and XML and Protobuf by the content-type header or the table of "
                                 "topics, and call dissectors that registered for topics, content types or headers.",
                                 &preferences.dissect_values);
  register_topic_formats(m);
  prefs_register_directory_preference(m, "schemas", "Schema folder",
                                      "Decode Avro, Protobuf and JSON Schema keys and values with these saved schema "
                                      "registry responses (ID.json), .avsc and .proto files.",
                                      &preferences.schemas);
  prefs_register_bool_preference(m, "verify_crc", "Check the CRC of record batches",
                                 "A batch whose CRC is wrong gets an expert item.", &preferences.verify_crc);
  prefs_register_uint_preference(m, "max_uncompressed", "Largest uncompressed batch (MiB)",
                                 "A larger batch is not decompressed, and gets an expert item.", 10,
                                 &preferences.max_uncompressed);
  prefs_register_uint_preference(m, "max_records", "Records shown of a batch",
                                 "0 shows all. The tree says how many are left out.", 10, &preferences.max_records);
  prefs_register_uint_preference(m, "max_listed_records", "Records listed at the top of a message",
                                 "The others are below their batches. 0 puts all records there.", 10,
                                 &preferences.max_listed_records);
  prefs_register_bool_preference(m, "show_lengths", "Show counts, lengths and the encoding of records",
                                 "For those who write encoders. A malformed message always shows them.",
                                 &preferences.show_lengths);
  prefs_register_uint_preference(m, "max_linked_batches", "Batches linked between Produce and Fetch",
                                 "Each takes about 300 bytes. Later batches have no links or assigned offsets, and their fates "
                                 "may be unknown. 0 turns all three off.",
                                 10, &preferences.max_linked_batches);
  prefs_register_bool_preference(m, "lint", "Look for what is wrong or risky (lint)",
                                 "The rules of \"kparse lint\" (\"kparse rules\" explains them), as expert items. "
                                 "Reading a capture takes longer with them.",
                                 &preferences.lint);
  prefs_register_bool_preference(m, "show_secrets", "Show secrets",
                                 "SASL tokens, delegation token HMACs, SCRAM salts and keys, and credentials in configs, "
                                 "records and error messages. Their bytes are in the capture all the same: the byte view shows them.",
                                 &preferences.show_secrets);
  prefs_register_enum_preference(m, "draft_headers", "KIP-82 draft profile",
                                 "Record headers as they were first proposed, with integer keys. No release of Kafka "
                                 "ever wrote such messages, so nothing looks for them unless a profile is named.",
                                 &preferences.draft_headers, profiles, FALSE);
  prefs_register_filename_preference(m, "header_register", "KIP-82 key registry file",
                                     "A file with lines \"key NUMBER NAME\", besides the drafts' own sample.",
                                     &preferences.header_register, FALSE);
}

}  // namespace kparse::dissector
