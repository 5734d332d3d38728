// SPDX-License-Identifier: MIT
// What is wrong with a message or a record batch that does not decode. Findings carry these; see check.h.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace kparse {

/// A mistake of an encoder with which the bytes decode exactly. It owns all its texts.
struct Mistake {
  /// Such as "zigzag" or "missing-tag-buffer"; docs/client-authors.md lists them. "unexplained" means that no known
  /// mistake fits, and the other members then say where decoding stopped.
  std::string kind;
  std::string message;       ///< A clause without a full stop. It has no text from the wire.
  std::string field;         ///< Where it occurs first, such as "topicData[0].name" or "header.clientId".
  std::uint64_t offset = 0;  ///< Of the wrong bytes, from the first byte of the message's size field.
  std::uint64_t length = 0;  ///< Their number. 0 if bytes are missing there.
  /// The offsets count from the first byte of the batch's decompressed records instead.
  bool decompressed = false;
  std::string expected;              ///< The bytes that belong there, as hex digits. Empty for none, or if not known.
  std::string excerpt;               ///< The bytes around them, as hex digits. "**" is a byte that may be secret.
  std::uint64_t excerpt_offset = 0;  ///< Of the first of those.
  std::uint64_t count = 0;           ///< The places that have the mistake.
  std::vector<std::string> other_fields;  ///< The same mistake in one of these would fit as well. At most 8.
};

/// Three lines, each ending in a line feed: the field and its position, the excerpt, and marks under the wrong bytes
/// with the right ones. Throws std::bad_alloc.
[[nodiscard]] std::string excerpt_text(const Mistake& mistake);

}  // namespace kparse
