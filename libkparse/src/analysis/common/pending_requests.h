// SPDX-License-Identifier: MIT
// One value for each request that waits for its response, across all connections.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "kparse/connection_map.h"
#include "kparse/events.h"
#include "kparse/request_map.h"

namespace kparse::analysis {

/// A ConnectionMap of RequestMaps that knows its total size, so that an analyzer can bound it.
template <class T>
class PendingRequests {
 public:
  [[nodiscard]] std::size_t size() const noexcept { return size_; }
  [[nodiscard]] bool empty() const noexcept { return size_ == 0; }

  [[nodiscard]] T* find(const ConversationInfo& c, std::uint64_t serial) noexcept {
    RequestMap<T>* const requests = connections_.find(c);
    return requests != nullptr ? requests->find(serial) : nullptr;
  }
  /// Adds a default value if the request has none.
  T& at(const ConversationInfo& c, std::uint64_t serial) {
    RequestMap<T>& requests = connections_[c];
    if (T* const value = requests.find(serial)) return *value;
    const std::uint64_t dropped = requests.dropped();
    T& value = requests.add(serial, T());
    if (requests.dropped() == dropped) ++size_;
    return value;
  }
  std::optional<T> take(const ConversationInfo& c, std::uint64_t serial) {
    RequestMap<T>* const requests = connections_.find(c);
    std::optional<T> value = requests != nullptr ? requests->take(serial) : std::nullopt;
    if (value) --size_;
    return value;
  }
  void close(const ConversationInfo& c) noexcept {
    if (const auto requests = connections_.take(c))
      requests->each([this](std::uint64_t /*serial*/, const T& /*value*/) { --size_; });
  }

 private:
  ConnectionMap<RequestMap<T>> connections_;
  std::size_t size_ = 0;
};

}  // namespace kparse::analysis
