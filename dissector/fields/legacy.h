// SPDX-License-Identifier: GPL-2.0-or-later
// The fields of Wireshark's own Kafka dissector (kafka.*), under the same names and of the same types, so that filters,
// columns and colour rules written for it go on working. They stand hidden beside ours. Which field of the schema has
// which: legacy_table.cpp.
//
// They differ from the built-in dissector's fields in these ways:
// - Batch timestamps are correct, records of a LogAppendTime batch have the batch's time, and secrets are redacted.
// - kafka.topic_name is also set if a message has only the topic's id and the name is known, and in AlterReplicaLogDirs
//   responses.
// - kafka.assumed_api_version, kafka.ei_kafka_zero_decompression_length and kafka.zero_field_length are never set.
//
// `-O kafka` and `-J kafka` print the plugin's tree only on Linux, and never the Lua dissector's. With the Lua
// dissector, frame.protocols does not list kafka either.
#pragma once

#include <cstdint>
#include <string_view>

#include "compat.h"
#include "kparse/bytes.h"
#include "kparse/schema.h"

namespace kparse::dissector {

void register_legacy_fields(int proto);

/// "kafka.NAME" -> its number; -1: it has none such. For the few that code outside the schema fills (kafka.len,
/// kafka.batch_crc, ...): look up once, keep.
[[nodiscard]] int legacy_field(std::string_view name) noexcept;

/// kafka.topic_name, which also stands beside the id of a topic whose name is known.
[[nodiscard]] int old_topic_name_field() noexcept;

/// Does a field of the schema have any? O(1). Fields of a tagged field have none: the old dissector shows such as
/// kafka.tagged_field_tag and kafka.tagged_field_data.
[[nodiscard]] bool has_legacy(NodeId) noexcept;
/// One of its old names is asked for.
[[nodiscard]] bool legacy_asked_for(NodeId);

/// The old names of a value, added hidden beside it. `at`, `length`: the whole encoding in `tvb`. Null: no text, no
/// bytes. `version`: of the message; some fields changed their meaning. No call throws C++ exceptions; all may leave by
/// Wireshark's longjmp.
void add_legacy_integer(proto_tree*, NodeId, tvbuff_t*, int at, int length, std::int64_t value, int version = -1);
void add_legacy_text(proto_tree*, NodeId, tvbuff_t*, int at, int length, packet_info*, const char* text,
                     int version = -1);
void add_legacy_bytes(proto_tree*, NodeId, tvbuff_t*, int at, int length, Bytes value, int version = -1);
void add_legacy_uuid(proto_tree*, NodeId, tvbuff_t*, int at, const std::uint8_t* id, int version = -1);

}  // namespace kparse::dissector
