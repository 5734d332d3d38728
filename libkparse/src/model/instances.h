// SPDX-License-Identifier: MIT
// Tells apart the processes that share a host and a client id.
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "model/connections.h"

namespace kparse::model {

/// Whether a table of this size may grow. It counts what it refuses.
using HasRoom = std::function<bool(std::size_t)>;

enum class Scope : std::uint8_t {
  server,   ///< An instance for each server.
  cluster,  ///< Connections to different servers are one instance, until the Client turns out to have several.
};

/// A value for each instance of a Client, freed with the Client.
///
/// For one purpose, a process has one connection to a broker at a time. So two that are open together belong to two
/// instances, and one that follows another belongs to the same. Pass only the connections of one purpose.
/// Beyond the limit, each connection is an instance.
template <class T>
class PerInstance {
 public:
  PerInstance(Model& model, Scope scope, HasRoom has_room)
      : traffic_(model.part<Connections>()),
        scope_(scope),
        has_room_(std::move(has_room)),
        open_(model),
        clients_(model) {}

  T& operator[](const Connection& connection) {
    Shared& instance = open_[connection];
    if (!instance) [[unlikely]]
      instance = attach(connection);
    return instance->value;
  }
  /// Null if operator[] has not been called for this connection.
  [[nodiscard]] T* find(const Connection& connection) noexcept {
    const Shared* const instance = open_.find(connection);
    return instance != nullptr ? &(*instance)->value : nullptr;
  }

 private:
  static constexpr std::size_t max_namesakes = 16;

  struct Instance {
    explicit Instance(std::size_t& total) : count(++total) {}
    Instance(const Instance&) = delete;
    Instance& operator=(const Instance&) = delete;
    ~Instance() { --count; }

    std::size_t& count;
    T value{};
    std::uint32_t server = 0;                            ///< The index of the newest connection's Server.
    std::map<std::uint32_t, std::uint64_t> connections;  ///< The number of the newest one to each Server.
  };
  using Shared = std::shared_ptr<Instance>;

  [[nodiscard]] bool is_connected(const Instance& instance, std::uint32_t server) const noexcept {
    const auto known = instance.connections.find(server);
    const Connection* const connection = known != instance.connections.end() ? traffic_.find(known->second) : nullptr;
    return connection != nullptr && !connection->is_ended();
  }

  [[gnu::noinline]] Shared attach(const Connection& connection) {
    const bool known = connection.from != nullptr && connection.to != nullptr;
    Shared instance = known ? choose(*connection.from, connection.to->index) : nullptr;
    if (!instance) return std::make_shared<Instance>(count_);
    instance->server = connection.to->index;
    instance->connections[instance->server] = connection.number;
    return instance;
  }

  Shared choose(const Client& client, std::uint32_t server) {
    auto& instances = clients_[client];
    const std::uint32_t key = scope_ == Scope::server ? server : 0;
    const auto [first, last] = instances.equal_range(key);
    const auto namesakes = static_cast<std::size_t>(std::distance(first, last));
    const auto idle = std::find_if(first, last, [&](const auto& entry) {
      return (namesakes == 1 || entry.second->server == server) && !is_connected(*entry.second, server);
    });
    if (idle != last) return idle->second;
    if (!has_room_(count_)) return nullptr;
    if (namesakes == max_namesakes) instances.erase(first);
    return instances.emplace(key, std::make_shared<Instance>(count_))->second;
  }

  const Connections& traffic_;
  Scope scope_;
  HasRoom has_room_;
  std::size_t count_ = 0;
  PerConnection<Shared> open_;
  Slot<Client, std::multimap<std::uint32_t, Shared>> clients_;
};

/// Gives each instance a number, for use as a key. Numbers start at 1 and are never reused.
class InstanceNumbers {
 public:
  InstanceNumbers(Model& model, Scope scope, HasRoom has_room) : numbers_(model, scope, std::move(has_room)) {}

  std::uint64_t of(const Connection& connection) {
    std::uint64_t& number = numbers_[connection];
    if (number == 0) number = ++last_;
    return number;
  }

 private:
  PerInstance<std::uint64_t> numbers_;
  std::uint64_t last_ = 0;
};

}  // namespace kparse::model
