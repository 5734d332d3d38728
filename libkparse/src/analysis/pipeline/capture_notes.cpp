// SPDX-License-Identifier: MIT
#include "analysis/pipeline/capture_notes.h"

#include <algorithm>
#include <string>

#include "analysis/pipeline/event_order.h"
#include "analysis/render/human.h"
#include "analysis/render/text.h"
#include "base/support/format.h"
#include "capture/elapsed.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t examples_shown = 3;
constexpr std::uint64_t least_late_copies = 10;

/// The first few rows in words, and how many more there are.
std::string examples(const auto& rows, const auto& in_words) {
  std::string text;
  std::size_t shown = 0;
  for (const auto& row : rows) {
    if (shown == examples_shown) return format_text("{}; {} more", text, human_count(rows.size() - shown));
    text += (shown++ == 0 ? "" : "; ") + in_words(row);
  }
  return text;
}

std::string translation_note(const Paths& paths) {
  const std::string pairs = examples(paths.translations, [](const auto& row) {
    return format_text("{} {} is also {}", row.first.server ? "server" : "client", row.first.address,
                       row.first.translated);
  });
  return format_text("{} captured under two addresses (NAT or a redirect), each counted once{}{}",
                     plural(paths.translated_connections, "connection"), pairs.empty() ? "" : ": ", pairs);
}

std::string proxy_note(const Paths& paths) {
  const ProxyRoute& first = paths.proxies.begin()->first;
  const std::string routes = examples(paths.proxies, [](const auto& row) {
    return format_text("clients connect to {}, and the proxy from {} to {}", row.first.front, row.first.source,
                       row.first.server);
  });
  const char* const records = paths.counted_once < paths.repeated.connections
                                  ? "Their records count twice in the summaries of earlier releases"
                                  : "The report counts their records once, for the proxy's clients";
  return format_text(
      "both legs of a proxy were captured and carry the same messages ({}). At least {} of the proxy {} {}. {}. "
      "Requests, errors, latencies, findings and listings are those of both legs; --host {} selects one",
      routes, plural(paths.repeated.connections, "connection"), paths.repeated.connections == 1 ? "repeats" : "repeat",
      plural(paths.repeated.requests, "request"), records, first.front == first.server ? first.source : first.front);
}

std::string clock_note(const RunStats& s, const std::vector<capture::ClockOffset>& offsets) {
  const auto name = [&s](capture::CapturePoint point, capture::CapturePoint other) {
    const std::string file = printable(s.inputs[point.file].name);
    if (point.file == other.file) return format_text("interface {}", point.interface);
    return point.interface == 0 ? file : format_text("interface {} of {}", point.interface, file);
  };
  const std::string clocks = examples(offsets, [&](const capture::ClockOffset& c) {
    return format_text("the clock of {} is {} {} that of {}", name(c.point, c.reference),
                       human_duration(capture::elapsed_ns(c.offset_ns, 0)), c.offset_ns > 0 ? "ahead of" : "behind",
                       name(c.reference, c.point));
  });
  return clocks + ". Times are corrected by this offset, and packets that were captured twice are counted once";
}

}  // namespace

std::vector<CaptureNote> list_capture_notes(const RunStats& summary) {
  std::vector<CaptureNote> notes;
  if (const std::uint64_t n = summary.streams.injected; n > 0)
    notes.push_back({format_text("kparse proxy injected faults, which are marked in the comments of {}. Errors, "
                                 "latencies and missing responses include them",
                                 plural(n, "packet")),
                     false});
  if (const std::uint64_t n = summary.tcp.duplicate_packets; n > 0)
    notes.push_back({plural(n, "packet") + " captured twice (counted once)", false});
  const Paths& paths = summary.streams.paths;
  if (paths.translated_connections > 0) notes.push_back({translation_note(paths), false});
  if (!paths.proxies.empty()) notes.push_back({proxy_note(paths), true});

  std::vector<capture::ClockOffset> offsets = summary.clocks;
  std::erase_if(offsets, [](const capture::ClockOffset& c) { return c.offset_ns == 0 || c.point != c.series; });
  if (!offsets.empty()) notes.push_back({clock_note(summary, offsets), true});
  if (const std::uint64_t n = summary.tcp.late_copies; summary.clocks.empty() && n >= least_late_copies) {
    notes.push_back(
        {plural(n, "packet") +
             " are late duplicates of earlier ones, as happens when captures of both ends with different clocks "
             "are merged or piped. Such clocks are not corrected, and a connection may be counted twice: "
             "pass the captures as separate files, or merge them with mergecap -I none",
         true});
  }

  if (const std::uint64_t n = summary.streams.steps_back; n > 0)
    notes.push_back({format_text("{} out of time order by more than a second: the capture's clock went back, or the "
                                 "message was recognised late",
                                 plural(n, "message")),
                     true});
  if (const std::uint64_t n = summary.streams.unordered; n > 0) {
    notes.push_back({format_text("{} may be out of order: the {} reorder buffer was full", plural(n, "event"),
                                 human_bytes(most_queued_bytes_ever)),
                     true});
  }
  if (const std::uint64_t n = summary.tcp.ignored_resets; n > 0)
    notes.push_back({plural(n, "TCP reset") + " that the endpoints ignored", false});
  return notes;
}

}  // namespace kparse::analysis
