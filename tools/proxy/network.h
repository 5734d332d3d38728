// SPDX-License-Identifier: MIT
// The parts of Asio that the proxy uses. Only the sources of one target include it, because it compiles slowly.
#pragma once

#include <algorithm>

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>

#include "capture/net/endpoint.h"
#include "proxy/channel.h"

namespace kparse::proxy {

using Tcp = asio::ip::tcp;

/// A connected, non-blocking socket.
struct Peer {
  Tcp::socket socket;
  Channel channel;
  Tcp::endpoint address;
};

[[nodiscard]] inline capture::Endpoint recorded_address(const Tcp::endpoint& address) {
  capture::Endpoint endpoint{.port = address.port(), .v6 = address.address().is_v6()};
  if (endpoint.v6) {
    std::ranges::copy(address.address().to_v6().to_bytes(), endpoint.ip.begin());
  } else {
    std::ranges::copy(address.address().to_v4().to_bytes(), endpoint.ip.begin());
  }
  return endpoint;
}

/// Sets the options of every proxied socket. A failure shows in the next read or write.
inline void configure(Peer& peer) {
  asio::error_code ignored;
  peer.socket.non_blocking(true, ignored);
  peer.socket.set_option(Tcp::no_delay(true), ignored);
  peer.socket.set_option(Tcp::socket::keep_alive(true), ignored);
  peer.channel = Channel(peer.socket.native_handle());
}

}  // namespace kparse::proxy
