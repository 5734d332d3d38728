// SPDX-License-Identifier: MIT
// Errors, latency, lag and loss.
#include <algorithm>
#include <cmath>

#include "analysis/diff/comparer.h"
#include "base/support/format.h"
#include "kparse/lint.h"
#include "kparse/schema.h"

namespace kparse::analysis::diff {
namespace {

/// Errors that clients retry come and go with timing by less.
constexpr double least_error_factor = 2, medium_error_factor = 10;
/// Healthy clusters have a single timeout now and then.
constexpr double least_warnings = 3;

/// Scheduling and batching move a percentile by less.
constexpr double least_latency_factor = 2, least_latency_ms = 1;
constexpr double medium_latency_factor = 5;
/// Users notice this much.
constexpr double high_latency_factor = 10, high_latency_ms = 100;
/// A p99 that is this long is a stall, even if it happened once.
constexpr double stall_ms = 1000;

constexpr double least_lag_factor = 2;
/// Jobs that read in batches, and consumers that commit every 5 s, fall behind by less between two turns.
constexpr double least_behind_ms = 15000;
/// With fewer commits, the lag shows only how long ago the last one was.
constexpr double least_commits = 5;
/// One poll returns up to 500 records by default, and they count as lag until they are committed.
constexpr double least_lag_records = 500;

/// The report warns from this share of lost bytes.
constexpr double least_lost_share = 0.005;
/// A producer has up to five requests in flight when the capture ends.
constexpr double in_flight_per_connection = 5;
/// A capturing host drops packets in runs, so two samples of the same loss differ widely.
constexpr double least_loss_factor = 5;
constexpr double bytes_per_packet = 1460;

Severity severity_of(const std::string& api, const std::string& error) {
  const auto all = errors();
  const auto known = std::ranges::find(all, std::string_view(error), &ErrorName::name);
  return known != all.end() ? severity_of_error(known->code, api) : Severity::warning;
}

/// An error field is counted for each partition, so one response may add many.
Rate error_rate(const ApiFigures& api, const std::string& error, bool with_bursts) {
  const double per_response = std::max(1.0, sum_of(api.errors) / std::max(1.0, api.failed.total));
  return {{entry(api.errors, error), per_response * (with_bursts ? api.failed.burst : 1)}, api.responses};
}

/// An error that only one side has.
Verdict judge_lone_error(const Comparer& c, const std::string& api, const std::string& error) {
  const Severity severity = severity_of(api, error);
  if (c.scope.recordings || severity == Severity::error) return Verdict::different;
  const bool with_bursts = severity == Severity::info;
  const Rate a = error_rate(entry(c.before.apis, api), error, with_bursts);
  const Rate b = error_rate(entry(c.after.apis, api), error, with_bursts);
  const Count& found = a.count.total > 0 ? a.count : b.count;
  if (severity == Severity::warning && found.total >= least_warnings * found.burst) return Verdict::different;
  return judge(a, b, least_error_factor) == Verdict::different ? Verdict::different : Verdict::undecided;
}

/// An error that both sides have. A flood of a serious one counts even if it came in one burst.
Verdict judge_shared_error(const ApiFigures& a, const ApiFigures& b, const std::string& error, bool serious) {
  const Rate x = error_rate(a, error, false);
  const Rate y = error_rate(b, error, false);
  if (serious && judge(x, y, nearly_one_side) == Verdict::different) return Verdict::different;
  return judge(error_rate(a, error, true), error_rate(b, error, true), least_error_factor);
}

void compare_errors(Comparer& c, const std::string& api, const ApiFigures& a, const ApiFigures& b) {
  // A side whose responses were not captured has no errors either.
  const auto unseen = [&](const ApiFigures& f) {
    return f.responses == 0 && (f.requests.total > 0 || !c.scope.traffic);
  };
  if (unseen(a) || unseen(b)) return;
  for (const std::string& error : keys_of(a.errors, b.errors)) {
    const std::string path = format_text("{}.{}", api, error);
    const Rate x = error_rate(a, error, true);
    const Rate y = error_rate(b, error, true);
    const bool lone = x.count.total == 0 || y.count.total == 0;
    const bool serious = c.scope.recordings || severity_of(api, error) != Severity::info;
    if (!c.accept(lone ? judge_lone_error(c, api, error) : judge_shared_error(a, b, error, serious), path)) continue;
    const double factor = factor_between(x.value(), y.value());
    Significance significance = factor >= medium_error_factor ? Significance::medium : Significance::low;
    if (x.count.total == 0) significance = Significance::high;
    // Of the errors that one side has, the one in most responses comes first.
    const double size = lone ? Difference::qualitative + 100 * std::min(1.0, x.value() + y.value()) : factor;
    c.add({"error", path, Value::of(x.count.total), Value::of(y.count.total), significance, size, "errors",
           format_text("For every 100 responses: from {} to {}.", rounded(100 * x.value()), rounded(100 * y.value()))});
  }
}

bool median_is_slower(const LatencyFigures& slow, const LatencyFigures& fast) {
  if (slow.p50 > fast.p99) return true;
  if (slow.means.empty() || fast.means.empty()) return slow.p50 > fast.p90;
  // The median alone jumps when the mix of fast and slow requests changes, as with acks=1 and acks=all.
  return slow.p90 > fast.p90 && consistently_above(slow.means, fast.means);
}

/// One pause makes a p99, so slow responses must have become more frequent over time.
bool tail_is_slower(const LatencyFigures& slow, const LatencyFigures& fast) {
  if (slow.p99 >= stall_ms && slow.p99 >= medium_latency_factor * fast.max) return true;
  if (slow.maxima.empty() || fast.maxima.empty()) return slow.p99 >= medium_latency_factor * fast.max;
  const double limit = least_latency_factor * fast.p99;
  const auto slow_buckets = [limit](const LatencyFigures& latency) {
    const auto count = std::ranges::count_if(latency.maxima, [limit](double ms) { return ms >= limit; });
    return Rate{{static_cast<double>(count)}, static_cast<double>(latency.maxima.size())};
  };
  const Rate more = slow_buckets(slow);
  const Rate fewer = slow_buckets(fast);
  return more.value() > fewer.value() && judge(more, fewer, least_latency_factor) == Verdict::different;
}

/// Their latency is mostly the wait for records or for other members.
bool waits_by_design(const std::string& api) {
  return api == "Fetch" || api == "ShareFetch" || api == "JoinGroup" || api == "SyncGroup";
}

void compare_percentile(Comparer& c, const std::string& api, double LatencyFigures::* percentile) {
  const ApiFigures& a = entry(c.before.apis, api);
  const ApiFigures& b = entry(c.after.apis, api);
  const double x = a.latency.*percentile;
  const double y = b.latency.*percentile;
  const double factor = factor_between(x, y);
  const bool waits = a.long_poll || b.long_poll || waits_by_design(api);
  if (x <= 0 || y <= 0 || std::abs(x - y) < least_latency_ms) return;
  if (factor < (waits ? medium_latency_factor : least_latency_factor)) return;
  const bool median = percentile == &LatencyFigures::p50;
  const std::string path = api + (median ? ".p50" : ".p99");
  const bool clear = (median ? median_is_slower : tail_is_slower)((y > x ? b : a).latency, (y > x ? a : b).latency);
  if (!c.accept(clear ? Verdict::different : Verdict::undecided, path)) return;
  Significance significance = factor >= medium_latency_factor ? Significance::medium : Significance::low;
  if (!waits && factor >= high_latency_factor && std::abs(x - y) >= high_latency_ms) significance = Significance::high;
  c.add({"latency", path, Value::of(x), Value::of(y), significance, factor, "ms",
         waits ? "This includes the wait for records or for other members, but no empty long polls." : ""});
}

bool compare_time_behind(Comparer& c, const std::string& name, const ReaderFigures& a, const ReaderFigures& b) {
  if (!a.behind_ms || !b.behind_ms) return false;
  const double factor = factor_between(*a.behind_ms, *b.behind_ms);
  if (factor < least_lag_factor || std::abs(*a.behind_ms - *b.behind_ms) < least_behind_ms) return false;
  c.add({"lag", name + ".behind", Value::of(*a.behind_ms), Value::of(*b.behind_ms), Significance::high, factor, "ms"});
  return true;
}

/// Lag rises between commits, so the usual lag of one side must be well above the peak of the other.
void compare_lag(Comparer& c, const std::string& name, const ReaderFigures& a, const ReaderFigures& b) {
  if (compare_time_behind(c, name, a, b) || std::min(a.commits, b.commits) < least_commits) return;
  const double x = median_of(a.lags);
  const double y = median_of(b.lags);
  const ReaderFigures& high = y > x ? b : a;
  const ReaderFigures& low = y > x ? a : b;
  const double more_partitions = low.partitions > 0 ? std::max(1.0, high.partitions / low.partitions) : 1;
  const double ordinary = std::max(low.peak, std::min(x, y)) * more_partitions;
  if (std::max(x, y) < std::max(least_lag_factor * ordinary, ordinary + least_lag_records)) return;
  c.add({"lag", name + ".records", Value::of(x), Value::of(y), Significance::medium, factor_between(x, y), "records",
         "These are the medians over time."});
}

/// The most of a figure in `seen` that the ends of a capture, or a rare drop, explain.
double ordinary_loss(const Figures& f, const std::string& name) {
  const double connections = entry(f.seen, "kafkaConversations");
  if (name == "lostBytes") return least_lost_share * f.bytes;
  if (name == "unanswered") return in_flight_per_connection * connections;
  if (name == "undecoded") return entry(f.seen, "incomplete");
  return name == "oneWay" ? connections / 2 : 0;
}

/// A figure in `seen`, as a share of what it is counted among.
Rate loss_rate(const Figures& f, const std::string& name) {
  const double count = entry(f.seen, name);
  const double messages = entry(f.seen, "requests") + entry(f.seen, "responses");
  if (name == "lostBytes")
    return {{count, std::max(bytes_per_packet, f.bytes / std::max(1.0, messages))}, std::max(count, f.bytes)};
  double whole = messages;
  if (name == "unanswered") whole = entry(f.seen, "requests");
  if (name == "oneWay") whole = entry(f.seen, "kafkaConversations");
  if (name == "crcBad") whole = entry(f.seen, "batches");
  return {{count}, std::max(count, whole)};
}

void compare_loss(Comparer& c) {
  const std::pair<std::string, std::string> losses[] = {{"lostBytes", "lost bytes"},
                                                        {"unanswered", "requests without a response"},
                                                        {"undecoded", "undecoded messages"},
                                                        {"oneWay", "connections with one direction"},
                                                        {"crcBad", "bad CRCs"}};
  for (const auto& [name, words] : losses) {
    const Rate a = loss_rate(c.before, name);
    const Rate b = loss_rate(c.after, name);
    const double x = a.count.total;
    const double y = b.count.total;
    const Figures& worse = a.value() > b.value() ? c.before : c.after;
    const bool unusual = entry(worse.seen, name) > ordinary_loss(worse, name);
    if (x == 0 || y == 0) {
      if (x != y && (c.scope.recordings || unusual))
        c.add({"loss", name, Value::of(x), Value::of(y), Significance::low, 1});
    } else if (unusual && c.accept(judge(a, b, name == "crcBad" ? least_error_factor : least_loss_factor), words)) {
      c.add({"loss", name, Value::of(x), Value::of(y), Significance::low, 1, "",
             format_text("The share went from {} % to {} %.", rounded(100 * a.value()), rounded(100 * b.value()))});
    }
  }
}

}  // namespace

void compare_health(Comparer& c) {
  for (const std::string& api : keys_of(c.before.apis, c.after.apis)) {
    const ApiFigures& a = entry(c.before.apis, api);
    const ApiFigures& b = entry(c.after.apis, api);
    compare_errors(c, api, a, b);
    if (c.scope.only_topics || a.latency.responses < least_samples || b.latency.responses < least_samples) continue;
    compare_percentile(c, api, &LatencyFigures::p50);
    compare_percentile(c, api, &LatencyFigures::p99);
  }
  if (c.scope.only_topics) return;
  if (c.before.has_timeline && c.after.has_timeline && c.scope.records())
    for (const auto& [name, reader] : c.before.readers) compare_lag(c, name, reader, entry(c.after.readers, name));
  compare_loss(c);
}

}  // namespace kparse::analysis::diff
