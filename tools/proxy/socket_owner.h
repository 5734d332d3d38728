// SPDX-License-Identifier: MIT
// Which user has made a TCP connection from this machine.
#pragma once

#include <sys/types.h>

#include <optional>

#include "capture/net/endpoint.h"

namespace kparse::proxy {

/// The user whose socket is bound to `client` and connected to `server`. Nothing if the system does not say, or if the
/// socket has been closed. macOS shows only the sockets of this process's user.
[[nodiscard]] std::optional<uid_t> owner_of_socket(const capture::Endpoint& client, const capture::Endpoint& server);

}  // namespace kparse::proxy
