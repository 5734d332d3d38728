// SPDX-License-Identifier: MIT
// slow-requests: messages take seconds from their first byte to their last, and the broker's work is not the reason.
#include "analysis/incidents/network/slow_transfers.h"

namespace kparse::analysis::incidents::slow_transfers {
namespace {

using model::Bottleneck;

constexpr double least_time_s = 2.5;   ///< The slowest must be noticeable (twice that if there are few),
constexpr int recurring_requests = 5;  ///< or this many must keep coming,
constexpr double recurring_s = 15;     ///< for longer than a reader needs to catch up after a restart,
constexpr int recurring_divisor = 3;   ///< and fill a third of the time.

struct Explanation {
  Bottleneck bottleneck;
  std::string_view seen;
  std::string_view next = {};  ///< Only if the packets prove the reason.
};

/// A client that does not read is missing, because the measures of lag judge it.
constexpr Explanation explanations[] = {
    {Bottleneck::client_window, "the client's TCP window limited the responses",
     "Raise the client's receive.buffer.bytes, and check that its host allows large buffers and window scaling "
     "(net.core.rmem_max and net.ipv4.tcp_window_scaling on Linux)."},
    {Bottleneck::broker_window, "the broker's TCP window limited the requests",
     "Raise the broker's socket.receive.buffer.bytes, and check that its host allows large buffers and window scaling "
     "(net.core.rmem_max and net.ipv4.tcp_window_scaling on Linux)."},
    {Bottleneck::client_paused, "the requests arrived with long pauses"},
    {Bottleneck::loss, "TCP had to recover lost segments"},
    {Bottleneck::way, "most of that time went in round trips and retransmissions"},
    {Bottleneck::transfer, "most of that time went in the transfer of the messages"},
};

bool is_harmful(const Row<SlowExchanges>& all) {
  return seconds(all.longest_ns) >= (all.requests < least_repeats ? 2 : 1) * least_time_s ||
         (all.requests >= recurring_requests && all.length() >= recurring_s &&
          seconds(all.total_ns) >= all.length() / recurring_divisor);
}

Candidate describe(Facts& facts, const RowList<SlowExchanges>& rows, const Explanation& why) {
  const auto all = joined(rows);
  const auto& worst = largest(rows, &SlowExchanges::longest_ns);
  Candidate incident = about_clients(facts, "slow-requests", rows);
  incident.fault = Fault::long_waits;
  incident.ongoing = facts.near_end(all.last.time_ns, one_poll);
  incident.tolerable = all.longest_ns < usual_retry;
  incident.summary =
      fmt::format("{} of {} to {} took up to {}: {}.", plural(all.requests, "request"), clients_text(incident),
                  servers_text(facts, incident.servers), duration_text(seconds(all.longest_ns)), why.seen);
  if (why.bottleneck == Bottleneck::broker_window) incident.culprit = facts.server(worst.subject->server);
  if (why.next.empty()) incident.culprit = {};
  incident.evidence.push_back({worst.longest_ns.at, fmt::format("The slowest {}.", worst.split)});
  incident.next = why.next;
  // A follower takes its buffer size from the broker's configuration.
  if (why.bottleneck == Bottleneck::client_window &&
      facts.client_has(signals::following.name, *worst.subject, worst.period().widened(short_lull, short_lull)))
    incident.next =
        "Raise replica.socket.receive.buffer.bytes on the follower, and check its host's limit for buffers.";
  incident.prove_if(!why.next.empty(), Proof::exclusion,
                    "The capture does not show whether the sender, the path or the receiver was the limit.");
  incident.reason = incident.proof;
  return incident;
}

}  // namespace

Waiting waiting_for(Bottleneck bottleneck) noexcept {
  if (bottleneck == Bottleneck::client_not_reading || bottleneck == Bottleneck::client_paused) return Waiting::itself;
  return bottleneck == Bottleneck::broker ? Waiting::broker : Waiting::network;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  for (const Explanation& why : explanations) {
    const auto suspects =
        facts.suspects(exchanges, [&](const auto& row) { return has_bottleneck(row, why.bottleneck); });
    for (const auto& rows : bursts(suspects, short_lull)) {
      const auto all = joined(rows);
      // A longer time on the way makes the response overdue, which is an incident already.
      const bool overdue = why.bottleneck == Bottleneck::way && all.longest_ns >= same_moment;
      if (is_harmful(all) && !overdue) found.push_back(describe(facts, rows, why));
    }
  }
}

}  // namespace kparse::analysis::incidents::slow_transfers
