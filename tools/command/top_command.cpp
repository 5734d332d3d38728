// SPDX-License-Identifier: MIT
// kparse top: rates, latency, errors and incidents as they happen.
#include <algorithm>
#include <cstdlib>
#include <memory>

#include "analysis/render/human.h"
#include "base/support/format.h"
#include "base/wire/parse_double.h"
#include "options/command.h"
#include "options/live_input.h"
#include "options/option_kinds.h"
#include "options/report_setup.h"
#include "process/memory_file.h"
#include "top/log_display.h"
#include "top/run.h"
#include "top/screen.h"

namespace kparse::cli {
namespace {

class TopCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Watch rates, latency, errors and incidents, live or in a replay",
            .examples =
                "  kparse top -i any --port 9092\n"
                "  kparse top --by group --sort lag --speed 10 capture.pcap\n"
                "  tcpdump -U -w - port 9092 | kparse top -\n"
                "  kparse top -i any --plain --interval 1m -o top.log\n"
                "On the screen, press h for the keys and q to quit.\n",
            .formats = {Format::text, Format::ndjson, Format::csv},
            .takes = Takes::captures,
            .short_help =
                "--interface --port --by --sort --interval --plain --speed --topic --client --duration --write "
                "--format --output --keylog"};
  }

  void declare(OptionTable& table) override {
    add_choice(table, {"--by", "", "What the rows are (default: topic)"}, {top::by_names.begin(), top::by_names.end()},
               [this](std::size_t index) { arrangement_.by = static_cast<top::By>(index); });
    add_choice(table,
               {"--sort", "COLUMN",
                "Sort by name, requests (default), produced, fetched, latency or errors; groups also by members, "
                "commits or lag"},
               {top::sort_names.begin(), top::sort_names.end()},
               [this](std::size_t index) { sort_ = static_cast<top::Sort>(index); });
    add_flag(table, "--reverse", arrangement_.reverse, "Reverse the order", option_group::own);
    add_flag(table, "--plain", plain_, "Print a block for each interval (default if the output is not a terminal)",
             option_group::own);
    add_value(
        table,
        {"--interval", "TIME", "Time between updates (default: 1s)", option_group::own, "a time from 100ms to 1h"},
        [this](const std::string& text) {
          interval_ns_ = parse_duration(text).value_or(0);
          return interval_ns_ >= top::second_ns / 10 && interval_ns_ <= 3600 * top::second_ns;
        });
    add_value(table,
              {"--window", "TIME", "Time that the figures cover (default: 10s on the screen, otherwise one interval)",
               option_group::own, "a number and a unit, such as 30s"},
              [this](const std::string& text) { return (window_ns_ = parse_duration(text).value_or(0)) > 0; });
    add_max_lag(table, max_lag_ns_);
    add_value(table,
              {"--speed", "N", "Replay at N times real time (default: 1 for files on the screen, otherwise no waiting)",
               option_group::own, "a number from 0.01 to 1000000"},
              [this](const std::string& text) {
                const char* const last = text.data() + text.size();
                double& speed = speed_.emplace(0);
                return parse_double(text.data(), last, speed).ptr == last && speed >= 0.01 && speed <= 1e6;
              });
  }

  std::string check_arguments(CommonOptions& options) override {
    if (speed_ && !options.interface.name.empty()) return "--speed is for replaying a capture, and does not go with -i";
    arrangement_.sort = sort_.value_or(top::Sort::requests);
    if (std::ranges::count(top::sorts_of(arrangement_.by), arrangement_.sort) == 0) {
      return format_text("--by {} has no column for --sort {}", top::by_names[top::place(arrangement_.by)],
                         top::sort_names[top::place(arrangement_.sort)]);
    }
    if (window_ns_ % interval_ns_ != 0 || window_ns_ / interval_ns_ > top::Window::max_intervals) {
      return format_text("--window must be 1 to {} whole intervals of {}", top::Window::max_intervals,
                         human_duration(interval_ns_));
    }
    options.no_pager = true;
    return "";
  }

  ResultTraits result_traits() const noexcept override { return {.cover_any_traffic = true}; }

  int run(Context& context) override {
    const CommonOptions& options = context.options;
    const bool on_screen =
        !plain_ && options.format == Format::text && context.out.is_terminal() && platform::RawTerminal::available();
    const bool streams = context.feed != nullptr || std::ranges::any_of(options.captures, is_pipe);
    // A pipe is not slowed down unasked, because the program that writes to it would drop packets.
    const std::optional<double> speed = on_screen && !streams ? speed_.value_or(1) : speed_;

    PipelineOptions reading = options;
    reading.output = &context.out;
    if (streams) reading.idle_timeout_ns = live_idle_timeout_ns;
    const top::Monitor::Options counting{.interval_ns = interval_ns_,
                                         .intervals = intervals(on_screen),
                                         .expiry_ns = live_expiry_ns,
                                         .records = options.record_options(),
                                         .max_lag_ns = max_lag_ns_};
    std::unique_ptr<top::Display> display;
    if (on_screen) {
      context.files->accept_stop();
      display = std::make_unique<top::Screen>(
          context.diagnostics,
          top::Screen::Options{arrangement_, context.color(), state(options, speed), options.stop});
    } else {
      // A live source ends by itself on a signal, after it has given the packets that it still has.
      const std::atomic<bool>* const stop = context.feed != nullptr ? nullptr : options.stop;
      display = std::make_unique<top::LogDisplay>(
          context.out, top::LogDisplay::Options{arrangement_, options.format, context.color(), stop});
    }
    return exit_status(top::run(reading, options.captures, counting, speed, *display));
  }

 private:
  [[nodiscard]] std::int64_t intervals(bool on_screen) const noexcept {
    if (window_ns_ > 0) return window_ns_ / interval_ns_;
    return on_screen ? std::clamp<std::int64_t>(10 * top::second_ns / interval_ns_, 1, top::Window::max_intervals) : 1;
  }

  static std::string state(const CommonOptions& options, std::optional<double> speed) {
    if (speed) return format_text("replay at {:g}x", *speed);
    return options.interface.name.empty() ? "from a pipe" : "live on " + printable(options.interface.name);
  }

  top::Arrangement arrangement_;
  std::optional<top::Sort> sort_;
  bool plain_ = false;
  std::int64_t interval_ns_ = top::second_ns;
  std::int64_t window_ns_ = 0, max_lag_ns_ = 0;  ///< 0: not given.
  std::optional<double> speed_;
};

}  // namespace

std::unique_ptr<Command> make_top_command() { return std::make_unique<TopCommand>(); }

}  // namespace kparse::cli
