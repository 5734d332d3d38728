// SPDX-License-Identifier: MIT
// How the lines of `kparse proxy`'s packet comments begin. They are stored in recordings, so they never change.
#pragma once

#include <string_view>

namespace kparse::model::proxy_comment {

/// Followed by "RULE: API vN, correlation id N from ADDRESS: EFFECT".
inline constexpr std::string_view fault = "kparse fault: ";
/// Followed by "HOST:PORT: REASON".
inline constexpr std::string_view unreachable = "kparse proxy: unreachable broker ";
/// Followed by the reason.
inline constexpr std::string_view tls_failed = "kparse proxy: lost the TLS connection to the broker: ";
inline constexpr std::string_view tls_client = "kparse proxy: the client connected with TLS";
/// On a connection's first packet, and again on each message that may hold a secret, since a part may be read alone.
inline constexpr std::string_view tls_broker = "kparse proxy: the connection to the broker uses TLS";
inline constexpr std::string_view overwritten = "kparse proxy: overwritten, because it may hold a secret";

}  // namespace kparse::model::proxy_comment
