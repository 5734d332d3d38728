// SPDX-License-Identifier: MIT
// Runs a command inside the caller's process, so that options mean the same in C, in Python and on the command line.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <string_view>

#include "c/result.h"
#include "commands/report_setup.h"

namespace kparse::c {

/// It touches nothing that belongs to the process: no standard stream, signal handler or heap setting.
/// The functions that return a number return a cli::ExitStatus.
class Invocation {
 public:
  /// Runs the command with this name.
  explicit Invocation(std::string_view name);
  /// Only parses the options that `takes` and `declare` name.
  Invocation(cli::Takes takes, const std::function<void(CLI::App&)>& declare);
  Invocation(const Invocation&) = delete;
  Invocation& operator=(const Invocation&) = delete;
  ~Invocation();

  [[nodiscard]] int parse(Words options);
  /// After parse(). It reads no file.
  [[nodiscard]] int set_captures(Words paths);
  /// Finds the captures, resolves --from and --to, and loads the schemas.
  [[nodiscard]] int prepare();
  /// prepare(), and then the command or `work`.
  [[nodiscard]] int run();
  [[nodiscard]] int run(const std::function<int(cli::Context&)>& work);

  [[nodiscard]] cli::Context& context() noexcept { return context_; }
  [[nodiscard]] cli::CommonOptions& options() noexcept { return options_; }
  /// Any thread may call these three.
  void stop() noexcept { stop_ = true; }
  [[nodiscard]] bool stopped() const noexcept { return stop_; }
  [[nodiscard]] Words take_warnings();
  /// The output and the messages since the last call.
  [[nodiscard]] Result take_result(int status);

 private:
  void set_up();
  int refuse(std::string_view why);

  std::atomic<bool> stop_{false};
  std::mutex mutex_;
  Words errors_, warnings_;
  std::string output_;
  std::unique_ptr<cli::Command> command_;
  std::unique_ptr<CLI::App> app_;
  cli::CommonOptions options_;
  cli::Diagnostics diagnostics_;
  cli::FileOutput out_{diagnostics_};
  cli::Context context_{options_, out_, diagnostics_};
  cli::ValueSetup values_;
  int input_status_ = cli::status_done;
};

/// An Invocation with the options of `kparse report`.
struct ReportInvocation {
  cli::ReportSetup setup;
  Invocation call{cli::report_takes, [this](CLI::App& app) { setup.add_options(app); }};
};

/// Runs `work`. If the callbacks can stop it, it runs on another thread, and this one polls them.
[[nodiscard]] Result run_stoppable(Invocation& call, const Callbacks& callbacks, const std::function<Result()>& work);

}  // namespace kparse::c
