// SPDX-License-Identifier: MIT
// Opens one connection to a broker: name resolution, TCP and TLS.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>

#include "proxy/address.h"
#include "proxy/network.h"

namespace kparse::proxy {

struct DialResult {
  std::optional<Peer> peer;
  std::string error;                        ///< Why there is no peer, as a message for the user.
  std::optional<Tcp::endpoint> refused_by;  ///< Set if nothing listens there.
};

/// The references must stay valid while `io` runs. It never connects to one of `own_listeners`.
void dial(asio::io_context& io, const TlsContext& tls, const std::set<Tcp::endpoint>& own_listeners,
          const Address& broker, std::function<void(DialResult)> done);

}  // namespace kparse::proxy
