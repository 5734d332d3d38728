// SPDX-License-Identifier: MIT
// The Kafka client with which conform creates, reads and deletes its topics.
#pragma once

#include <atomic>
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

#include "proxy/server.h"

namespace kparse::conform {

/// The run cannot go on. The text is for the user.
struct Obstacle : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// It goes through a proxy of its own, which takes care of TLS and of mapped addresses. Every function waits for the
/// broker, for a limited time, and throws an Obstacle.
class Admin {
 public:
  Admin(const proxy::ServerOptions& options, const std::atomic<bool>& stop);
  ~Admin();

  /// With one partition. Returns once its leader serves it.
  void create(const std::string& topic);
  /// The values of all records, in order.
  [[nodiscard]] std::vector<std::string> read(const std::string& topic);
  /// Deletes what create() has made, or may have made, since the last call.
  void delete_created();

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace kparse::conform
