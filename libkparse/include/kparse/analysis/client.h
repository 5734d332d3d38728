// SPDX-License-Identifier: MIT
// How results refer to clients.
#pragma once

#include <compare>
#include <string>

namespace kparse::analysis {

/// A client id as it is on the wire, where null and "" differ.
struct ClientName {
  bool null = true;
  std::string id;

  auto operator<=>(const ClientName&) const = default;
};

/// A client, as far as its connection identifies it.
struct Person {
  std::string client_id;
  bool client_id_null = true;
  std::string address;                     ///< "ip:port", or the address in a PROXY header.
  std::string server;                      ///< "ip:port"
  std::string software, software_version;  ///< From ApiVersions (KIP-511). Empty if not sent.
};

}  // namespace kparse::analysis
