// SPDX-License-Identifier: MIT
// NAT, proxies and clocks. Their text is among the summary's notes.
#include "analysis/report/json_parts.h"
#include "analysis/report/report.h"

namespace kparse::report {

void json_translations(JsonWriter& json, const Report& r) {
  json.begin_array();
  for (const auto& [translation, connections] : r.summary.streams.paths.translations) {
    json.begin_object();
    text(json, "side", translation.server ? "server" : "client");
    text(json, "address", translation.address);
    text(json, "translated", translation.translated);
    count(json, "connections", connections);
    json.end_object();
  }
  json.end_array();
}

void json_proxies(JsonWriter& json, const Report& r) {
  json.begin_array();
  for (const auto& [route, counts] : r.summary.streams.paths.proxies) {
    json.begin_object();
    text(json, "front", route.front);
    text(json, "source", route.source);
    text(json, "server", route.server);
    count(json, "connections", counts.connections);
    count(json, "requests", counts.requests);
    json.end_object();
  }
  json.end_array();
}

void json_clocks(JsonWriter& json, const Report& r) {
  json.begin_array();
  for (const capture::ClockOffset& clock : r.summary.clocks) {
    if (clock.series == clock.reference) continue;
    json.begin_object();
    text(json, "capture", r.summary.inputs[clock.point.file].name);
    count(json, "interface", clock.point.interface);
    text(json, "referenceCapture", r.summary.inputs[clock.reference.file].name);
    count(json, "referenceInterface", clock.reference.interface);
    json.key("offsetNs");
    json.integer(clock.offset_ns);
    json.end_object();
  }
  json.end_array();
}

}  // namespace kparse::report
