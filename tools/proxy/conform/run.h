// SPDX-License-Identifier: MIT
// Runs a producer through the scenarios.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "process/diagnostics.h"
#include "proxy/conform/judge.h"
#include "proxy/server.h"

namespace kparse::conform {

struct RunOptions {
  proxy::ServerOptions server;
  std::vector<std::string> command;
  std::vector<const Scenario*> scenarios;
  int count = 40;
  std::chrono::nanoseconds timeout = std::chrono::seconds(45);
  bool promises_order = false;
  std::string folder = "kparse-conform";
  std::string topic_prefix = "kparse-conform-";
};

struct Run {
  std::vector<Outcome> outcomes;    ///< One for each scenario. Those that could not run are inconclusive.
  std::vector<std::string> errors;  ///< What stopped kparse itself, as it was printed.
  bool interrupted = false;         ///< By a signal.

  [[nodiscard]] Verdict verdict() const noexcept;
};

/// Prints its progress and errors. It takes over SIGINT, SIGTERM and SIGHUP, and cleans up after them.
[[nodiscard]] Run run(const RunOptions& options, cli::Diagnostics& diagnostics);

/// The result of a run that `error` kept from starting.
[[nodiscard]] Run not_started(const RunOptions& options, const std::string& error);

}  // namespace kparse::conform
