// SPDX-License-Identifier: MIT
// What the fuzz targets do with their bytes; ordinary tests call it too.
#pragma once

#include "kparse/bytes.h"

namespace kparse::fuzz {

/// Records, handshakes and gaps of both directions, with a key log that knows the connection, or one made of the input.
void records(Bytes);
/// Streams without a handshake: the search for record boundaries and for the secret, and the estimates.
void boundaries(Bytes);
/// Lines of a key log.
void key_log(Bytes);
/// The body of a Certificate message.
void certificate(Bytes);

}  // namespace kparse::fuzz
