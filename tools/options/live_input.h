// SPDX-License-Identifier: MIT
// -i and the options that go with it, for every command that reads captures.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "live/feed.h"
#include "options/command.h"
#include "process/memory_file.h"

namespace kparse::cli {

/// Brokers close idle connections after 10 minutes by default.
inline constexpr std::int64_t live_idle_timeout_ns = 15LL * 60 * 1'000'000'000;
/// For AnalyzerOptions::expires_after_ns.
inline constexpr std::int64_t live_expiry_ns = live_idle_timeout_ns;

/// -i, --buffer and --user.
void add_interface_options(OptionTable& table, CommonOptions& options);
/// -w, --ring and --duration.
void add_recording_options(OptionTable& table, CommonOptions& options);

/// Calls Command::check_arguments() with the interface's name among the captures. Returns what is wrong, or "".
[[nodiscard]] std::string check_input_arguments(const OptionTable& table, Command& command, CommonOptions& options);

/// The interface of one run. The functions return an ExitStatus and print their errors.
class LiveInput {
 public:
  /// Sets `options.live`.
  [[nodiscard]] int open(CommonOptions& options, Diagnostics& diagnostics);
  /// For a command that reads its input twice: captures to the end, and puts a file in memory in the interface's place.
  [[nodiscard]] int capture_to_memory(CommonOptions& options, Diagnostics& diagnostics);
  [[nodiscard]] int finish();
  /// Null if no capture is running.
  [[nodiscard]] LiveFeed* feed() noexcept { return feed_ ? &*feed_ : nullptr; }

 private:
  std::unique_ptr<PacketProducer> interface_;
  std::optional<LiveFeed> feed_;
  std::optional<MemoryFile> copy_;
};

}  // namespace kparse::cli
