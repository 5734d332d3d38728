// SPDX-License-Identifier: MIT
// Starts a client that is to use the proxy.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

namespace kparse::proxy {

struct SpawnOptions {
  bool own_group = false;
  /// Files for its standard output and error. With them it has no standard input. Empty: it shares kparse's streams.
  std::string output = {}, errors = {};
};

struct Spawned {
  pid_t pid = 0;      ///< 0: it cannot run.
  std::string error;  ///< Why not.
  int status = 0;     ///< What a shell would then give.
};

/// Gives the command `address` in its environment.
[[nodiscard]] Spawned spawn(std::vector<std::string> command, const std::string& address, const SpawnOptions& options);

}  // namespace kparse::proxy
