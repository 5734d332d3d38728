// SPDX-License-Identifier: MIT
// packet-loss: TCP has to recover lost segments on the connections of one host.
#include <algorithm>
#include <array>
#include <map>
#include <set>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "model/tcp.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace packet_loss_detail {
namespace {

/// Subject: host and server, which are two hosts in sorted order. count: segments with data.
constexpr SignalType sending{"sending", 5 * second};
/// The same subject. count, total: losses. value: the segments meanwhile. clients: those of the connections. peak_at:
/// the longest wait for a retransmission, and peak: its length in ns.
constexpr SignalType losing{"losing", 8 * second, 8};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen(this, &Watcher::on_data, &Watcher::on_loss); }

  void expire(std::int64_t before_ns) override { paths_.expire(before_ns); }

 private:
  /// All connections between two hosts.
  struct Path : model::Entity {
    std::string key;
    Slot sending, losing;
    std::uint64_t segments = 0, losses = 0;
    std::uint64_t episode_start = 0;        ///< `segments` when the newest episode began.
    std::array<std::uint64_t, 8> recent{};  ///< `segments` at the newest losses.
  };

  void on_data(const model::DataSent& r) {
    model::Ref<Path>& path = by_connection_[r.connection];
    if (path == nullptr) path = path_of(*r.connection.info, r.at);
    if (path == nullptr) return;
    ++log_.extend(path->sending, r.at, r.at).count;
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
    if (path != nullptr && !path->sending) path->sending = log_.slot(sending, hosts);
    return path;
  }

  /// A burst must not be averaged with a steady background of losses.
  static bool has_rate_changed(const Path& path, std::uint64_t segments_for_recent) noexcept {
    if (path.losing.track == nullptr || path.losing.track->episodes.empty()) return false;
    const Episode& e = path.losing.track->episodes.back();
    if (e.count < 2 * path.recent.size()) return false;
    const double ratio = static_cast<double>(segments_for_recent) / static_cast<double>(path.recent.size()) /
                         (static_cast<double>(e.value + 1) / static_cast<double>(e.count));
    return 3 * ratio < 1 || ratio > 3;
  }

  void count_loss(Path& path, const model::Connection& link, std::int64_t delay, const Stamp& at) {
    if (!path.losing) {
      const std::size_t blank = path.key.find(' ');
      path.losing = log_.slot(losing, {.server = path.key.substr(0, blank), .host = path.key.substr(blank + 1)});
    }
    const std::uint64_t earlier = std::exchange(path.recent[path.losses++ % path.recent.size()], path.segments);
    Episode& e = has_rate_changed(path, path.segments - earlier) ? log_.begin(path.losing, at, at)
                                                                 : log_.extend(path.losing, at, at);
    if (e.count == 0) path.episode_start = path.segments;
    e.value = static_cast<std::int64_t>(path.segments - path.episode_start);
    e.total = static_cast<std::int64_t>(++e.count);
    raise_peak(e, delay, at);
    if (link.from != nullptr && link.purpose == Purpose::application) e.clients.add(link.from->name());
  }

  model::Table<Path> paths_{model_, "pairs of hosts", Signal::max_tracks};
  model::PerConnection<model::Ref<Path>> by_connection_{model_};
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

double share_of(const Row& row) {
  return static_cast<double>(row.count) / std::max(static_cast<double>(row.value), static_cast<double>(row.count));
}

/// `least_share` keeps a background of losses apart from a burst.
Suspect examine(Facts& facts, const std::string& host, const Period& period, double least_share,
                const RowList& unexplained) {
  Suspect suspect{.host = host, .losses = {}, .peers = {}, .own = {}, .elsewhere = {}};
  for (const Row* row : unexplained) {
    if (!involves(*row, host) || !row->period().touches(period) || share_of(*row) < least_share) continue;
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
  incident.evidence.push_back({all.first, "The first retransmitted segment."});
  if (all.peak_at != all.first)
    incident.evidence.push_back(
        {all.peak_at, fmt::format("The longest wait for a retransmission, {}.", duration_text(seconds(all.peak)))});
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
    incident.doubt = "So little loss may be normal for this network. A capture of a healthy period would settle it.";
  } else if (all.count < 8) {
    incident.doubt = "So few segments may have been lost by chance. A longer capture would settle it.";
  }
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
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  RowList unexplained = facts.rows(losing, [](const Row& row) { return row.count >= 2; });
  facts.keep_largest(unexplained, [](const Row* row) { return row->count; });
  while (!unexplained.empty()) {
    const Row& seed = **std::ranges::max_element(
        unexplained, {}, [](const Row* row) { return static_cast<double>(row->count) * share_of(*row); });
    const Period period = seed.period().widened(second, second);
    const Suspect a = examine(facts, seed.subject->host, period, share_of(seed) / 3, unexplained);
    const Suspect b = examine(facts, seed.subject->server, period, share_of(seed) / 3, unexplained);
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
    if (all.count >= 5 && rate.share() >= (all.count >= 8 ? 0.005 : 0.05))
      add(found, describe(facts, suspect, all, rate));
  }
}

}  // namespace
}  // namespace packet_loss_detail

const Detector packet_loss{start<packet_loss_detail::Watcher>,
                           packet_loss_detail::judge,
                           Fault::packet_loss,
                           Detector::Scope::server,
                           {packet_loss_detail::sending.name, packet_loss_detail::losing.name}};

}  // namespace kparse::analysis::incidents
