// SPDX-License-Identifier: MIT
// Replaces the broker addresses in a response, so that the client's next connections also go through the proxy.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>

#include "kparse/decode.h"
#include "proxy/address.h"
#include "proxy/buffer.h"

namespace kparse::proxy {

/// Returns the listener that leads to a broker, or nothing if none can be opened.
using Router = std::function<std::optional<Address>(const Address& broker)>;

class AddressRewriter {
 public:
  enum class Result : std::uint8_t { done, undecodable, no_listener };

  AddressRewriter();

  /// Appends `frame`, whose body begins at `body_offset`, with other addresses and the sizes that follow from them.
  /// Unless the result is `done`, nothing is appended.
  [[nodiscard]] Result rewrite(const Message& response, int version, Bytes frame, std::size_t body_offset,
                               const Router& router, Buffer& out);

 private:
  ProgramSet programs_;
};

}  // namespace kparse::proxy
