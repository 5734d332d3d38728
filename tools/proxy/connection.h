// SPDX-License-Identifier: MIT
// Moves the bytes of one connection between its two sockets and its Relay.
#pragma once

#include <memory>
#include <string>

#include "proxy/network.h"
#include "proxy/relay.h"

namespace kparse::proxy {

/// The connection lives as long as it has something to wait for, and holds `slot` until then. `read_buffer` is shared
/// by all connections. It and `context` must outlive the sockets' io_context.
void start_connection(Peer client, Peer broker, std::string broker_name, RelayContext& context,
                      MutableBytes read_buffer, std::shared_ptr<void> slot);

}  // namespace kparse::proxy
