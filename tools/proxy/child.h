// SPDX-License-Identifier: MIT
// The client that the proxy runs.
#pragma once

#include <sys/types.h>

#include <optional>
#include <string>
#include <vector>

#include "live/packet_sink.h"
#include "proxy/bounds.h"

namespace kparse::proxy {

/// A process has at most one, because it takes over SIGINT and SIGTERM.
class Child {
 public:
  Child() = default;
  /// Kills the command if it still runs.
  ~Child();
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;

  /// Gives the command `address` in its environment and in place of "{}". Returns why it cannot run, or "".
  [[nodiscard]] std::string start(std::vector<std::string> command, const std::string& address);
  /// Passes signals on, and asks the command to exit if `should_end`. Call it often. False: the command has ended.
  [[nodiscard]] bool supervise(bool should_end, cli::PacketSink& sink);
  /// As a shell gives it. A command that dies of the signal that `should_end` caused has not failed.
  [[nodiscard]] int status() const noexcept { return status_; }
  /// Whether `should_end` came while it still ran.
  [[nodiscard]] bool was_ended() const noexcept { return terminated_by_proxy_; }
  /// Whether the proxy has received SIGINT or SIGTERM since start().
  [[nodiscard]] static bool interrupted() noexcept;

 private:
  void send(int signal) const noexcept;

  bool own_group_ = false;
  pid_t pid_ = 0;
  int status_ = 0;
  bool terminated_by_proxy_ = false, killed_ = false;
  std::optional<Clock::time_point> deadline_;
};

}  // namespace kparse::proxy
