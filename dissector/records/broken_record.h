// SPDX-License-Identifier: GPL-2.0-or-later
// Lists the fields of a malformed record up to the library's error, and names the field that is wrong. This code calls
// nothing of Wireshark's.
// Like Kafka, the plugin does not read the rest of the batch. In Kafka's internal topics, these fields are hidden
// unless kparse.show_secrets is on.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kparse/draft_headers.h"
#include "record_set.h"

namespace kparse::dissector {

struct BrokenRecord {
  // clang-format off
  /// The fields of record_format::Field, in its order, and then those of old messages and of the KIP-82 drafts.
  enum class Kind : std::uint8_t {
    length, attributes, timestamp_delta, offset_delta, key_length, key, value_length, value, header_count,
    header_key_length, header_name, header_value_length, header_value,
    header_key, crc, magic, timestamp, headers_length, header_map
  };
  // clang-format on
  struct Field {
    Kind kind;
    std::size_t at, size;
    std::int64_t number;  ///< For bytes, their length; negative if they are null.
  };
  static constexpr std::size_t max_fields = 10'000;

  /// Positions count from the start of the uncompressed records, or of a message that is not inside another one.
  std::size_t begin = 0, end = 0;
  std::vector<Field> fields;  ///< They follow each other from `begin` on.
  std::string description;    ///< "Record [1] is malformed: the key length of header [0] is -2"
};

/// Returns nothing unless the batch's error lies in a record. `entry` is the whole batch. May throw std::bad_alloc.
[[nodiscard]] std::optional<BrokenRecord> read_broken_record(const OpenedBatch& opened, Bytes entry,
                                                             DraftProfile profile);

}  // namespace kparse::dissector
