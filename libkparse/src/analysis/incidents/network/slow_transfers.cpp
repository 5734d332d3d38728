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
  std::string_view reason, next, doubt;
};

/// A client that does not read is missing, because the measures of lag judge it.
constexpr Explanation explanations[] = {
    {Bottleneck::client_window, "the client's TCP window limited the responses",
     "Raise the client's receive.buffer.bytes, and check that its host allows large buffers and window scaling "
     "(net.core.rmem_max and net.ipv4.tcp_window_scaling on Linux).",
     ""},
    {Bottleneck::broker_window, "the broker's TCP window limited the requests",
     "Raise the broker's socket.receive.buffer.bytes, and check that its host allows large buffers and window scaling "
     "(net.core.rmem_max and net.ipv4.tcp_window_scaling on Linux).",
     ""},
    {Bottleneck::client_paused, "the client paused in the middle of sending",
     "Look at the client's CPU load and garbage collection, and at whatever blocks its network thread.",
     "Away from the client, a lost packet can look like a pause. A capture on the client would settle it."},
    {Bottleneck::loss, "TCP had to recover lost segments",
     "Check the links between them for errors, drops and traffic shaping.",
     "Either end, or the path between them, may be at fault. A capture on both ends would settle it."},
    {Bottleneck::way, "of round trips and retransmissions", "Check the network path for delay and packet loss.",
     "A frozen host also acknowledges late. A capture on the broker would settle it."},
    {Bottleneck::transfer, "the messages were transferred slowly",
     "Check the bandwidth between them, and the socket buffers of both ends.",
     "The link, a TCP window or the sender may be the limit. A capture on the sender, from the start of the "
     "connection, would settle it."},
};

bool is_harmful(const Row<SlowExchanges>& all) {
  return seconds(all.longest_ns) >= (all.requests < least_repeats ? 2 : 1) * least_time_s ||
         (all.requests >= recurring_requests && all.length() >= recurring_s &&
          seconds(all.total_ns) >= all.length() / recurring_divisor);
}

Candidate describe(Facts& facts, const RowList<SlowExchanges>& rows, const Explanation& why) {
  const auto all = joined(rows);
  const auto& worst = largest(rows, &SlowExchanges::longest_ns);
  Candidate incident = about_clients("slow-requests", rows);
  incident.fault = Fault::long_waits;
  incident.ongoing = facts.near_end(all.last.time_ns, one_poll);
  incident.tolerable = all.longest_ns < usual_retry;
  incident.summary =
      fmt::format("{} of {} to {} took up to {}, because {}.", plural(all.requests, "request"), clients_text(incident),
                  servers_text(facts, incident.servers), duration_text(seconds(all.longest_ns)), why.reason);
  if (why.bottleneck == Bottleneck::broker_window) incident.culprit = facts.server(worst.subject->server);
  if (why.bottleneck == Bottleneck::loss || why.bottleneck == Bottleneck::way || why.bottleneck == Bottleneck::transfer)
    incident.culprit = {};
  incident.evidence.push_back({worst.longest_ns.at, fmt::format("The slowest {}.", worst.split)});
  incident.next = why.next;
  // A follower takes its buffer size from the broker's configuration.
  if (why.bottleneck == Bottleneck::client_window &&
      facts.client_has(signals::following.name, *worst.subject, worst.period().widened(short_lull, short_lull)))
    incident.next =
        "Raise replica.socket.receive.buffer.bytes on the follower, and check its host's limit for buffers.";
  incident.doubt = why.doubt;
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
