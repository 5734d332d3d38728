// SPDX-License-Identifier: MIT
// Link types and tunnels that may carry TCP, but that the decoder cannot look into.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <string>

namespace kparse::capture {

struct Encapsulation {
  enum class Kind : std::uint8_t {
    link_type,  ///< `number` is the LINKTYPE_ value
    gre,        ///< `number` is the protocol type of the payload
    geneve,     ///< likewise
    esp,
    ipcomp,
    wireguard,
    openvpn,
    l2tp_v3,
    capwap,
    nsh,
    macsec,
    ppp_compressed,
    wifi_protected,
    wifi_other,
  };
  Kind kind = Kind::link_type;
  std::uint16_t number = 0;

  auto operator<=>(const Encapsulation&) const = default;
};

/// Packets by encapsulation. The 16 bits of `number` bound its size.
using UnreadPackets = std::map<Encapsulation, std::uint64_t>;

/// "link type 147 (USER0)", "IPsec ESP (encrypted)".
[[nodiscard]] std::string text_of(Encapsulation encapsulation);

/// "link type 276 (LINUX_SLL2)", or "link type 4000" if the name is not known.
[[nodiscard]] std::string link_type_text(std::uint16_t link_type);

}  // namespace kparse::capture
