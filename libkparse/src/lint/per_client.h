// SPDX-License-Identifier: MIT
// A rule's state for each client, as far as a capture tells clients apart.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "lint/keys.h"
#include "lint/rule.h"

namespace kparse::lint {

/// `together`: connections to different brokers are one client's, until it shows that several share address and id.
enum class Brokers : std::uint8_t { apart, together };

/// Many clients may share an address and a client id. One has, for one purpose, one connection to a broker at a time:
/// so two that are open together are two clients', and one that comes after another has ended is the same client's.
/// Override on_close and close() it there.
template <class T>
class PerClient {
 public:
  /// `what`: as Room says. Where there is no room, each connection is a client.
  PerClient(Rule& r, std::string_view what, Brokers brokers = Brokers::apart)
      : room_(r, what), brokers_(brokers), open_(r.model()) {}

  T& operator[](const Conn& c) {
    std::shared_ptr<Client>& client = open_[c];
    if (!client) [[unlikely]] {
      client = choose(c);
      client->connections[client->server = c.server()] = &c;
    }
    return client->value;
  }
  [[nodiscard]] T* find(const Conn& c) {
    const auto* const client = open_.find(c);
    return client ? &(*client)->value : nullptr;
  }
  void close(const Conn& c) {
    if (const auto* const client = open_.find(c))
      std::erase_if((*client)->connections, [&c](const auto& to) { return to.second == &c; });
  }

 private:
  static constexpr std::size_t max_namesakes = 16;
  struct Client {
    T value{};
    std::string server;                                           ///< of its newest connection
    std::map<std::string, const Conn*, std::less<>> connections;  ///< by server: the newest, until it is closed
  };

  std::shared_ptr<Client> choose(const Conn& c) {
    auto* const namesakes = clients_.get(joined({client_key(c), brokers_ == Brokers::apart ? c.server() : ""}), room_);
    if (!namesakes) return std::make_shared<Client>();
    for (const auto& client : *namesakes) {
      if (namesakes->size() > 1 && client->server != c.server()) continue;
      // One side's end is enough: the other's needn't come, or nothing that tells of it was captured.
      const auto at = client->connections.find(c.server());
      if (at == client->connections.end() || at->second->is_ended()) return client;
    }
    if (namesakes->size() == max_namesakes) namesakes->erase(namesakes->begin());
    return namesakes->emplace_back(std::make_shared<Client>());
  }

  Room room_;
  Brokers brokers_;
  PerConnection<std::shared_ptr<Client>> open_;
  Bounded<std::string, std::vector<std::shared_ptr<Client>>> clients_;
};

}  // namespace kparse::lint
