// SPDX-License-Identifier: MIT
#include "top/run.h"

#include <algorithm>
#include <atomic>
#include <chrono>

#include "analysis/pipeline/reading.h"
#include "capture/file/timeline.h"
#include "process/memory_file.h"
#include "top/player.h"

namespace kparse::top {
namespace {

constexpr std::chrono::milliseconds no_wait(0);

/// Like CaptureFiles, but a wait on a pipe can be interrupted and lets the screen respond.
class WatchedFiles final : public PacketSource {
 public:
  WatchedFiles(const std::vector<std::string>& names, const capture::TimelineOptions& options)
      : timeline_(names, options) {}

  void open() { timeline_.open(); }
  bool next(Packet& packet) override {
    const Packet* const found = timeline_.next();
    if (found != nullptr) packet = *found;
    ended_ = found == nullptr;
    return !ended_;
  }
  [[nodiscard]] std::span<const capture::FileInfo> inputs() const override {
    if (ended_) return timeline_.files();
    return so_far_ = timeline_.files_so_far();
  }
  [[nodiscard]] std::span<const capture::ClockOffset> clocks() const override { return timeline_.clocks(); }
  [[nodiscard]] std::span<const capture::Secret> secrets() const override { return timeline_.secrets(); }

 private:
  capture::Timeline timeline_;
  mutable std::vector<capture::FileInfo> so_far_;
  bool ended_ = false;
};

bool is_stopped(const PipelineOptions& reading) noexcept { return reading.stop != nullptr && *reading.stop; }

/// Intervals outside --from and --to would be shown as if they had had no traffic.
bool is_selected(const PipelineOptions& reading, std::int64_t time_ns) noexcept {
  return time_ns >= reading.from_ns.value_or(time_ns) && time_ns <= reading.to_ns.value_or(time_ns);
}

/// Lets the display attend to the user while packets keep coming.
class Attendant {
 public:
  explicit Attendant(Display& display) noexcept : display_(display) {}

  [[nodiscard]] bool attend_if_due() {
    const auto now = std::chrono::steady_clock::now();
    if (now < due_) return true;
    due_ = now + std::chrono::milliseconds(50);
    return display_.attend(no_wait);
  }

 private:
  Display& display_;
  std::chrono::steady_clock::time_point due_;
};

void learn_topic_names(const PipelineOptions& reading, const std::vector<std::string>& files, Cluster& cluster) {
  if (!reading.names_first && reading.filter.topics.empty()) return;
  if (reading.live != nullptr ||
      std::ranges::any_of(files, [](const auto& f) { return f == "-" || cli::is_pipe(f); })) {
    return diagnostics_of(reading).warning(
        "", "this input cannot be read twice, so a topic id has no name until a Metadata response has named it");
  }
  PipelineOptions quietly = reading;
  quietly.filter = {};
  quietly.names_first = true;  // Only that pass infers names.
  quietly.diagnostics = nullptr;
  Observer nobody;
  (void)read_events(quietly, files, cluster, nobody, {.needs_names = true});
}

Status run_live(const PipelineOptions& reading, Monitor& monitor, Player& player, Display& display) {
  Attendant attendant(display);
  display.open();
  for (Packet packet;;) {
    const LiveSource::Next next = reading.live->next(packet);
    const std::int64_t time_ns = packet.stamp.time_ns;
    if (next == LiveSource::Next::end) break;
    if (!capture::is_time(time_ns)) continue;
    if (time_ns > reading.to_ns.value_or(time_ns)) break;
    if (next == LiveSource::Next::packet) {
      if (is_selected(reading, time_ns)) player.before_packet(time_ns);
      monitor.feed(packet);
    } else if (is_selected(reading, time_ns)) {
      player.on_idle(time_ns);
    }
    if (!attendant.attend_if_due()) break;
  }
  player.finish();
  return monitor.status();
}

Status run_files(const PipelineOptions& given, const std::vector<std::string>& files, Cluster& cluster,
                 const Monitor::Options& options, const Player::Options& playing, Display& display) {
  std::atomic<bool> quit = false;
  PipelineOptions reading = given;
  reading.stop = &quit;
  capture::OnWait on_wait = [](std::int64_t /*waited_ns*/) {};
  WatchedFiles source(files, {.stop = &quit, .archive_limits = given.archive_limits, .on_wait = &on_wait});
  Monitor monitor(reading, files, &source, cluster, options);
  Player player(monitor, display, playing);
  Attendant attendant(display);

  bool opened = false, announced = false;
  on_wait = [&](std::int64_t waited_ns) {
    if (is_stopped(given)) quit = true;
    if (!opened) {
      if (waited_ns >= 2 * second_ns && display.replaces_samples() && !std::exchange(announced, true))
        diagnostics_of(given).warning("", "waiting for the first packet");
      return;
    }
    if (waited_ns >= pipe_pause_ns) monitor.pause();
    if (waited_ns >= second_ns && display.replaces_samples()) player.preview();
    display.set_starved(waited_ns);
    if (!display.attend(no_wait)) quit = true;
  };
  if (monitor.status().ok()) source.open();
  for (Packet packet; !quit && monitor.status().ok() && source.next(packet);) {
    // Until now the terminal was left alone: in `sudo tcpdump -w - | kparse top -`, sudo asks for a password on it.
    if (!std::exchange(opened, true)) display.open();
    display.set_starved(0);
    if (is_selected(reading, packet.stamp.time_ns)) player.before_packet(packet.stamp.time_ns);
    monitor.feed(packet);
    if (is_stopped(given) || !player.wanted() || !attendant.attend_if_due()) quit = true;
  }
  if (quit) player.stop();
  player.finish();
  if (opened && player.wanted() && monitor.status().failure != Failure::bad_filter) display.on_input_end();
  return monitor.status();
}

}  // namespace

Status run(const PipelineOptions& reading, const std::vector<std::string>& files, const Monitor::Options& options,
           std::optional<double> speed, Display& display) {
  Cluster cluster;
  learn_topic_names(reading, files, cluster);
  const Player::Options playing{.interval_ns = options.interval_ns, .intervals = options.intervals, .speed = speed};
  if (reading.live == nullptr) return run_files(reading, files, cluster, options, playing, display);
  Monitor monitor(reading, files, nullptr, cluster, options);
  Player player(monitor, display, playing);
  return run_live(reading, monitor, player, display);
}

}  // namespace kparse::top
