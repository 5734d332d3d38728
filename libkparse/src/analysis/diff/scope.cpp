// SPDX-License-Identifier: MIT
// What two reports allow to be compared.
#include <algorithm>
#include <cmath>
#include <string_view>

#include "analysis/diff/comparer.h"
#include "base/support/format.h"

namespace kparse::analysis::diff {
namespace {

/// The load of a healthy cluster drifts by less.
constexpr double usual_rate_factor = 1.5;
/// For rates that are measured badly: no loss or pause that is accepted below explains this much.
constexpr double coarse_rate_factor = 5;
/// A shorter capture may fall between two polls or flushes.
constexpr double least_rate_seconds = 2;
/// Applications pause for several seconds, which changes the rates of a shorter capture.
constexpr double short_seconds = 10;
/// One missing packet hides all later records of its message, so a small loss takes a much larger share of them.
constexpr double most_loss_for_records = 0.01;
/// Shares of the traffic that may be missing for exact and for coarse rates.
constexpr double most_loss_for_rates = 0.05, most_loss_for_coarse_rates = 0.4;
/// If the encrypted share changes by more, traffic may have moved out of sight.
constexpr double most_encryption_change = 0.25;

double encrypted_share(const Figures& f) { return f.encrypted_bytes / std::max(1.0, f.encrypted_bytes + f.bytes); }

/// The share of messages that may be missing. A snapshot length leaves their headers, and so their number and size.
double missing_share(const Figures& f) {
  const double dropped = entry(f.seen, "lostBytes") - entry(f.seen, "cutBytes");
  return std::max(dropped / std::max(1.0, f.bytes + dropped), f.dropped_share);
}

bool mostly_one_way(const Figures& f) { return 2 * entry(f.seen, "oneWay") > entry(f.seen, "kafkaConversations"); }

/// Whether every client began during the capture. Clients begin with ApiVersions, and old ones with Metadata, which in
/// a longer capture may also be a periodic refresh.
bool shows_client_starts(const Figures& f) {
  return std::ranges::all_of(f.clients, [&](const auto& client) {
    const auto& apis = client.second.versions;
    return apis.contains("ApiVersions") || (apis.contains("Metadata") && f.seconds < short_seconds);
  });
}

bool share_a_client(const Figures& a, const Figures& b) {
  const auto shared = [&](const auto& client) { return b.clients.contains(client.first); };
  return std::ranges::any_of(a.clients, shared);
}

void limit_rates(Comparer& c, double factor, std::string reason) {
  if (c.scope.rate_factor > 0) c.scope.rate_factor = factor > 0 ? std::max(c.scope.rate_factor, factor) : 0;
  c.skip("rate", std::move(reason));
}

void check_length(Comparer& c, const Figures& f, std::string_view side) {
  const double shown = std::floor(10 * f.seconds) / 10;
  if (f.seconds < least_rate_seconds) {
    limit_rates(c, 0, format_text("The {} capture is too short for rates ({:.1f} s).", side, shown));
  } else if (f.seconds < short_seconds) {
    limit_rates(c, coarse_rate_factor,
                format_text("The {} capture is short ({:.1f} s), so only rates that changed by a factor of {} count.",
                            side, shown, coarse_rate_factor));
  }
}

void check_loss(Comparer& c, const Figures& f, std::string_view side) {
  const double missing = missing_share(f);
  bool& records = &f == &c.before ? c.scope.old_records : c.scope.new_records;
  const std::string lacks = format_text("The {} capture dropped about {:.0f} % of the bytes", side, 100 * missing);
  if (mostly_one_way(f)) {
    const std::string reason = format_text("The {} capture has only one direction of most connections.", side);
    records = false;
    if (entry(f.seen, "requests") < entry(f.seen, "responses")) {
      c.scope.traffic = false;
      c.skip("api", reason);
    }
    for (const char* what : {"error", "latency", "lag", "header", "codec", "rate"}) c.skip(what, reason);
    c.scope.rate_factor = 0;
  } else if (missing > most_loss_for_coarse_rates) {
    limit_rates(c, 0, lacks + ".");
  } else if (missing > most_loss_for_rates) {
    limit_rates(c, coarse_rate_factor,
                format_text("{}, so only rates that changed by a factor of {} count.", lacks, coarse_rate_factor));
  }
  if (f.lost_share > most_loss_for_records || entry(f.seen, "lostBytes") > most_loss_for_records * f.bytes ||
      entry(f.seen, "batchesUnread") > most_loss_for_records * entry(f.seen, "batches")) {
    records = false;
    for (const char* what : {"rate", "lag", "header", "codec"})
      c.skip(what,
             format_text("The {} capture lacks records. Their rates and lag are not compared, and their headers and "
                         "codecs only in the topics that both sides show.",
                         side));
  }
}

void check_encryption(Comparer& c) {
  const double a = encrypted_share(c.before);
  const double b = encrypted_share(c.after);
  if (a > 0 || b > 0)
    c.skip("encrypted",
           format_text("Messages in TLS that was not decrypted: {} % of the old bytes and {} % of the new.",
                       rounded(100 * a), rounded(100 * b)));
  if (std::abs(a - b) <= most_encryption_change) return;
  c.scope.traffic = c.scope.old_records = c.scope.new_records = false;
  c.scope.rate_factor = 0;
  for (const char* what : {"api", "rate", "lag", "header", "codec"})
    c.skip(what, "Traffic may have moved into or out of TLS.");
  if (c.scope.only_topics) return;
  c.add({"loss", "encrypted", Value::of(100 * a), Value::of(100 * b), Significance::medium, Difference::qualitative,
         "% of bytes"});
}

void check_members(Comparer& c, const Figures& f, std::string_view side) {
  const auto lacks = [&](std::string_view what) {
    return format_text("The {} report has no {}: it is from an earlier release, or was made with --brief.", side, what);
  };
  if (!f.has_timeline) {
    c.skip("lag", lacks("lag"));
    c.skip("bursts", lacks("timeline") + " A burst may look like a change of rate.");
  } else if (!f.has_readers) {
    c.skip("lag", format_text("The {} report does not say how long records waited, so lag is compared only in records.",
                              side));
  }
}

void check_requests(Comparer& c) {
  const auto requests = [](const Figures& f) {
    double sum = 0;
    for (const auto& api : f.apis) sum += api.second.requests.total;
    return sum;
  };
  const double a = requests(c.before);
  const double b = requests(c.after);
  c.scope.messages = a > 0 && b > 0;
  if (c.scope.messages) return;
  if (a == b) return c.skip("messages", "Neither side has a Kafka request that could be read.");
  c.skip("messages", format_text("The {} side has no Kafka request that could be read.", a > 0 ? "new" : "old"));
  c.add({"loss", "requests", Value::of(a), Value::of(b), Significance::high, one_side_only, "requests"});
}

}  // namespace

void find_scope(Comparer& c) {
  check_requests(c);
  c.scope.rate_factor = usual_rate_factor;
  c.scope.from_start = shows_client_starts(c.before) && shows_client_starts(c.after);
  c.scope.recordings = c.scope.from_start || !share_a_client(c.before, c.after);
  check_encryption(c);
  if (!c.scope.messages) return;
  for (const auto check : {check_members, check_length, check_loss}) {
    check(c, c.before, "old");
    check(c, c.after, "new");
  }
}

}  // namespace kparse::analysis::diff
