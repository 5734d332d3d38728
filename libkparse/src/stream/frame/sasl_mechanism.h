// SPDX-License-Identifier: MIT
// Recognises the mechanism of a bare SASL token that no SaslHandshake has announced.
#pragma once

#include <algorithm>
#include <string_view>

#include "kparse/connection.h"
#include "stream/frame/sasl.h"

namespace kparse {

/// The mechanism that a client's first token looks like: PLAIN (RFC 4616), OAUTHBEARER (RFC 7628), SCRAM (RFC 5802)
/// or GSSAPI (RFC 2743). Empty if none.
[[nodiscard]] inline std::string_view guess_mechanism(Bytes token) {
  if (frame::is_gssapi_token(token, static_cast<std::uint32_t>(token.size()))) return "GSSAPI";
  const std::string_view s = text(token);
  if (s.find("auth=Bearer") != std::string_view::npos) return "OAUTHBEARER";
  if (std::ranges::count(s, '\0') == 2) return "PLAIN";
  const bool gs2_header = s.starts_with("n,") || s.starts_with("y,") || s.starts_with("p=");
  return gs2_header && s.find(",n=") != std::string_view::npos ? "SCRAM" : "";
}

/// The mechanism that the handshake named, or else a guess.
[[nodiscard]] inline std::string_view mechanism_of(const SaslToken& token) {
  return token.mechanism.empty() ? guess_mechanism(token.frame.data) : token.mechanism;
}

}  // namespace kparse
