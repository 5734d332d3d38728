// SPDX-License-Identifier: MIT
#include "analysis/report/tls_estimates.h"

#include <algorithm>
#include <array>

#include "analysis/render/human.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis {

std::string_view name_of(TlsRole role) noexcept {
  static constexpr std::array<std::string_view, 5> names{"unknown", "idle", "producer", "consumer", "group"};
  return role <= TlsRole::group ? names[static_cast<std::size_t>(role)] : names.front();
}

void TlsEstimates::add(const Key& key, const TlsEstimate& estimate) {
  if (rows.size() >= max_rows && !rows.contains(key)) {
    left_out += estimate.connections;
    return;
  }
  TlsEstimate& sum = rows[key];
  sum.connections += estimate.connections;
  sum.requests += estimate.requests;
  sum.uncounted += estimate.uncounted;
  sum.unpaired += estimate.unpaired;
  sum.latency.merge(estimate.latency);
}

void TlsEstimates::merge(const TlsEstimates& other) {
  for (const auto& [key, estimate] : other.rows) add(key, estimate);
  left_out += other.left_out;
}

namespace report {
namespace {

static_assert(static_cast<int>(TlsRole::group) == static_cast<int>(model::ClientRole::group));

void add(TlsEstimate& to, const model::Estimate& more) {
  to.requests += more.requests;
  to.uncounted += more.uncounted;
  to.unpaired += more.unpaired;
  for (const std::int64_t ns : more.latencies_ns) to.latency.add(ns);
}

bool has_kafka_role(const TlsEstimates::Key& key) { return key.role != TlsRole::unknown && key.role != TlsRole::idle; }

}  // namespace

EstimateAnalyzer::EstimateAnalyzer(Model& model) : source_(model.part<model::Estimates>()), so_far_(model) {
  model.listen<&EstimateAnalyzer::on_estimated>(this);
}

void EstimateAnalyzer::on_estimated(const model::Estimated& record) {
  if (record.last) return add_connection(estimates_, record);
  add(so_far_[record.connection], record.estimate);
}

void EstimateAnalyzer::add_connection(TlsEstimates& to, const model::Estimated& last) const {
  const model::Connection& c = last.connection;
  TlsEstimates::Key key{std::string(host_of(c.client())), std::string(c.server()),
                        static_cast<TlsRole>(last.estimate.role)};
  const TlsEstimate* const earlier = so_far_.find(c);
  TlsEstimate whole = earlier != nullptr ? *earlier : TlsEstimate();
  add(whole, last.estimate);
  whole.connections = 1;
  // A short snapshot length can hide most records of one direction, and so turn a consumer into a producer.
  const auto is_truncated = [](const model::Flow& flow) { return flow.troubles && flow.troubles->truncated > 0; };
  if (!whole.has_requests() && std::ranges::any_of(c.flows, is_truncated)) key.role = TlsRole::unknown;
  if (!has_kafka_role(key)) whole.latency = {};
  to.add(key, whole);
}

void EstimateAnalyzer::snapshot(Summary& summary) const {
  summary.tls_estimates = estimates_;
  source_.each_unfinished([&](const model::Estimated& record) { add_connection(summary.tls_estimates, record); });
}

// JSON (report, tlsEstimates): `latencyMs` is null for a producer with acks=0, and for the roles `"idle"` and
// `"unknown"`.
void describe(Fields& f, const TlsEstimates& estimates) {
  f.rows("tlsEstimates", estimates.rows, [&](const auto& entry) {
    const auto& [key, row] = entry;
    f.text("client", key.client);
    f.text("server", key.server);
    f.text("role", name_of(key.role));
    f.count("connections", row.connections);
    f.count("requests", row.requests, row.has_requests());
    if (row.has_latency()) {
      f.percentiles("latencyMs", row.latency, [](double ns) { return ns / 1e6; });
    } else {
      f.count("latencyMs", 0, false);
    }
  });
}

void compose(Page& page, const TlsEstimates& estimates, std::size_t most) {
  std::vector<const std::pair<const TlsEstimates::Key, TlsEstimate>*> rows;
  std::uint64_t others = 0;
  for (const auto& entry : estimates.rows) {
    if (has_kafka_role(entry.first)) rows.push_back(&entry);
    others += has_kafka_role(entry.first) ? 0 : entry.second.connections;
  }
  if (rows.empty()) return;
  sort_rows(rows, std::greater(), [](const auto* entry) { return entry->second.requests; });
  Table table({{"Estimates for encrypted clients"},
               {"server"},
               {"role"},
               {"conns", Align::right},
               {"requests", Align::right},
               key_column("p50", Align::right),
               {"p90", Align::right},
               key_column("p99", Align::right)});
  bool withheld = false;
  for (const auto* entry : std::span(rows).first(std::min(most, rows.size()))) {
    const TlsEstimate& row = entry->second;
    const bool in_doubt = !row.has_latency() && row.unpaired > 0;
    withheld = withheld || in_doubt || !row.has_requests();
    const auto time = [&](unsigned percent) {
      return row.has_latency() ? human_duration(row.latency.percentile(percent)) : std::string(in_doubt ? "?" : none);
    };
    table.row({printable(entry->first.client), printable(entry->first.server), std::string(name_of(entry->first.role)),
               human_count(row.connections), row.has_requests() ? human_count(row.requests) : "?", time(50), time(90),
               time(99)});
  }
  page.section("tls-estimates");
  page.blank();
  page.table(table, 0);
  and_more(page, most, rows.size(), "estimates", estimates.left_out > 0);
  std::string note = "Estimated from the sizes and times of TLS records. A consumer's times include its wait for data.";
  if (withheld) note += " A ? stands where requests and responses did not pair up.";
  if (others > 0) note += format_text(" Not listed: {}, idle or unlike Kafka's.", plural(others, "connection"));
  page.paragraph(note, 2);
}

}  // namespace report
}  // namespace kparse::analysis
