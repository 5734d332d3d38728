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
  std::string reason = {};  ///< The cause alone.
  std::string error = {};   ///< Why there is no peer, as a message for the user.
  /// The last address that was tried, if no TCP connection came about. It is 0.0.0.0 if the name did not resolve.
  std::optional<Tcp::endpoint> unreachable = {};
  bool refused = false;  ///< Nothing listens there.
};

/// The references must stay valid while `io` runs. It never connects to one of `own_listeners`.
void dial(asio::io_context& io, const TlsContext& tls, const std::set<Tcp::endpoint>& own_listeners,
          const Address& broker, const AddressMap& map, std::function<void(DialResult)> done);

}  // namespace kparse::proxy
