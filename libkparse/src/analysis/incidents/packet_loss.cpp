// SPDX-License-Identifier: MIT
// packet-loss: TCP has to recover lost segments on the connections of one host.
#include <algorithm>
#include <array>
#include <map>
#include <set>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace packet_loss_detail {
namespace {

/// Subject: host and server, which are two hosts in sorted order. count: segments with data.
constexpr SignalType sending{"sending", 5 * second};
/// The same subject. count, total: losses. clients: those of the connections. peak_at: the longest wait for a
/// retransmission, and peak: its length in ns.
constexpr SignalType losing{"losing", 8 * second, 8};
/// A sender's timer waits at least 200 ms. Earlier retransmissions are mostly tail loss probes, which a delayed
/// acknowledgement is enough to cause.
constexpr std::int64_t least_timeout = 150 * millisecond;
/// A network card may reorder packets by less.
constexpr std::int64_t least_hole = millisecond;

class Watcher final : public Tracker {
 public:
  using Tracker::Tracker;

  void on_segment(const ConversationInfo& c, const SegmentSeen& s) override {
    const Link* const link = seen_.find(c);
    if (link == nullptr || s.duplicate || s.has(SegmentSeen::rst)) return;
    State& state = states_[c];
    if (!state.sending) state.sending = log_.slot(sending, hosts_of(c));
    Flow &mine = state.flows[s.direction & 1], &theirs = state.flows[~s.direction & 1];
    // Retransmissions to a dead peer are no packet loss, so a loss counts only once the peer is heard again.
    if (theirs.retransmitted_after >= 0)
      count_loss(c, *link, std::exchange(theirs.retransmitted_after, -1), theirs.retransmission);
    if (s.acknowledges) acknowledge(theirs, s);
    if (s.length == 0 || s.keepalive || !s.placed) return;
    ++log_.extend(state.sending, seen_.now, seen_.now).count;
    const std::int64_t now = seen_.now.time_ns;
    if (s.offset < mine.hole_end && s.offset >= mine.hole_begin) {
      // It was lost before the capture point. What only the capture lost is never sent again.
      if (now - mine.hole_ns >= least_hole) count_loss(c, *link, now - mine.hole_ns, seen_.now);
      mine.hole_begin = mine.hole_end = 0;
    } else if (s.again) {
      if ((now - mine.progress_ns >= least_timeout || mine.duplicate_acks >= 2) && s.offset + s.length <= mine.next) {
        mine.retransmitted_after = now - mine.progress_ns;
        mine.retransmission = seen_.now;
        mine.duplicate_acks = 0;
      }
    } else if (mine.next > 0 && s.offset > mine.next) {
      mine.hole_begin = mine.next;
      mine.hole_end = s.offset;
      mine.hole_ns = now;
    }
    if (s.offset + s.length <= mine.next) return;
    if (mine.acknowledged >= mine.next) mine.progress_ns = now;
    mine.next = s.offset + s.length;
  }
  void on_close(const ConversationInfo& c, Stamp /*at*/) override { states_.erase(c); }

 private:
  struct Flow {
    std::uint64_t next = 0, acknowledged = 0;  ///< Offsets in the stream.
    std::uint64_t hole_begin = 0, hole_end = 0;
    std::int64_t hole_ns = 0;
    std::int64_t progress_ns = 0;  ///< When the sender last restarted its retransmission timer.
    std::int64_t retransmitted_after = -1;
    Stamp retransmission;
    int duplicate_acks = 0;
  };
  struct State {
    std::array<Flow, 2> flows;
    Slot sending;
  };

  static Subject hosts_of(const ConversationInfo& c) {
    const std::string_view a = host_of(c.client), b = host_of(c.server);
    return {.server = std::string(std::max(a, b)), .host = std::string(std::min(a, b))};
  }

  void acknowledge(Flow& flow, const SegmentSeen& s) const noexcept {
    if (s.acknowledged > flow.acknowledged) {
      flow.acknowledged = s.acknowledged;
      flow.duplicate_acks = 0;
      // With nothing left in flight the timer stops, unless this acknowledgement is lost behind the capture point.
      if (flow.acknowledged < flow.next) flow.progress_ns = seen_.now.time_ns;
    } else if (s.length == 0 && s.acknowledged < flow.next && flow.duplicate_acks < 2) {
      ++flow.duplicate_acks;
    }
  }

  void count_loss(const ConversationInfo& c, const Link& link, std::int64_t delay, const Stamp& at) {
    Episode& e = log_.extend(losing, hosts_of(c), at, at);
    e.total = static_cast<std::int64_t>(++e.count);
    raise_peak(e, delay, at);
    if (link.client != nullptr && link.role == timeline::Role::application) e.clients.add(link.client->name());
  }

  ConnectionMap<State> states_;
};

bool involves(const Row& row, const std::string& host) {
  return row.subject->host == host || row.subject->server == host;
}
const std::string& peer_of(const Row& row, const std::string& host) {
  return row.subject->host == host ? row.subject->server : row.subject->host;
}

struct Rate {
  double losses = 0, segments = 0;
  [[nodiscard]] double share() const noexcept { return losses / std::max(segments, std::max(losses, 1.0)); }
};

template <class Predicate>
Rate rate_of(Facts& facts, const Period& period, const Predicate& wanted) {
  Rate rate;
  for (const Row* row : facts.rows(losing))
    if (wanted(*row)) rate.losses += part_in(*row, static_cast<double>(row->count), period);
  for (const Row* row : facts.rows(sending))
    if (wanted(*row)) rate.segments += part_in(*row, static_cast<double>(row->count), period);
  return rate;
}

/// The case against one host.
struct Suspect {
  std::string host;
  RowList losses;
  std::set<std::string> peers;
  Rate own;        ///< Of all its connections.
  Rate elsewhere;  ///< Of its peers' connections to other hosts.

  /// Whether its peers had enough traffic with other hosts to show that their own links were fine.
  [[nodiscard]] bool peers_are_clean() const noexcept {
    return elsewhere.segments * own.share() >= 5 && elsewhere.share() <= own.share() / 4;
  }
};

Suspect examine(Facts& facts, const std::string& host, const Period& period, const RowList& unexplained) {
  Suspect suspect{.host = host, .losses = {}, .peers = {}, .own = {}, .elsewhere = {}};
  for (const Row* row : unexplained) {
    if (!involves(*row, host) || !row->period().touches(period)) continue;
    suspect.losses.push_back(row);
    if (row->count >= 3) suspect.peers.insert(peer_of(*row, host));
  }
  suspect.own = rate_of(facts, period, [&](const Row& row) { return involves(row, host); });
  suspect.elsewhere = rate_of(facts, period, [&](const Row& row) {
    return !involves(row, host) &&
           (suspect.peers.contains(row.subject->host) || suspect.peers.contains(row.subject->server));
  });
  return suspect;
}

Candidate describe(Facts& facts, const Suspect& suspect, const Row& all, const Rate& rate) {
  Candidate incident = candidate("packet-loss", all);
  incident.ongoing = facts.near_end(all.last.time_ns, 2 * second);
  incident.hosts = {suspect.host};
  incident.culprit = facts.on_host(suspect.host);
  if (incident.culprit.address.empty()) {
    incident.culprit.address = suspect.host;
    if (all.clients.items().size() == 1 && *all.clients.items().begin() != suspect.host)
      incident.culprit.client_id = *all.clients.items().begin();
  }
  const std::string name = incident.culprit.address != suspect.host
                               ? facts.name_of(incident.culprit, false)
                               : client_name(incident.culprit.client_id, suspect.host);
  incident.summary =
      fmt::format("The connections of {} lost packets: TCP had to recover {} ({:.1f} %) exchanged with {}.", name,
                  plural(all.count, "segment"), 100 * rate.share(),
                  suspect.peers.size() == 1 ? *suspect.peers.begin() : plural(suspect.peers.size(), "host"));
  incident.evidence.push_back({all.first, "The first segment that had to be sent again."});
  if (all.peak_at != all.first)
    incident.evidence.push_back({all.peak_at, fmt::format("This one came {} late.", duration_text(seconds(all.peak)))});
  add_affected(incident, all.clients);
  incident.next = fmt::format(
      "Check the link of {}: interface errors and drops, its switch port, firewall and traffic shaping.", suspect.host);
  // A capture on the lossy host has nothing else, but then all of its peers lose packets alike.
  const bool all_its_peers = suspect.peers.size() >= 2 && suspect.elsewhere.segments == 0;
  if (suspect.own.share() < rate.share() / 4 || !(suspect.peers_are_clean() || all_its_peers)) {
    incident.doubt =
        "Either end, or the path between them, may be at fault. A capture with both hosts' other connections would "
        "settle it.";
  } else if (rate.share() < 0.02) {
    incident.doubt = "So little loss may be normal for this network. A capture of a good time would settle it.";
  }
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  RowList unexplained = facts.rows(losing, [](const Row& row) { return row.count >= 2; });
  facts.keep_largest(unexplained, [](const Row* row) { return row->count; });
  while (!unexplained.empty()) {
    const Row& seed = **std::ranges::max_element(unexplained, {}, &Row::count);
    const Period period = seed.period().widened(second, second);
    const Suspect a = examine(facts, seed.subject->host, period, unexplained);
    const Suspect b = examine(facts, seed.subject->server, period, unexplained);
    // The faulty host loses packets on all its connections, and its peer only on those to it. A tie goes to a client.
    const auto weight = [&](const Suspect& s) {
      return std::pair(s.own.share(), facts.on_host(s.host).address.empty());
    };
    const bool alike = std::min(a.own.share(), b.own.share()) >= std::max(a.own.share(), b.own.share()) / 2;
    const bool first =
        alike && a.peers.size() != b.peers.size() ? a.peers.size() > b.peers.size() : weight(a) >= weight(b);
    const Suspect& suspect = first ? a : b;
    std::erase_if(unexplained,
                  [&](const Row* row) { return row == &seed || std::ranges::count(suspect.losses, row) > 0; });
    if (suspect.losses.empty() || suspect.peers.empty()) continue;
    const Row all = joined(suspect.losses);
    const Rate rate = rate_of(facts, all.period().widened(second, second), [&](const Row& row) {
      return involves(row, suspect.host) && suspect.peers.contains(peer_of(row, suspect.host));
    });
    if (all.count >= 8 && rate.share() >= 0.005) found.push_back(describe(facts, suspect, all, rate));
  }
}

}  // namespace
}  // namespace packet_loss_detail

const Detector packet_loss{start<packet_loss_detail::Watcher>, packet_loss_detail::judge};

}  // namespace kparse::analysis::incidents
