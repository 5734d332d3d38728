// SPDX-License-Identifier: MIT
// What serializers put around a key or value to name its schema. framings.cpp has one entry for each.
//
// Their names in JSON, and where each one's schema is found:
// - Confluent's has no name. It is a prefix, or the header __value_schema_id or __key_schema_id, with an id or a GUID.
// - "apicurio" is a prefix with an 8-byte id, or apicurio.* headers. A global id needs a folder, or a registry URL with
//   /apis/ccompat/, in which case /apis/registry/v2 on that server is asked.
// - "glue" is AWS Glue's prefix, with or without zlib. Its UUID is looked up in folders.
// - "avro-single-object" has a fingerprint, which is looked up in folders and in the topic's format.
// - "avro-container" is an Avro file, plain or with deflate, snappy or zstd. It has its schema in it.
// - "connect-json" is the schema and payload of Connect's JsonConverter.
// - "streams" is one of these, wrapped by Kafka Streams for windows, sessions, table changes, suppress or joins.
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
