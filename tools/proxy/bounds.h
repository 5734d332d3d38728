// SPDX-License-Identifier: MIT
// The proxy's limits.
#pragma once

#include <chrono>
#include <cstddef>

namespace kparse::proxy {

using Clock = std::chrono::steady_clock;

/// Larger messages are forwarded without faults or address rewriting. A broker accepts 100 MiB by default.
inline constexpr std::size_t max_message_bytes = std::size_t{128} << 20;
/// One side is not read while this much waits to be sent to the other.
inline constexpr std::size_t max_unsent_bytes = std::size_t{1} << 20;
/// A client is not read while this many of its requests wait for a response.
inline constexpr std::size_t max_pending_requests = 1024;
/// How much of a request's secrets is kept until its response. With more, that response loses its error messages.
inline constexpr std::size_t max_remembered_secret_bytes = std::size_t{64} << 10;
/// Beyond either of these two, the proxy closes further connections.
inline constexpr std::size_t max_connections = 1024;
inline constexpr std::size_t max_advertised_brokers = 256;
/// For name resolution, TCP and TLS together.
/// The proxy then tries the next bootstrap broker, or disconnects the client.
inline constexpr std::chrono::seconds connect_timeout{10};
/// How long a connection may be idle once one side has closed it.
inline constexpr std::chrono::seconds half_closed_timeout{120};
/// How long a command may take to exit after a signal.
inline constexpr std::chrono::seconds command_exit_timeout{10};

}  // namespace kparse::proxy
