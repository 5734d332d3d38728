// SPDX-License-Identifier: MIT
// The bytes of TCP connections, for reading a protocol that accompanies Kafka, such as a schema registry's HTTP.
#pragma once

#include <cstdint>
#include <string_view>

#include "kparse/bytes.h"

namespace kparse {

/// Gets the bytes of each direction in order, decrypted where TLS secrets are known. A connection may have begun before
/// the capture. Every function may throw std::bad_alloc, and nothing else.
class StreamListener {
 public:
  virtual ~StreamListener() = default;
  /// `direction` is 0 or 1, and `receiver` its "ip:port". The views end with the call. Returns whether the listener
  /// follows this connection; if not, a TLS connection is no longer decrypted for it.
  virtual bool on_data(std::uint64_t connection, int direction, std::string_view receiver, Bytes bytes) = 0;
  /// The capture lacks bytes of the connection.
  virtual void on_gap(std::uint64_t connection) = 0;
  virtual void on_close(std::uint64_t connection) = 0;
};

}  // namespace kparse
