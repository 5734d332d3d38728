// SPDX-License-Identifier: MIT
#include <algorithm>

#include "analysis/render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "kparse/api_key.h"

namespace kparse::analysis::report {
namespace {

bool answered(const SlowExchange& e) { return e.response.packet != 0; }

/// Requests without a response have no `response`, and their latency is how long they were seen to wait.
std::vector<SlowExchange> with_unanswered(const Report& r) {
  std::vector<SlowExchange> rows = r.data.slowest;
  if (r.timeline == nullptr) return rows;
  for (const timeline::Unanswered& u : r.timeline->unanswered) {
    SlowExchange& e = rows.emplace_back();
    e.api_key = u.api_key;
    e.version = u.version;
    e.latency_ns = u.waited_ns;
    e.request = e.request_last = u.request;
    e.client = {.null = false, .id = u.client_id};
    e.server = u.server;
  }
  sort_rows(rows, std::greater(), &SlowExchange::latency_ns);
  return rows;
}

/// Its id, or else its address.
std::string broker_shown(const Report& r, const std::string& address) {
  const std::optional<std::int32_t> id = r.nodes.at(address).id;
  return id ? std::to_string(*id) : shown(address);
}

/// Packets from the request's first to the answer's last.
std::string packets(const Report& r, const SlowExchange& e) {
  if (!answered(e)) return place(r, e.request).substr(std::string_view("packet ").size());
  if (r.summary.inputs.size() <= 1)
    return format_text("{} – {}", human_count(e.request.packet), human_count(e.last.packet));
  const std::string from = human_count(e.request.packet), to = human_count(e.last.packet);
  if (e.last.file == e.request.file) return format_text("{} – {} of {}", from, to, capture_shown(r, e.last));
  return format_text("{} of {} – {} of {}", from, capture_shown(r, e.request), to, capture_shown(r, e.last));
}

std::string remark(const SlowExchange& e) {
  if (!answered(e)) return "no response";
  if (e.api_key == api_key::join_group || e.api_key == api_key::sync_group) return "waits for the other members";
  if (e.max_wait_ms > 0) return format_text("max wait was {} ms", e.max_wait_ms);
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
    f.text_or_null("server", e.server);
  });
}

void text_slowest(Page& page, const Report& r) {
  if (!r.shows_all()) return;
  const std::vector<SlowExchange> rows = with_unanswered(r);
  if (rows.empty()) return;
  Table table({{"Slowest"},
               key_column("", Align::right),
               key_column("latency", Align::right),
               {"client"},
               {"broker"},
               {"sent at"},
               text_column("packets"),
               text_column("")});
  const std::size_t most = r.rows_shown(6);
  for (std::size_t i = 0; i < std::min(most, rows.size()); ++i) {
    const SlowExchange& e = rows[i];
    table.row({api_name(e.api_key), format_text("v{}", e.version),
               (answered(e) ? "" : ">") + brief_duration(e.latency_ns), shown(e.client), broker_shown(r, e.server),
               human_time(e.request_last.time_ns).substr(11), packets(r, e), styled(Style::dim, remark(e))});
  }
  page.blank();
  page.table(table, 0);
}

}  // namespace kparse::analysis::report
