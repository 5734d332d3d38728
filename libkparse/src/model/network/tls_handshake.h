// SPDX-License-Identifier: MIT
// Whether the TLS handshake of a connection failed.
#pragma once

#include <optional>
#include <string>

#include "model/network/connection.h"

namespace kparse::model {

struct HandshakeFailure {
  std::string alert;  ///< Empty if there was none, or if it is encrypted.
  bool encrypted_alert = false;
  bool by_server = false;  ///< The server sent the alert, or else closed first.
  bool reset = false;      ///< The server closed with a RST.
  bool server_hello = false;
  bool server_silent = false;  ///< It sent no TLS at all.
};

/// For a connection that has closed. Nothing if it had no TLS, or if the capture shows no failure.
[[nodiscard]] std::optional<HandshakeFailure> handshake_failure(const Connection& c);

}  // namespace kparse::model
