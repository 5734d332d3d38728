// SPDX-License-Identifier: MIT
#include <algorithm>

#include <fmt/format.h>

#include "kparse/api_key.h"
#include "render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"

namespace kparse::analysis::report {
namespace {

/// Packets from the request's first to the answer's last.
std::string packets(const Report& r, const SlowExchange& e) {
  if (r.summary.inputs.size() <= 1) return fmt::format("{} – {}", human_count(e.request.packet), human_count(e.last.packet));
  const std::string from = human_count(e.request.packet), to = human_count(e.last.packet);
  if (e.last.file == e.request.file) return fmt::format("{} – {} of {}", from, to, capture_shown(r, e.last));
  return fmt::format("{} of {} – {} of {}", from, capture_shown(r, e.request), to, capture_shown(r, e.last));
}

std::string remark(const SlowExchange& e) {
  if (e.api_key == api_key::join_group || e.api_key == api_key::sync_group) return "waits for the other members";
  if (e.max_wait_ms > 0) return fmt::format("was to wait {} ms at most", e.max_wait_ms);
  if (e.latency_ns - e.first_byte_ns > e.latency_ns / 10) return "first byte after " + brief_duration(e.first_byte_ns);
  return {};
}

}  // namespace

void describe_slowest(Fields& f, const Report& r) {
  f.rows("slowest", r.data.slowest, [&](const SlowExchange& e) {
    f.text_or_null("api", name_of_api(e.api_key));
    f.integer("apiKey", e.api_key);
    f.integer("version", e.version);
    f.text("clientId", e.client.id, !e.client.null);
    f.duration("latencyMs", e.latency_ns);
    f.duration("firstByteMs", e.first_byte_ns);
    f.capture("capture", e.request);
    f.count("packet", e.request.packet);
    if (e.last.file != e.request.file) f.capture("lastCapture", e.last);
    f.count("lastPacket", e.last.packet);
    f.capture("responseCapture", e.response);
    f.count("responsePacket", e.response.packet);
    f.count("conversation", e.conversation);
    f.time("time", e.request_last.time_ns);
  });
}

void text_slowest(Page& page, const Report& r) {
  const auto& rows = r.data.slowest;
  if (rows.empty()) return;
  Table table({{"Slowest"}, {"", Align::right}, {"took", Align::right}, {"client", Align::left, 40}, {"request", Align::left}, {"packets"}, {""}});
  constexpr std::size_t most = 6;
  for (std::size_t i = 0; i < std::min(most, rows.size()); ++i) {
    const SlowExchange& e = rows[i];
    table.row({api_name(e.api_key), fmt::format("v{}", e.version), brief_duration(e.latency_ns), shown(e.client),
               human_time(e.request_last.time_ns).substr(11), packets(r, e), styled(Style::dim, remark(e))});
  }
  page.blank();
  page.table(table, 0);
}

}  // namespace kparse::analysis::report
