// SPDX-License-Identifier: MIT
// What is wrong with a message or a record batch that does not decode. Findings carry these; see check.h.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace kparse {

/// A mistake of an encoder with which the bytes decode exactly. It owns all its texts.
struct Mistake {
  /// What the encoder wrote. docs/reference/mistakes.md is generated from this list.
  /// - missing-tag-buffer: no tag buffer where the version requires one
  /// - extra-tag-buffer: a tag buffer where the version has none
  /// - other-version: the fields or header of another version
  /// - classic-length: a fixed-width length instead of a compact length
  /// - compact-length: a compact length instead of a fixed-width length
  /// - off-by-one: a compact length without adding 1, or another number with 1 added
  /// - characters: a length in characters instead of UTF-8 bytes, or a header key in UTF-16
  /// - counts-itself: a size that includes its own field
  /// - missing-size: no size where one is required
  /// - wrong-size: a size that is wrong in another way
  /// - zigzag: a number with a zigzag encoding that it must not have, or with two
  /// - not-zigzag: a varint that lacks its zigzag encoding
  /// - byte-order: a number with its bytes in the wrong order
  /// - width: a number of the wrong width, such as an int32 instead of a varint
  /// - continuation-bit: a varint with inverted continuation bits
  /// - missing-field: one field too few
  /// - extra-field: one field too many, or surplus bytes
  /// - swapped-fields: two fields in the wrong order
  /// - wrong-count: more or fewer elements than the array's count says
  /// - negative-length: a null key in a record header, or a negative length before such a key
  /// - null-marker: a null marker in the wrong form or place
  /// - codec: records in another codec than the batch declares
  /// - container: the wrong framing, such as zlib for gzip, a bare LZ4 block, or wrong xerial framing
  /// - block-length: a wrong length of a xerial block
  /// - compressed-twice: records that are compressed again inside the compressed payload
  /// - crc: a wrong checksum
  /// - unexplained: none of these; the mistake only says where decoding stopped
  ///
  /// In records, up to three integers may each have their own wrong encoding. The kind is then that of the first.
  std::string kind;
  std::string message;       ///< A clause without a full stop. It has no text from the wire.
  std::string field;         ///< Where it occurs first, such as "topicData[0].name" or "header.clientId".
  std::uint64_t offset = 0;  ///< Of the wrong bytes, from the first byte of the message's size field.
  std::uint64_t length = 0;  ///< Their number. 0 if bytes are missing there.
  /// The offsets count from the first byte of the batch's decompressed records instead.
  bool decompressed = false;
  /// The bytes that belong there, as hex digits. Empty for none, and if they are unknown or longer than 64 bytes.
  std::string expected;
  std::string excerpt;                    ///< The bytes around them, as hex digits. "**" is a byte that may be secret.
  std::uint64_t excerpt_offset = 0;       ///< Of the first of those.
  std::uint64_t count = 0;                ///< The places that have the mistake.
  std::vector<std::string> other_fields;  ///< The same mistake in one of these would fit as well. At most 8.
};

/// Three lines, each ending in a line feed: the field and its position, the excerpt, and marks under the wrong bytes
/// with the right ones. Throws std::bad_alloc.
[[nodiscard]] std::string excerpt_text(const Mistake& mistake);

}  // namespace kparse
