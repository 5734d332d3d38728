// SPDX-License-Identifier: MIT
#include "analysis/pipeline/reading.h"

#include <algorithm>
#include <thread>

#include "capture/turns.h"
#include "capture/file/damage.h"
#include "capture/file/virtual_file.h"
#include "kparse/analysis/output.h"
#include "analysis/pipeline/selection_check.h"

namespace kparse::analysis {
namespace {

constexpr std::uint64_t large_input_bytes = 16u << 20;  // see MemoryHint

void tell(const capture::FileInfo& f, DiagnosticHandler& diagnostics) {
  if (!f.error.empty()) {
    diagnostics.error(f.name, f.error);
  } else if (f.damage) {
    const std::string text = capture::text_of(*f.damage) + "; what came before it is analysed";
    capture::is_unfinished(f) ? diagnostics.error(f.name, text) : diagnostics.warning(f.name, text);
  }
  if (f.format.starts_with("tcpdump-text"))
    diagnostics.warning(f.name,
                        "is text that tcpdump printed. Its local times are taken as UTC, and as on 1970-01-01 if they "
                        "have no date; missing times are 0. tcpdump -w FILE saves exact ones");
}

/// Several captures are one observation: a limit that they reach together is of none of them.
void tell_limits(const RunStats& s, DiagnosticHandler& diagnostics) {
  const std::string file = s.inputs.size() == 1 ? s.inputs[0].name : "";
  if (const std::uint64_t n = s.tcp.evicted; n > 0)
    diagnostics.warning(file, "too many connections were open, so kparse stopped following " + std::to_string(n) +
                                  " idle ones, and messages may be missing (raise --memory-budget)");
  if (s.tcp.maybe_old > 0)
    diagnostics.warning(file,
                        "connections without a SYN that may be retransmissions of one that closed long before: " + std::to_string(s.tcp.maybe_old));
  if (s.tcp.held_limit + s.tcp.held_direction_limit + s.tcp.order_limit > 0)
    diagnostics.warning(
        file, "the buffer for out-of-order TCP segments was full: packets that count as lost may only have been late");
}

}  // namespace

unsigned threads_of(const PipelineOptions& options) {
  return options.threads > 0 ? options.threads : std::max(1u, std::thread::hardware_concurrency());
}

std::uint64_t size_of(const std::vector<std::string>& captures) {
  std::uint64_t total = 0;
  for (const std::string& name : captures) {
    const std::optional<std::uint64_t> size = capture::regular_file_size(name);
    if (!size) return 0;
    total += *size;
  }
  return total;
}

DiagnosticHandler& diagnostics_of(const PipelineOptions& options) noexcept {
  static DiagnosticHandler nobody;
  return options.diagnostics != nullptr ? *options.diagnostics : nobody;
}

Reading::Reading(const PipelineOptions& options, const std::vector<std::string>& files, capture::StreamHandler& streams,
                 ReadingTls& tls, capture::SideWork* side_work)
    : options_(options),
      size_(size_of(files)),
      side_work_(side_work),
      reader_(options.live != nullptr ? std::vector<std::string>() : files, streams, {.stop = options.stop, .read_ahead = threads_of(options) > 1 && !side_work,
                               .archive_limits = options.archive_limits, .on_wait = &on_wait_},
              {.short_cut = options.short_cuts,
               .idle_timeout_ns = options.idle_timeout_ns,
               .memory_hook = options.memory_hook,
               .longest_wait_ns = options.live != nullptr ? capture::Waits::longest_live_ns : capture::Waits::longest_ns}),
      syntax_error_(reader_.filter(options.packet_filter)) {
  if (options.live != nullptr) {
    fed_.emplace_back().name = files.empty() ? "live" : files.front();
    earlier_drops_ = options.live->drops();
    return;
  }
  if (options.on_wait) {
    on_wait_ = [this](std::int64_t waited_ns) {
      // Other timeouts on a pipe follow the packets' timestamps, so they do not expire while no packet arrives.
      if (waited_ns >= pipe_pause_ns) reader_.pause();
      options_.on_wait(waited_ns);
    };
  }
  if (!files.empty()) tls.met = [this] { return std::span(reader_.timeline().secrets()); };
}

std::string Reading::filter_error() const {
  if (!syntax_error_.empty()) return "--filter: " + syntax_error_;
  const std::string& why = reader_.timeline().packet_filter().error();
  return why.empty() ? why : "--filter " + why;
}

void Reading::read_live() {
  constexpr std::int64_t tick_ns = 50'000'000;
  std::int64_t now_ns = -capture::max_time_ns, last_tick_ns = now_ns;
  for (;;) {
    Packet packet;
    const LiveSource::Next next = options_.live->next(packet);
    if (next == LiveSource::Next::end) return;
    if (!capture::is_time(packet.stamp.time_ns)) continue;
    packet.stamp.file = 0;
    if (next == LiveSource::Next::packet) feed(packet);
    now_ns = std::max(now_ns, packet.stamp.time_ns);
    // A packet from before the last tick means that the clock was set back. Output must not wait until it catches up.
    if (next == LiveSource::Next::idle || now_ns - last_tick_ns >= tick_ns || packet.stamp.time_ns < last_tick_ns - 20 * tick_ns) {
      advance(last_tick_ns = now_ns);
      if (on_tick && !on_tick(now_ns)) return;
      if (options_.on_wait) options_.on_wait(0);
      if (!filter_error().empty()) return;
    }
    if (options_.output != nullptr && !options_.output->wanted()) return;
  }
}

void Reading::read_files(bool loud) {
  if (!syntax_error_.empty()) return;
  if (options_.live != nullptr) return read_live();
  if (options_.memory_hook && size_ >= large_input_bytes) options_.memory_hook(capture::MemoryHint::large_input);
  reader_.open();
  DiagnosticHandler& diagnostics = diagnostics_of(options_);
  if ((started_ = loud)) diagnostics.on_start(size_);
  const auto go_on = [&](std::uint64_t bytes) {
    if (size_ > 0) bytes = std::min(reader_.timeline().bytes_read(), size_);
    if ((reports_progress_ = loud)) diagnostics.on_progress(bytes, reader_.stats().packets);
    reports_progress_ = false;
    return !loud || !options_.output || options_.output->wanted();  // `stop` ends the reading itself
  };
  if (!side_work_) return read_alone(reader_, go_on);
  if (options_.memory_hook) options_.memory_hook(capture::MemoryHint::threads);
  read_in_turns(reader_, *side_work_, threads_of(options_), go_on);
}

void Reading::feed(Packet packet) {
  while (packet.stamp.file >= fed_.size()) {
    std::string name = fed_.empty() ? "packets" : "packets " + std::to_string(fed_.size());
    fed_.emplace_back().name = std::move(name);
  }
  capture::FileInfo& input = fed_[packet.stamp.file];
  ++input.packets;
  input.selected = input.selected || packet.selected;
  input.redacted = input.redacted || packet.redacted;
  if (packet.stamp.packet == 0) packet.stamp.packet = input.packets;
  if (packet.wire_length == 0) packet.wire_length = static_cast<std::uint32_t>(packet.data.size());
  count_bytes(packet, input);
  reader_.add(packet);
}

RunStats Reading::stats(const PacketSource* source) const {
  RunStats s;
  s.stopped = options_.live == nullptr && options_.stop != nullptr && *options_.stop;
  if (options_.live != nullptr) {
    const Drops drops = options_.live->drops();
    s.drops = {drops.by_kernel - earlier_drops_.by_kernel, drops.by_analysis - earlier_drops_.by_analysis};
  }
  if (const auto given = source != nullptr ? source->inputs() : std::span<const capture::FileInfo>(); !given.empty()) {
    s.inputs.assign(given.begin(), given.end());
    s.clocks.assign(source->clocks().begin(), source->clocks().end());
  } else {
    s.inputs = fed_.empty() ? reader_.timeline().files_so_far() : fed_;
    s.clocks = reader_.timeline().clocks();
  }
  s.tcp = reader_.tcp_stats();
  s.not_tcp = reader_.stats().other;
  s.undecodable = reader_.stats().undecodable;
  s.unread = reader_.unread();
  s.incomplete_datagrams = reader_.fragments().incomplete();
  for (const capture::FileInfo& f : s.inputs) {
    s.packets += f.packets;
    s.unreadable = s.unreadable || !f.error.empty();
  }
  return s;
}

RunStats Reading::finish(bool loud, const PacketSource* source) {
  DiagnosticHandler& diagnostics = diagnostics_of(options_);
  reader_.finish();
  if (started_) diagnostics.on_end();
  if (const std::string why = filter_error(); !why.empty()) {
    diagnostics.error("", why);
    RunStats nothing;
    nothing.bad_filter = true;
    return nothing;
  }
  RunStats s = stats(source);
  if (!options_.packet_filter.empty() && s.packets > 0 && reader_.stats().packets == 0)
    s.unmatched.push_back(unmatched_packet_filter(options_.packet_filter, s.packets,
                                                  reader_.timeline().packet_filter().rejected_servers()));
  if (!loud) return s;
  for (const capture::FileInfo& f : s.inputs) tell(f, diagnostics);
  tell_limits(s, diagnostics);
  return s;
}

}  // namespace kparse::analysis
