// SPDX-License-Identifier: MIT
#include "options/inputs.h"

#include <algorithm>
#include <cstdlib>
#include <ctime>

#include "analysis/pipeline/log_segment_files.h"
#include "analysis/render/human.h"
#include "base/support/format.h"
#include "base/support/saturate.h"
#include "capture/file/source.h"
#include "kparse/analysis/inputs.h"
#include "options/command.h"
#include "platform/process/environment.h"
#include "process/memory_file.h"

namespace kparse::cli {
namespace {

constexpr std::int64_t ns_per_second = 1'000'000'000;
constexpr std::int64_t ns_per_day = 86400 * ns_per_second;

/// Resolves typed times. It reads no more of the captures than they need.
class TimeResolver {
 public:
  TimeResolver(const CommonOptions& options, bool segments) : options_(options), segments_(segments) {
    if (!options.interface.name.empty()) start_ = end_ = wall_clock_ns();
  }

  /// A time of day is its first occurrence in the capture that is not before `earliest`.
  std::int64_t resolve(const TypedTime& time, std::optional<std::int64_t> earliest) {
    switch (time.kind) {
      case TypedTime::Kind::absolute:
        break;
      case TypedTime::Kind::time_of_day:
        return on_nearest_day(time.ns, std::max(start(), earliest.value_or(start())));
      case TypedTime::Kind::after_start:
        return saturated_sum(start(), time.ns);
      case TypedTime::Kind::before_end:
        return saturated_sum(end(), -time.ns);
      case TypedTime::Kind::small_number:
        if (start() >= small_time_ns) return time.date.value_or(saturated_sum(start(), time.ns));
    }
    return time.ns;
  }

  std::int64_t start() { return start_ ? *start_ : start_.emplace(scan(false)); }

 private:
  std::int64_t end() { return end_ ? *end_ : end_.emplace(scan(true)); }

  std::int64_t on_nearest_day(std::int64_t clock, std::int64_t from) {
    const std::int64_t wait = ((clock - from % ns_per_day) % ns_per_day + ns_per_day) % ns_per_day;
    const std::int64_t next = saturated_sum(from, wait);
    const std::int64_t since_previous = ns_per_day - wait;
    return wait <= since_previous || next - end() <= since_previous ? next : next - ns_per_day;
  }

  /// An unreadable file is reported when the command reads it.
  [[nodiscard]] std::int64_t scan(bool last) const {
    if (segments_) return time_of_segments(options_.captures, last, options_.record_options(), options_.stop);
    std::optional<std::int64_t> found;
    for (const std::string& name : options_.captures) {
      capture::Source source(name, 0, options_.stop, capture::Window::large_read, options_.archive_limits);
      if (!source.open()) continue;
      for (capture::Packet packet; source.next(packet);) {
        const std::int64_t time = std::max<std::int64_t>(packet.stamp.time_ns, 0);
        if (!found || (last ? time > *found : time < *found)) found = time;
        if (!last) break;
      }
    }
    return found.value_or(0);
  }

  const CommonOptions& options_;
  bool segments_;
  std::optional<std::int64_t> start_, end_;
};

/// Brokers write their logs in local time.
void warn_if_local(std::string_view option, std::int64_t time, TimeResolver& resolver, Diagnostics& diagnostics) {
  const std::int64_t offset = platform::utc_offset(time / ns_per_second);
  if (offset == 0) return;
  const std::int64_t after_start = saturated_sum(time, -resolver.start());
  const std::int64_t as_local = saturated_sum(after_start, -offset * ns_per_second);
  if (as_local < -60 * ns_per_second || (after_start >= 0 && after_start < as_local)) return;
  const std::int64_t minutes = std::abs(offset) / 60;
  diagnostics.warning("", format_text("{} has no time zone and is taken as UTC. For local time, append {}{:02}:{:02}",
                                      option, offset < 0 ? '-' : '+', minutes / 60, minutes % 60));
}

void resolve_times(CommonOptions& o, Diagnostics& diagnostics, bool segments = false) {
  TimeResolver resolver(o, segments);
  const bool can_look = std::ranges::none_of(o.captures, [](const auto& name) { return name == "-" || is_pipe(name); });
  const auto resolve = [&](std::string_view option, const TypedTime& typed) {
    const std::int64_t time = resolver.resolve(typed, o.from_ns);
    diagnostics.detail("", format_text("{} is {}", option, rfc3339(time)));
    if (typed.zone_assumed && can_look) warn_if_local(option, time, resolver, diagnostics);
    return time;
  };
  if (o.from) o.from_ns = resolve("--from", *o.from);
  if (o.to) o.to_ns = resolve("--to", *o.to);
  if (o.from_ns && o.to_ns && *o.from_ns > *o.to_ns)
    diagnostics.warning("", format_text("--from ({}) is later than --to ({})", rfc3339(*o.from_ns), rfc3339(*o.to_ns)));
}

}  // namespace

/// expand_inputs(), which also notes what it refuses.
static Status expand_captures(CommonOptions& options, Diagnostics& diagnostics) {
  class RefusalLog final : public DiagnosticHandler {
   public:
    RefusalLog(CommonOptions& into, Diagnostics& next) : into_(into), next_(next) {}
    void warning(std::string_view file, std::string_view message) override {
      into_.skipped_inputs.push_back(std::string(file).append(": ").append(message));
      next_.warning(file, message);
    }
    void error(std::string_view file, std::string_view message) override {
      into_.refused_inputs.emplace_back(file, message);
      next_.error(file, message);
    }

   private:
    CommonOptions& into_;
    Diagnostics& next_;
  } refusals(options, diagnostics);
  PipelineOptions listing = options;
  listing.diagnostics = &refusals;
  return expand_inputs(options.captures, listing);
}

CommonOptions for_one_capture(CommonOptions options, const std::string& name) {
  options.captures = {name};
  if (name == "-" || !options.interface.name.empty()) return options;
  TimeResolver resolver(options, false);
  if (options.from) options.from_ns = resolver.resolve(*options.from, std::nullopt);
  if (options.to) options.to_ns = resolver.resolve(*options.to, options.from_ns);
  return options;
}

PreparedInputs prepare_inputs(CommonOptions& options, const Command* command, Diagnostics& diagnostics) {
  if (!options.interface.name.empty()) {
    resolve_times(options, diagnostics);
    return {status_done, true};
  }
  const auto needs_capture = [](const std::optional<TypedTime>& time) {
    return time && time->kind != TypedTime::Kind::absolute;
  };
  const bool read_twice = command != nullptr && command->reads_twice();
  if (read_twice || needs_capture(options.from) || needs_capture(options.to)) {
    for (std::string& name : options.captures) {
      const std::string why = make_rereadable(name);
      if (why.empty()) continue;
      diagnostics.error(name == "-" ? "standard input" : name, why);
      return {status_input, false};
    }
  }
  const bool segments = command != nullptr && command->reads_log_segments() && names_log_segments(options.captures);
  const int status =
      exit_status(segments ? expand_log_segments(options.captures, options) : expand_captures(options, diagnostics));
  if (options.captures.empty()) return {status_input, false};
  resolve_times(options, diagnostics, segments);
  return {status, true};
}

}  // namespace kparse::cli
