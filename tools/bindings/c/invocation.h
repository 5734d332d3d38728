// SPDX-License-Identifier: MIT
// One call of the C interface: its options, from the same table as the command's, and its output and messages.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <string_view>

#include "bindings/c/result.h"
#include "options/report_setup.h"

namespace kparse::c {

/// It touches nothing that belongs to the process: no standard stream, signal handler or heap setting.
/// The functions that return a number return a cli::ExitStatus.
class Invocation {
 public:
  /// Has the options of this command, and run() does its work.
  explicit Invocation(const cli::CommandRow& command);
  /// Has the options that `takes` and `declare` name.
  explicit Invocation(cli::Takes takes, const std::function<void(cli::OptionTable&)>& declare = {});
  Invocation(const Invocation&) = delete;
  Invocation& operator=(const Invocation&) = delete;
  ~Invocation();

  [[nodiscard]] int parse(const Words& options);
  /// After parse(). It reads no file.
  [[nodiscard]] int set_captures(Words paths);
  /// Finds the captures, resolves --from and --to, and loads the schemas.
  [[nodiscard]] int prepare();
  /// prepare(), and then the command or `work`.
  [[nodiscard]] int run();
  [[nodiscard]] int run(const std::function<int(cli::Context&)>& work);

  [[nodiscard]] cli::Context& context() noexcept { return context_; }
  [[nodiscard]] cli::CommonOptions& options() noexcept { return options_; }
  [[nodiscard]] cli::OptionTable& table() noexcept { return table_; }
  [[nodiscard]] const cli::OptionTable& table() const noexcept { return table_; }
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
  std::string_view name_;
  cli::OptionTable table_;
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
  Invocation call{cli::report_takes, [this](cli::OptionTable& table) { setup.add_options(table); }};
};

/// Runs `work`. If the callbacks can stop it, it runs on another thread, and this one polls them.
[[nodiscard]] Result run_stoppable(Invocation& call, const Callbacks& callbacks, const std::function<Result()>& work);

}  // namespace kparse::c
