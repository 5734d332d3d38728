// SPDX-License-Identifier: MIT
#include "pipeline/reading.h"

#include <algorithm>
#include <filesystem>
#include <thread>

#include "capture/large_heap.h"
#include "capture/turns.h"
#include "render/diagnostics.h"
#include "render/interrupt.h"
#include "render/output.h"
#include "render/progress.h"
#include "pipeline/selection_check.h"

namespace kparse::cli {
namespace {

void tell(const capture::FileInfo& f, Diagnostics& diagnostics) {
  if (!f.error.empty()) {
    diagnostics.error(f.name, f.error);
  } else if (f.damage) {
    diagnostics.warning(f.name, capture::text_of(*f.damage) + "; what came before it is analysed");
  }
}

/// Several captures are one observation: a limit that they reach together is of none of them.
void tell_limits(const Summary& s, Diagnostics& diagnostics) {
  const std::string file = s.inputs.size() == 1 ? s.inputs[0].name : "";
  if (s.tcp.maybe_old > 0)
    diagnostics.warning(file,
                        "conversations without a SYN that may repeat a connection which closed too long before to be "
                        "remembered: " + std::to_string(s.tcp.maybe_old));
  if (s.tcp.held_limit + s.tcp.held_direction_limit + s.tcp.order_limit > 0)
    diagnostics.warning(
        file, "too much waited behind holes in TCP streams: packets that count as lost may only have been late");
}

}  // namespace

unsigned threads_of(const CommonOptions& options) {
  return options.threads > 0 ? options.threads : std::max(1u, std::thread::hardware_concurrency());
}

std::uint64_t size_of(const std::vector<std::string>& captures) {
  std::uint64_t total = 0;
  for (const std::string& name : captures) {
    std::error_code unknown;
    const std::uint64_t size = name == "-" ? 0 : std::filesystem::file_size(name, unknown);
    if (name == "-" || unknown) return 0;
    total += size;
  }
  return total;
}

bool ReadingTls::look_for_more() { return timeline_ != nullptr && store_.look_for_more(timeline_->secrets()); }

Summary read_captures(const CommonOptions& options, const std::vector<std::string>& captures,
                      capture::StreamHandler& streams, ReadingTls& tls, Diagnostics& diagnostics, bool loud,
                      const Output* out) {
  Summary s;
  const std::uint64_t size = size_of(captures);
  if (size >= capture::large_heap_from_bytes) capture::use_large_heap(capture::HeapFor::buffers);
  const unsigned threads = threads_of(options);
  capture::Capture reader(captures, streams, {.stop = &stop_flag(), .read_ahead = threads > 1 && !options.side_work},
                          {.short_cut = options.short_cuts});
  if (std::string why = reader.filter(options.packet_filter); !why.empty()) {
    diagnostics.error("", "--filter: " + why);
    s.bad_filter = true;
    return s;
  }
  tls.timeline_ = &reader.timeline();
  reader.open();

  Progress progress(loud ? options.progress : When::never, options.quiet, size, diagnostics);
  const auto go_on = [&](std::uint64_t bytes) {
    progress.update(bytes, reader.stats().packets);
    return !out || out->wanted();  // a signal ends the reading itself
  };
  if (options.side_work) {
    read_in_turns(reader, *options.side_work, threads, go_on);
  } else {
    read_alone(reader, go_on);
  }
  reader.finish();
  progress.finish();
  tls.timeline_ = nullptr;

  if (const std::string& why = reader.timeline().packet_filter().error(); !why.empty()) {
    diagnostics.error("", "--filter " + why);
    s.bad_filter = true;
    return s;
  }
  s.stopped = stop_requested();
  s.inputs = reader.timeline().files();
  s.tcp = reader.tcp_stats();
  s.clocks = reader.timeline().clocks();
  s.not_tcp = reader.stats().other;
  s.undecodable = reader.stats().undecodable;
  s.unread = reader.unread();
  s.incomplete_datagrams = reader.fragments().incomplete();
  for (const capture::FileInfo& f : s.inputs) {
    s.packets += f.packets;
    s.unreadable = s.unreadable || !f.error.empty();
    if (loud) tell(f, diagnostics);
  }
  if (!options.packet_filter.empty() && s.packets > 0 && reader.stats().packets == 0)
    s.unmatched.push_back(unmatched_packet_filter(options.packet_filter, s.packets,
                                                  reader.timeline().packet_filter().rejected_servers()));
  if (loud) tell_limits(s, diagnostics);
  return s;
}

}  // namespace kparse::cli
