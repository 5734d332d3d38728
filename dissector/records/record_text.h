// SPDX-License-Identifier: GPL-2.0-or-later
// One record as text: its label in the tree, and its JSON object.
#pragma once

#include <optional>
#include <string_view>

#include "compat.h"
#include "kparse/value_decoder.h"
#include "record_fate.h"
#include "record_set.h"
#include "text_line.h"

namespace kparse::dissector {

/// What the library knows of a record's key and value. The views are valid until the next decode_record().
struct Decoded {
  std::string_view key, value;  ///< JSON for Kafka's own records, or empty.
  bool key_secret = false, value_secret = false;
  DecodedValue schema_key = {}, schema_value = {};
};
[[nodiscard]] Decoded decode_record(const Batch& batch, const Record& record, std::string_view topic, bool schemas);

/// The bytes themselves if they are text, and otherwise hexadecimal digits in packet scope.
[[nodiscard]] std::string_view text_or_hex(Bytes bytes, packet_info* pinfo);
/// "name: value", in packet scope.
[[nodiscard]] std::string_view header_pair(const RecordHeader& header, packet_info* pinfo);

/// A key, value or header value for people, in which null, empty, binary and text all differ. Binary data is cut after
/// `most_bytes`. The result is in packet scope, or is the bytes themselves.
[[nodiscard]] std::string_view content_label(Bytes bytes, std::size_t most_bytes, packet_info* pinfo);
void put_content(TextLine& line, Bytes bytes, packet_info* pinfo);
/// " · key k · name=value, ... · value v", with each part shortened.
void put_record_summary(TextLine& line, const Batch& batch, const Record& record, const Decoded& decoded);

/// Its members are named as in `kparse records`. Valid until the next call.
/// Text with line breaks is a JSON string here, whereas `kparse records --format ndjson` writes it in base64.
[[nodiscard]] std::string_view record_json(const RecordSet& set, const Batch& batch, const Record& record,
                                           const Decoded& decoded, std::optional<std::int64_t> offset,
                                           const RecordFate& fate);

}  // namespace kparse::dissector
