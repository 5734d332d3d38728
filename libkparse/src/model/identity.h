// SPDX-License-Identifier: MIT
// Who takes part in the traffic.
#pragma once

#include <string>

#include "model/entity.h"

namespace kparse::model {

/// At most `most` bytes of a text from the wire, and "..." if it had more.
[[nodiscard]] inline std::string clipped(std::string_view text, std::size_t most = 512) {
  return text.size() <= most ? std::string(text) : std::string(text.substr(0, most)) + "...";
}

/// A client id on one host. Several processes may share both.
struct Client : Entity {
  static Registry& registry(Model& model);

  std::string key;
  std::string id, host;
  std::uint64_t number = 0;                ///< Unlike `index`, it is never reused.
  std::string software, software_version;  ///< From the newest ApiVersions request on any of its connections.

  [[nodiscard]] const std::string& name() const noexcept { return id.empty() ? host : id; }
};

/// An address that serves Kafka.
struct Server : Entity {
  static Registry& registry(Model& model);

  std::string key;
  std::string address;        ///< "ip:port"
  std::uint32_t cluster = 0;  ///< Topics, groups and producers of different clusters stay apart.
};

/// Whether the address has one of the ports that Kafka listeners conventionally use.
[[nodiscard]] bool has_kafka_port(std::string_view address) noexcept;

}  // namespace kparse::model
