// SPDX-License-Identifier: MIT
// Recognises the mechanism of a bare SASL token that no SaslHandshake has announced.
#pragma once

#include <algorithm>
#include <string_view>

#include "kparse/connection.h"

namespace kparse::lint {

/// The mechanism that the handshake named, or else the one that the client's first token looks like: PLAIN (RFC 4616),
/// OAUTHBEARER (RFC 7628) or SCRAM (RFC 5802). Empty if neither is known.
[[nodiscard]] inline std::string_view mechanism_of(const SaslToken& token) {
  if (!token.mechanism.empty()) return token.mechanism;
  const std::string_view s = text(token.frame.data);
  if (s.find("auth=Bearer") != std::string_view::npos) return "OAUTHBEARER";
  if (std::ranges::count(s, '\0') == 2) return "PLAIN";
  const bool gs2_header = s.starts_with("n,") || s.starts_with("y,") || s.starts_with("p=");
  return gs2_header && s.find(",n=") != std::string_view::npos ? "SCRAM" : "";
}

}  // namespace kparse::lint
