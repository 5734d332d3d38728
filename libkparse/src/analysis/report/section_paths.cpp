// SPDX-License-Identifier: MIT
// NAT, proxies and clocks. Their text is among the summary's notes.
#include "analysis/report/report.h"

namespace kparse::analysis::report {

// JSON (report, clocks): Each entry has a `capture` and its `interface`, a `referenceCapture` and its
// `referenceInterface`, and the difference between their clocks in `offsetNs`.
void describe_paths(Fields& f, const Report& r) {
  const Paths& paths = r.summary.streams.paths;
  f.rows("translations", paths.translations, [&](const auto& entry) {
    f.text("side", entry.first.server ? "server" : "client");
    f.text("address", entry.first.address);
    f.text("translated", entry.first.translated);
    f.count("connections", entry.second);
  });
  f.rows("proxies", paths.proxies, [&](const auto& entry) {
    f.text("front", entry.first.front);
    f.text("source", entry.first.source);
    f.text("server", entry.first.server);
    f.count("connections", entry.second.connections);
    f.count("requests", entry.second.requests);
  });
  std::vector<capture::ClockOffset> clocks = r.summary.clocks;
  std::erase_if(clocks, [](const capture::ClockOffset& clock) { return clock.series == clock.reference; });
  f.rows("clocks", clocks, [&](const capture::ClockOffset& clock) {
    f.capture("capture", {.file = clock.point.file});
    f.count("interface", clock.point.interface);
    f.capture("referenceCapture", {.file = clock.reference.file});
    f.count("referenceInterface", clock.reference.interface);
    f.integer("offsetNs", clock.offset_ns);
  });
}

}  // namespace kparse::analysis::report
