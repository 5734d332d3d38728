// SPDX-License-Identifier: MIT
// packet-loss: TCP has to recover lost segments on the connections of one host. Of the two ends of a lossy path, it
// blames the one whose other connections lose segments too.
#include "analysis/incidents/detector.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::packet_loss {
namespace {

constexpr int least_losses = 5;             ///< A few segments get lost on any network.
constexpr int many_losses = 8;              ///< Fewer give no reliable rate, so the confidence is low.
constexpr double least_rate = 0.005;        ///< Of the segments. Less hardly slows TCP down.
constexpr double least_rate_of_few = 0.05;  ///< Below many_losses, only a high rate is more than chance.
constexpr double certain_rate = 0.02;       ///< Less may be normal for a wide area network.
constexpr std::int64_t margin = second;     ///< Added at both ends of the period, or the rate would be too high.
constexpr int burst_factor = 3;  ///< Rates that differ by more are a burst and its background, and stay apart.
constexpr int clean_factor = 4;  ///< Links whose rate is lower by this factor do not share the fault.

/// Segments with data. The subject of both signals has two hosts in sorted order, as host and server.
constexpr SignalType<Occurrences> sending{"sending", 5 * second};
struct LostSegments {
  std::uint64_t lost = 0;
  std::int64_t sent = -1;
  Peak longest_ns;  ///< Of the waits for a retransmission.
  Names clients;
  void map(auto as) { as.ranked_counter(lost).newest(sent).maximum(longest_ns).names(clients); }
};
constexpr SignalType<LostSegments> losing{"losing", 8 * second, many_losses};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_data, &Watcher::on_loss>(this); }

  void expire(std::int64_t before_ns) override { paths_.expire(before_ns); }

 private:
  /// All connections between two hosts.
  struct Path : model::Entity {
    std::string key;
    TrackOf<Occurrences> sending;
    TrackOf<LostSegments> losing;
    std::uint64_t segments = 0, losses = 0;
    std::uint64_t episode_start = 0;                  ///< `segments` when the newest episode began.
    std::array<std::uint64_t, many_losses> recent{};  ///< `segments` at the newest losses.
  };

  void on_data(const model::DataSent& r) {
    model::Ref<Path>& path = by_connection_[r.connection];
    if (path == nullptr) path = path_of(*r.connection.info, r.at);
    if (path == nullptr) return;
    ++log_.extend(path->sending, r.at, r.at)->times;
    ++paths_.edit(*path).segments;
    path->seen_ns = r.at.time_ns;
  }

  void on_loss(const model::SegmentLost& r) {
    if (const Path* const path = by_connection_[r.connection])
      count_loss(paths_.edit(*path), r.connection, r.delay_ns, r.at);
  }

  Path* path_of(const ConversationInfo& c, const Stamp& at) {
    const std::string_view a = host_of(c.client), b = host_of(c.server);
    const Subject hosts{.server = std::string(std::max(a, b)), .host = std::string(std::min(a, b))};
    Path* const path = paths_.get(hosts.server + ' ' + hosts.host, at.time_ns, [](Path& /*added*/) {});
    if (path != nullptr && !path->sending) path->sending = log_.track(sending, hosts);
    return path;
  }

  /// Whether the newest losses need an episode of their own, so that a burst is not averaged with its background.
  static bool has_rate_changed(const Path& path, std::uint64_t segments_for_recent) noexcept {
    if (path.losing.empty()) return false;
    const auto e = path.losing.newest();
    if (e.lost < 2 * path.recent.size()) return false;
    const double ratio = static_cast<double>(segments_for_recent) / static_cast<double>(path.recent.size()) /
                         (static_cast<double>(e.sent + 1) / static_cast<double>(e.lost));
    return burst_factor * ratio < 1 || ratio > burst_factor;
  }

  void count_loss(Path& path, const model::Connection& link, std::int64_t delay, const Stamp& at) {
    if (!path.losing) {
      const std::size_t blank = path.key.find(' ');
      path.losing = log_.track(losing, {.server = path.key.substr(0, blank), .host = path.key.substr(blank + 1)});
    }
    const std::uint64_t earlier = std::exchange(path.recent[path.losses++ % path.recent.size()], path.segments);
    auto e = has_rate_changed(path, path.segments - earlier) ? log_.begin(path.losing, at, at)
                                                             : log_.extend(path.losing, at, at);
    if (e.lost == 0) path.episode_start = path.segments;
    e.sent = static_cast<std::int64_t>(path.segments - path.episode_start);
    ++e.lost;
    e.longest_ns.raise(delay, at);
    if (link.from != nullptr && link.purpose == Purpose::application) e.clients.add(link.from->name());
  }

  model::Table<Path> paths_{model_, "pairs of hosts", Signal::max_tracks};
  model::PerConnection<model::Ref<Path>> by_connection_{model_};
};

bool involves(const AnyRow& row, const std::string& host) {
  return row.subject->host == host || row.subject->server == host;
}
const std::string& peer_of(const AnyRow& row, const std::string& host) {
  return row.subject->host == host ? row.subject->server : row.subject->host;
}

struct Rate {
  double losses = 0, segments = 0;
  [[nodiscard]] double share() const noexcept { return losses / std::max(segments, std::max(losses, 1.0)); }
};

Rate rate_of(Facts& facts, const Period& period, const auto& wanted) {
  Rate rate;
  for (const auto* row : facts.rows(losing))
    if (wanted(*row)) rate.losses += part_in(*row, static_cast<double>(row->lost), period);
  for (const auto* row : facts.rows(sending))
    if (wanted(*row)) rate.segments += part_in(*row, static_cast<double>(row->times), period);
  return rate;
}

/// The case against one host.
struct Suspect {
  std::string host;
  RowList<LostSegments> losses;
  std::set<std::string> peers;
  Rate own;        ///< Of all its connections.
  Rate elsewhere;  ///< Of its peers' connections to other hosts.

  /// Whether its peers had enough traffic with other hosts to show that their own links were fine.
  [[nodiscard]] bool peers_are_clean() const noexcept {
    return elsewhere.segments * own.share() >= least_losses && elsewhere.share() <= own.share() / clean_factor;
  }
};

double share_of(const Row<LostSegments>& row) {
  return static_cast<double>(row.lost) / std::max(static_cast<double>(row.sent), static_cast<double>(row.lost));
}

/// `least_share` keeps a background of losses apart from a burst.
Suspect examine(Facts& facts, const std::string& host, const Period& period, double least_share,
                const RowList<LostSegments>& unexplained) {
  Suspect suspect{.host = host, .losses = {}, .peers = {}, .own = {}, .elsewhere = {}};
  for (const auto* row : unexplained) {
    if (!involves(*row, host) || !row->period().touches(period) || share_of(*row) < least_share) continue;
    suspect.losses.push_back(row);
    if (row->lost >= least_repeats) suspect.peers.insert(peer_of(*row, host));
  }
  suspect.own = rate_of(facts, period, [&](const auto& row) { return involves(row, host); });
  suspect.elsewhere = rate_of(facts, period, [&](const auto& row) {
    return !involves(row, host) &&
           (suspect.peers.contains(row.subject->host) || suspect.peers.contains(row.subject->server));
  });
  return suspect;
}

Candidate describe(Facts& facts, const Suspect& suspect, const Row<LostSegments>& all, const Rate& rate) {
  Candidate incident = candidate(facts, "packet-loss", suspect.losses);
  incident.ongoing = facts.near_end(all.last.time_ns, same_moment);
  incident.hosts = {suspect.host};
  incident.culprit = facts.on_host(suspect.host);
  if (incident.culprit.address.empty()) {
    incident.culprit.address = suspect.host;
    if (all.clients.items().size() == 1 && *all.clients.items().begin() != suspect.host)
      incident.culprit.client_id = model::id_in_label(*all.clients.items().begin());
  }
  const std::string name = incident.culprit.address != suspect.host
                               ? facts.name_of(incident.culprit, false)
                               : client_name(incident.culprit.client_id, suspect.host);
  incident.summary =
      fmt::format("The connections of {} lost packets: TCP had to recover at least {} ({:.1f} %) exchanged with {}.",
                  name, plural(all.lost, "segment"), 100 * rate.share(),
                  suspect.peers.size() == 1 ? *suspect.peers.begin() : plural(suspect.peers.size(), "host"));
  incident.evidence.push_back({all.first, "A retransmitted segment at its beginning."});
  if (all.longest_ns.at != all.first)
    incident.evidence.push_back({all.longest_ns.at, fmt::format("The longest wait for a retransmission, {}.",
                                                                duration_text(seconds(all.longest_ns)))});
  // A capture on the lossy host has nothing else, but then all of its peers lose packets alike.
  const bool all_its_peers = suspect.peers.size() >= least_witnesses && suspect.elsewhere.segments == 0;
  const bool located =
      suspect.own.share() >= rate.share() / clean_factor && (suspect.peers_are_clean() || all_its_peers);
  incident.prove_if(located && rate.share() >= certain_rate && all.lost >= many_losses, Proof::exclusion,
                    located ? "So little loss may be chance, or normal for this network."
                            : "Either end, or the path between them, may be at fault.");
  if (located) incident.next = fmt::format("Check the link of {} for errors and drops.", suspect.host);
  return incident;
}

/// A link that always loses a little is one incident, not one for each stretch of it.
void add(std::vector<Candidate>& found, Candidate incident) {
  const auto same = std::ranges::find_if(
      found, [&](const Candidate& other) { return other.hosts == incident.hosts && !other.high_confidence(); });
  if (incident.high_confidence() || same == found.end()) return found.push_back(std::move(incident));
  constexpr std::string_view more = " These figures are for the worst of several periods.";
  if (!same->summary.ends_with(more)) same->summary += more;
  same->start_ns = std::min(same->start_ns, incident.start_ns);
  same->end_ns = std::max(same->end_ns, incident.end_ns);
  same->ongoing = same->ongoing || incident.ongoing;
  same->client_ids.merge(incident.client_ids);
  same->affected.insert(same->affected.end(), incident.affected.begin(), incident.affected.end());
  same->more_affected = same->more_affected || incident.more_affected;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  auto unexplained = facts.rows(losing, [](const auto& row) { return row.lost > 1; });
  facts.keep_largest(unexplained, [](const auto* row) { return row->lost; });
  while (!unexplained.empty()) {
    const auto& seed =
        largest(unexplained, [](const auto* row) { return static_cast<double>(row->lost) * share_of(*row); });
    const Period period = seed.period().widened(margin, margin);
    const Suspect a = examine(facts, seed.subject->host, period, share_of(seed) / burst_factor, unexplained);
    const Suspect b = examine(facts, seed.subject->server, period, share_of(seed) / burst_factor, unexplained);
    // The faulty host loses packets on all its connections, and its peer only on those to it. A tie goes to a client.
    const auto weight = [&](const Suspect& s) {
      return std::pair(s.own.share(), facts.on_host(s.host).address.empty());
    };
    const bool alike = std::min(a.own.share(), b.own.share()) >= std::max(a.own.share(), b.own.share()) / 2;
    const bool first =
        alike && a.peers.size() != b.peers.size() ? a.peers.size() > b.peers.size() : weight(a) >= weight(b);
    const Suspect& suspect = first ? a : b;
    std::erase_if(unexplained,
                  [&](const auto* row) { return row == &seed || std::ranges::count(suspect.losses, row) > 0; });
    if (suspect.losses.empty() || suspect.peers.empty()) continue;
    const auto all = joined(suspect.losses);
    const Rate rate = rate_of(facts, all.period().widened(margin, margin), [&](const auto& row) {
      return involves(row, suspect.host) && suspect.peers.contains(peer_of(row, suspect.host));
    });
    if (all.lost >= least_losses && rate.share() >= (all.lost >= many_losses ? least_rate : least_rate_of_few))
      add(found, describe(facts, suspect, all, rate));
  }
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::packet_loss, Scope::server, {sending.name, losing.name}};

}  // namespace kparse::analysis::incidents::packet_loss
