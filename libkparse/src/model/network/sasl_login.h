// SPDX-License-Identifier: MIT
// Follows a SASL exchange, to tell whether the server closed the connection instead of replying to a token.
#pragma once

#include <cstdint>

#include "kparse/api_key.h"
#include "kparse/connection.h"

namespace kparse::model {

class SaslLogin {
 public:
  /// Whether a connection needs a SaslLogin from this request on. It also needs one from a bare token on.
  [[nodiscard]] static bool begins_with(const Request& r) noexcept {
    return r.api_key == api_key::sasl_handshake || r.api_key == api_key::sasl_authenticate;
  }

  void request(const Request& r) noexcept {
    if (r.api_key == api_key::sasl_handshake) {
      handshake_version_ = r.version;
    } else if (r.api_key == api_key::sasl_authenticate) {
      sent(r.frame, false);
    } else if (gssapi_) {
      waiting_ = false;
    }
  }
  void token(const SaslToken& t) noexcept {
    if (t.frame.from == Side::server) return reply();
    sent(t.frame, true);
    gssapi_ = t.mechanism == "GSSAPI";
  }
  /// The server has sent something, or the capture may lack what it sent.
  void reply() noexcept { waiting_ = false; }

  /// Whether the login failed, given that the server was the first to close the connection, at this time.
  [[nodiscard]] bool failed(const Stamp& closed) const noexcept {
    // The last bare GSSAPI token gets no reply, so a later close may have any reason.
    constexpr std::int64_t at_once_ns = 5'000'000'000;
    const std::int64_t delay_ns = closed.time_ns - completed_ns_;
    return waiting_ && delay_ns >= 0 && (!gssapi_ || delay_ns < at_once_ns);
  }
  [[nodiscard]] const Stamp& token_at() const noexcept { return token_at_; }
  [[nodiscard]] bool bare() const noexcept { return bare_; }
  /// -1 if no SaslHandshake was seen.
  [[nodiscard]] std::int16_t handshake_version() const noexcept { return handshake_version_; }

 private:
  void sent(const Frame& frame, bool bare) noexcept {
    waiting_ = frame.whole();
    token_at_ = frame.first;
    completed_ns_ = frame.last.time_ns;
    bare_ = bare;
  }

  Stamp token_at_;
  std::int64_t completed_ns_ = 0;
  std::int16_t handshake_version_ = -1;
  bool waiting_ = false, bare_ = false, gssapi_ = false;
};

}  // namespace kparse::model
