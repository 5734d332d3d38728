// SPDX-License-Identifier: MIT
// Tells apart the processes that share a host and a client id.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <vector>

#include "model/network/connections.h"

namespace kparse::model {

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
  /// See Model::add_limit() for `name`.
  PerInstance(Model& model, Scope scope, std::string_view name)
      : traffic_(model.part<Connections>()),
        scope_(scope),
        quota_(model.budget().rows(200'000)),
        open_(model),
        clients_(model) {
    model.add_limit(name, quota_);
  }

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
    explicit Instance(Quota* taken_from) : quota(taken_from) {}
    Instance(const Instance&) = delete;
    Instance& operator=(const Instance&) = delete;
    ~Instance() {
      if (quota != nullptr) quota->give_back();
    }

    Quota* quota;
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
    const bool known = connection.from != nullptr && connection.listener != nullptr;
    Shared instance = known ? choose(*connection.from, connection.listener->index) : nullptr;
    if (!instance) return std::make_shared<Instance>(nullptr);
    instance->server = connection.listener->index;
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
    if (!quota_.take()) return nullptr;
    if (namesakes == max_namesakes) instances.erase(first);
    return instances.emplace(key, std::make_shared<Instance>(&quota_))->second;
  }

  const Connections& traffic_;
  Scope scope_;
  Quota quota_;
  PerConnection<Shared> open_;
  Slot<Client, std::multimap<std::uint32_t, Shared>> clients_;
};

/// Gives each instance a number, for use as a key. Numbers start at 1 and are never reused.
class InstanceNumbers {
 public:
  InstanceNumbers(Model& model, Scope scope, std::string_view name) : numbers_(model, scope, name) {}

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
