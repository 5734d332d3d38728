// SPDX-License-Identifier: MIT
#include <algorithm>
#include <cmath>
#include <set>
#include <span>

#include "analysis/common/broker_speed.h"
#include "analysis/render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/section_rates.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::report {
namespace {

/// "v13 ×12,600 · v3 ×18", most used first; the count is left out where there is just one version.
std::string versions_shown(const ApiRow& a) {
  std::vector<std::pair<std::int16_t, std::uint64_t>> versions(a.versions.begin(), a.versions.end());
  sort_rows(versions, [](const auto& x, const auto& y) { return x.second > y.second; });
  std::string out;
  constexpr std::size_t most = 3;
  for (std::size_t i = 0; i < std::min(most, versions.size()); ++i) {
    if (i > 0) out += " · ";
    out += format_text("v{}", versions[i].first);
    if (versions.size() > 1) out += " ×" + human_count(versions[i].second);
  }
  if (versions.size() > most) out += format_text(" · {} more", versions.size() - most);
  return out;
}

/// Answers whose first byte came well before the last.
bool slow_to_finish(const ApiRow& a) {
  if (a.own_latency.count() == 0) return false;
  const std::int64_t last = a.own_latency.percentile(99), first = a.first_byte.percentile(99);
  return last - first > last / 10 && last - first > 1'000'000;
}

/// False if a summary from an older release has contributed latencies.
bool knows_queue(const ApiRow& a) { return a.queue_measured > 0 && a.queue_measured == a.own_latency.count(); }

/// The part of the mean of ApiRow::own_latency that was spent behind earlier requests.
double mean_queued_ns(const ApiRow& a) {
  double sum_ns = 0;
  for (const auto& entry : a.queued_behind) sum_ns += static_cast<double>(entry.second);
  return knows_queue(a) ? sum_ns / static_cast<double>(a.queue_measured) : 0;
}

bool is_much_queued(const ApiRow& a, const Report& r) {
  /// From here on, the latency says more about the earlier requests than about this API.
  constexpr double least_share = 0.5;
  /// Healthy clients pipeline requests, which then wait a few milliseconds for each other.
  constexpr double least_mean_ns = 20e6;
  /// When a consumer starts or stops, a few of its requests wait for one long poll each, by default up to 500 ms.
  constexpr double least_sum_ns = 2e9;
  /// If p90 is below this share of the mean, a few requests in a stall make the mean, and only --all mentions them.
  constexpr double least_p90_share = 0.9;
  const double queued_ns = mean_queued_ns(a), mean_ns = a.own_latency.mean();
  if (!r.shows_all() && static_cast<double>(a.own_latency.percentile(90)) < least_p90_share * mean_ns) return false;
  return queued_ns >= least_mean_ns && queued_ns >= least_share * mean_ns &&
         queued_ns * static_cast<double>(a.queue_measured) >= least_sum_ns;
}

std::string queue_sentence(const ApiRow& a) {
  /// The APIs that are named account for all of the time but this share.
  constexpr double unnamed_share = 0.1;
  const double queued_ns = mean_queued_ns(a), mean_ns = a.own_latency.mean();
  std::vector<std::pair<std::int16_t, std::int64_t>> ahead(a.queued_behind.begin(), a.queued_behind.end());
  sort_rows(ahead, [](const auto& x, const auto& y) { return x.second > y.second; });
  std::string names;
  double rest_ns = queued_ns;
  for (const auto& [key, ns] : ahead) {
    if (rest_ns < unnamed_share * queued_ns) break;
    names += (names.empty() ? "" : " or ") + api_name(key);
    rest_ns -= static_cast<double>(ns) / static_cast<double>(a.queue_measured);
  }
  return format_text("{} spent {:.0f} % of its latency (mean {}) behind earlier {} requests on the same connection.",
                     api_name(a.key), std::floor(100 * queued_ns / mean_ns), brief_duration(std::llround(mean_ns)), names);
}

std::vector<std::string> remarks(const ApiRow& a, bool of_clients, bool cut) {
  std::vector<std::string> out;
  // A cut response does not show whether it has records.
  if (a.long_polls > 0) out.push_back("* excludes " + plural(a.long_polls, cut ? "long poll" : "empty long poll"));
  // In summaries up to 0.6.0, responses that could not be timed share that histogram.
  if (a.long_polls > a.other_latency.count() / 2)
    out.back() += format_text(", p50 {}{}", brief_percentile(a.other_latency, 50),
                              of_clients ? " (fetch.max.wait.ms)" : "");
  if (a.no_answer_due > 0) out.push_back(format_text("{} with acks=0", human_count(a.no_answer_due)));
  if (slow_to_finish(a)) {
    out.push_back(format_text("first byte after {} (p50), {} (p99)", brief_percentile(a.first_byte, 50), brief_percentile(a.first_byte, 99)));
  }
  return out;
}

}  // namespace

// JSON (report, apis): Byte counts include the size fields.
// - `errors` counts error codes, and `failed` counts responses with an error code.
// - `longPolls` are empty responses that took 0.9 to 1.5 times the request's maximum wait. `latencyMs` includes them,
//   but `ownLatencyMs` and `firstByteMs` do not.
// - `queuedMeanMs` is the part of the mean of `ownLatencyMs` that was spent behind earlier requests on the same
//   connection, as far as the capture has those. `queuedBehind` divides it by the API that took most of each wait. Both
//   are null without latencies, and for summaries saved by 0.6.0 or earlier.
void describe_api(Fields& f, const ApiRow& a) {
  const auto in_ms = [](double ns) { return ns * 1e-6; };
  f.integer("apiKey", a.key);
  f.text_or_null("api", name_of_api(a.key));
  f.count("requests", a.requests);
  f.count("responses", a.responses);
  f.count("unanswered", a.unanswered());
  f.counts("versions", a.versions, [](std::int16_t version) { return std::to_string(version); });
  f.counts("errors", a.errors, error_text);
  f.count("failed", a.failed);
  f.bytes("requestBytes", a.request_bytes);
  f.bytes("responseBytes", a.response_bytes);
  f.percentiles("latencyMs", a.latency(), in_ms);
  f.percentiles("ownLatencyMs", a.own_latency, in_ms);
  f.percentiles("firstByteMs", a.first_byte, in_ms);
  f.count("longPolls", a.long_polls);
  f.add("queuedMeanMs", FieldType::milliseconds, in_ms(mean_queued_ns(a)), knows_queue(a));
  if (!knows_queue(a)) return f.add("queuedBehind", FieldType::milliseconds, {}, false);
  f.each("queuedBehind", Nesting::map, a.queued_behind, [&](const auto& entry) {
    f.add(api_name(entry.first), FieldType::milliseconds, in_ms(static_cast<double>(entry.second) / static_cast<double>(a.queue_measured)));
  });
}

void describe_apis(Fields& f, const Report& r) {
  f.rows("apis", r.data.apis, [&](const auto& entry) { describe_api(f, entry.second); });
}

namespace {

void text_api_table(Page& page, const Report& r, const char* title, std::vector<const ApiRow*> rows, bool of_clients = false) {
  if (rows.empty()) return;
  const bool cut = r.data.seen.cut_bytes > 0;
  sort_rows(rows, [](const ApiRow* a, const ApiRow* b) { return a->requests > b->requests; });
  // These counts include steps of a protocol and requests in flight. The default text has events and error codes instead.
  const bool errors = r.shows_all();
  const bool silence = errors && std::ranges::any_of(rows, [](const ApiRow* a) { return a->unanswered() > 0; });
  const Rates rates(r.summary);
  const bool has_rates = r.timeline != nullptr && rates.known();
  std::vector<Column> columns = {{title}, {"requests", Align::right}};
  if (has_rates) columns.push_back(related_column("per s"));
  if (silence) columns.push_back({"no response", Align::right});
  if (errors) columns.push_back({"errors", Align::right});
  columns.insert(columns.end(), {{"p50", Align::right}, related_column("p99"), related_column("max"), {"bytes", Align::right}, list_column("versions")});
  Table table(std::move(columns));
  const std::size_t most = r.shows_all() ? rows.size() : std::min<std::size_t>(rows.size(), 6);
  // Produce and Fetch are what most readers look for, also where other requests outnumber them.
  if (most < rows.size())
    std::stable_partition(rows.begin(), rows.end(),
                          [](const ApiRow* a) { return a->key == api_key::produce || a->key == api_key::fetch; });
  for (const ApiRow* a : std::span(rows).first(most)) {
    const std::string star = a->long_polls > 0 && a->own_latency.count() > 0 ? "*" : "";
    std::vector<std::string> cells = {api_name(a->key), human_count(a->requests)};
    if (has_rates) cells.push_back(rates.count(a->requests));
    if (silence) cells.push_back(brief_count(a->unanswered()));
    if (errors) cells.push_back(brief_count(a->failed));
    cells.insert(cells.end(), {brief_percentile(a->own_latency, 50) + star, brief_percentile(a->own_latency, 99),
                               brief_percentile(a->own_latency, 100), human_bytes(a->request_bytes + a->response_bytes), versions_shown(*a)});
    table.row(std::move(cells));
  }
  page.blank();
  page.table(table, 0);
  and_more(page, most, rows.size(), "APIs");
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const ApiRow* const a = rows[i];
    const std::vector<std::string> words = remarks(*a, of_clients, cut);
    if (i < most && !words.empty()) page.items(0, api_name(a->key) + ": ", words);
    if (is_much_queued(*a, r)) page.paragraph(queue_sentence(*a), 0);
  }
}

}  // namespace

void text_queued_by_broker(Page& page, const Report& r) {
  std::set<std::string> names;
  for (const auto& [key, row] : r.timeline->apis_by_role) {
    // The latencies by broker leave out most of these.
    const bool may_wait = waits_for_members(row.key) || row.key == api_key::fetch || row.key == api_key::share_fetch;
    if (!may_wait && is_much_queued(row, r)) names.insert(api_name(row.key));
  }
  if (names.empty()) return;
  page.paragraph(format_text("The latencies by broker include time behind earlier requests on the same connection ({}).", join_text(names, ", ")), 0);
}

void text_apis(Page& page, const Report& r) {
  using timeline::Role;
  std::map<Role, std::vector<const ApiRow*>> rows;
  if (r.timeline != nullptr) {
    for (const auto& [key, row] : r.timeline->apis_by_role) rows[key.first == Role::setup ? Role::application : key.first].push_back(&row);
  } else {
    for (const auto& [key, row] : r.data.apis) rows[Role::application].push_back(&row);
  }
  text_api_table(page, r, "API", rows[Role::application], r.timeline != nullptr);
  if (!r.shows_brokers_traffic()) return;
  text_api_table(page, r, "Replication API", rows[Role::replication]);
  text_api_table(page, r, "Controller API", rows[Role::controller]);
}

}  // namespace kparse::analysis::report
