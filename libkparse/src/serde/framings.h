// SPDX-License-Identifier: MIT
// What serializers put around a key or value to name its schema. framings.cpp has one entry for each.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "kparse/compress.h"
#include "serde/schema.h"

namespace kparse::serde {

/// A key or value without its framing.
struct Framed {
  /// Where its schema is.
  enum class Lookup : std::uint8_t {
    registry_id,   ///< Under `id`, in any source.
    global_id,     ///< Under `id`, which is not one of Confluent's interface but of Apicurio's own.
    file_id,       ///< Under `id`, which no registry is asked for.
    fingerprint,   ///< It is the Avro schema that has `fingerprint`.
    embedded,      ///< In `avro_schema`.
    connect_json,  ///< In the payload.
  };

  SchemaId id = {};
  Payload payload = {};
  /// False if other data often starts like this, so that the id counts only if its schema is known.
  bool likely = true;
  /// Even a known id counts only if the payload fits its schema.
  bool must_fit = false;
  bool avro_as_json = false;  ///< The payload has Avro's JSON encoding.
  Lookup lookup = Lookup::registry_id;
  std::uint64_t fingerprint = 0;
  std::string_view avro_schema = {};
  std::string_view framing = {};  ///< See DecodedValue::framing.
};

/// Holds a payload that had to be decompressed, until the next one.
struct FramingBuffer {
  std::string payload;
  Scratch scratch;
};

// Both throw a Failure if there is a framing, but it is broken or hides the payload.

/// By the record's headers. `bytes` is its key or value, or a part of that.
[[nodiscard]] std::optional<Framed> find_header_framing(const Record& record, RecordPart part, Bytes bytes,
                                                        FramingBuffer& buffer);
/// By the first bytes.
[[nodiscard]] std::optional<Framed> find_prefix_framing(const Record& record, RecordPart part, Bytes bytes,
                                                        FramingBuffer& buffer);

}  // namespace kparse::serde
