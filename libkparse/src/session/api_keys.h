// SPDX-License-Identifier: MIT
// The APIs that the interpreter treats in a way of their own.
#pragma once

namespace kparse {

inline constexpr int key_produce = 0, key_fetch = 1, key_metadata = 3, key_join_group = 11, key_sasl_handshake = 17,
                     key_sasl_authenticate = 36, key_fetch_snapshot = 59, key_share_fetch = 78;

}  // namespace kparse
