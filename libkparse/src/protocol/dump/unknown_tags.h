// SPDX-License-Identifier: MIT
// Tagged fields that the schema lacks, as JSON. No schema says whether one is a secret, so its message has to.
#pragma once

#include "protocol/dump/shared.h"

namespace kparse {

/// Whether the unknown tags of a message and of its header are redacted, whatever they hold. They are if the message
/// can carry a secret, or if it is malformed, because a wrong length can turn any bytes into a tag. Throws
/// std::bad_alloc.
[[nodiscard]] bool hides_unknown_tags(JsonDump::Impl& shared, const Message& message, int version, Bytes body);

/// Writes {"tag","data"}. Returns whether the data is redacted: if `hidden`, or if it has the form of a credential or
/// repeats a secret of the request. Throws std::bad_alloc.
bool write_unknown_tag(const JsonDump::Impl& shared, JsonWriter& out, std::uint32_t tag, Bytes value, bool hidden);

}  // namespace kparse
