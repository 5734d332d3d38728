// SPDX-License-Identifier: MIT
// Messages to people, on standard error: `kparse: FILE: what, where, why`.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "process/library.h"
#include "process/progress.h"
#include "kparse/analysis/options.h"
#include "analysis/pipeline/reading_listener.h"

namespace kparse::cli {

/// Adds the line feed, and breaks the line if standard error is a terminal.
[[nodiscard]] std::string fit_to_standard_error(const std::string& line);

/// What all readings of captures in a run came to.
struct Readings {
  bool any = false;
  bool any_readable = false;
  bool any_unfinished = false;  ///< A file was unreadable, or damaged before its end.
  bool any_kafka = false;
  bool any_encrypted = false;
  bool stopped = false;
  bool had_tls_secrets = false;
};

/// Thread-safe. Control characters in what is printed are shown as escapes (file names, text from captures),
/// and URLs lose their credentials and queries.
class Diagnostics final : public DiagnosticHandler, public ReadingListener {
 public:
  Diagnostics() = default;
  Diagnostics(const Diagnostics&) = delete;
  Diagnostics& operator=(const Diagnostics&) = delete;

  /// Gets each message in place of standard error: "FILE: what", printable and without a line feed.
  using Sink = std::function<void(bool error, std::string message)>;
  void redirect(Sink sink) { sink_ = std::move(sink); }
  [[nodiscard]] bool redirected() const noexcept { return static_cast<bool>(sink_); }

  void set_quiet(bool quiet) noexcept { quiet_ = quiet; }
  void set_verbose(bool verbose) noexcept { verbose_ = verbose; }
  [[nodiscard]] bool verbose() const noexcept { return verbose_; }

  /// Something that was asked for can't be done. Printed also with --quiet. `file` may be "".
  void error(std::string_view file, std::string_view message) override;
  /// Something to know that changes what the output means. Not with --quiet.
  void warning(std::string_view file, std::string_view message) override;
  /// A warning that --quiet does not hide.
  void alert(std::string_view file, std::string_view message) { print(file, message); }
  /// An error or a warning, and under it `lines`, which must be printable. A sink does not get those.
  void illustrated(bool is_error, std::string_view file, std::string_view message, std::string_view lines);
  /// Only with -v.
  void detail(std::string_view file, std::string_view message);

  /// Errors so far. A reader of many captures can tell from it whether all could be read.
  [[nodiscard]] std::uint64_t errors() const noexcept { return errors_; }

  /// These three are only for the thread that runs the command.
  void on_read(const RunStats& run, bool had_tls_secrets) noexcept override;
  [[nodiscard]] const Readings& readings() const noexcept { return readings_; }
  void forget_readings() noexcept { readings_ = {}; }

  /// While a pager has the terminal, messages wait and the progress bar is hidden.
  void hold();
  void release() noexcept;

  // The progress bar, which takes itself away for each message.
  void set_progress(When when) noexcept { when_ = when; }
  void on_start(std::uint64_t total_bytes) override { progress_.emplace(when_, quiet_, total_bytes); }
  void on_progress(std::uint64_t bytes, std::uint64_t packets) override {
    if (progress_ && !holding_) progress_->update(bytes, packets);
  }
  void on_end() override { progress_.reset(); }

 private:
  void print(std::string_view file, std::string_view message, bool error = false, std::string_view lines = {});

  Sink sink_;
  std::mutex mutex_;
  std::atomic<bool> holding_{false};
  std::string held_;
  When when_ = When::never;
  std::optional<Progress> progress_;
  std::atomic<std::uint64_t> errors_{0};
  Readings readings_;
  bool quiet_ = false;
  bool verbose_ = false;
};

}  // namespace kparse::cli
