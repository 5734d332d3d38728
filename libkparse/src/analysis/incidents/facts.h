// SPDX-License-Identifier: MIT
// What a judge works with: the episodes of a whole summary, and the names of servers and topics.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "analysis/incidents/fault.h"
#include "analysis/incidents/log.h"
#include "analysis/report/report.h"
#include "kparse/analysis/summary.h"
#include "model/ports.h"
#include "render/sort_rows.h"

namespace kparse::analysis::incidents {

using report::is_loopback;

/// Durations are in seconds here, as floating point, so that no saved summary can make them overflow.
[[nodiscard]] constexpr double seconds(std::int64_t ns) noexcept { return static_cast<double>(ns) / 1e9; }

struct Period {
  std::int64_t from = 0, to = 0;  ///< Nanoseconds since 1970.

  [[nodiscard]] double length() const noexcept { return std::max(0.0, seconds(to - from)); }
  /// The seconds that both have in common.
  [[nodiscard]] double overlap(const Period& other) const noexcept {
    return Period{std::max(from, other.from), std::min(to, other.to)}.length();
  }
  [[nodiscard]] bool touches(const Period& other) const noexcept { return from <= other.to && other.from <= to; }
  [[nodiscard]] bool contains(std::int64_t time) const noexcept { return from <= time && time <= to; }
  [[nodiscard]] Period widened(std::int64_t before, std::int64_t after) const noexcept;
};

/// An episode with its subject.
struct Row : Episode {
  const Subject* subject = nullptr;

  [[nodiscard]] Period period() const noexcept { return {first.time_ns, last.time_ns}; }
};
using RowList = std::vector<const Row*>;

/// Periods that are asked about often. Each question takes logarithmic time.
class PeriodSet {
 public:
  explicit PeriodSet(std::vector<Period> periods);
  explicit PeriodSet(const RowList& rows);

  [[nodiscard]] bool any_touches(const Period& period) const { return reach(period.to) >= period.from; }
  [[nodiscard]] bool any_contains(const Period& period) const { return reach(period.from) >= period.to; }

 private:
  /// The latest end of those that have begun by this time.
  [[nodiscard]] std::int64_t reach(std::int64_t time_ns) const;

  std::vector<Period> periods_;  ///< By their start. Each has the latest end so far.
};

/// An incident before it is known whether another one explains it.
struct Candidate : Incident {
  std::set<std::string> servers = {};  ///< Those that it is about, or that the culprit was using.
  std::set<std::string> hosts = {};    ///< Of the clients that it is about.

  std::set<std::string> coordinators = {};  ///< Of a consumer.
  Fault fault = Fault::none;                ///< If the judge sets none, that of its Detector.
  std::set<std::int16_t> errors = {};       ///< The codes that it is about.
  std::set<std::string> topics = {};        ///< Likewise, by name or id.
  Faults absorbed = {};                     ///< Those of its symptoms.
  std::string detail = {};                  ///< A sentence for the summary of the incident that absorbs it.
  bool tolerable = false;                   ///< It is no more than a planned restart causes.
  bool waited = false;                      ///< Its own requests were late for much of the time.
  bool causes_others = true;                ///< False if it may be no broker, or no Kafka client.

  [[nodiscard]] Period period() const noexcept { return {start_ns, end_ns}; }
};

/// Something normal that happened to the cluster.
struct Operation {
  std::string_view kind;
  Stamp first;
  std::int64_t end_ns = 0;
  std::string summary;
  std::string group = {};  ///< An incident of this group at the same time shows that it was not normal.
};

/// How far a reader is behind at the end of the capture. Empty members are not known.
struct ReaderState {
  Culprit who;                                 ///< A group, a client or a follower.
  std::optional<std::int64_t> lag;             ///< In offsets.
  bool partial = true;                         ///< The lag may be that of only some partitions.
  std::uint64_t measured = 0, partitions = 0;  ///< Of a group: those with a known lag, and all with an offset.
  std::optional<std::int64_t> behind_ns;
  bool behind_at_least = false;  ///< Only the wait during the capture is known.
  std::string_view trend;        ///< "losing", "steady" or "gaining".
  std::uint64_t sent_again = 0;
};

/// A fault that returns sooner, while clients are still recovering from it, is one incident.
inline constexpr std::int64_t longest_respite = 15 * second;
/// A shorter capture, in seconds, has too few commits to show that a reader loses ground or has stopped.
inline constexpr double least_length_for_trends = 25;
/// From this share of lost bytes on, a missing response or request is more likely the capture's fault.
inline constexpr double least_telling_loss = 0.005;

/// Of the bytes of the Kafka connections, the shares that the capture dropped and that its snapshot length cut off.
struct Losses {
  double dropped = 0, cut = 0;
};
[[nodiscard]] Losses losses_of(const Summary& summary);

class Facts {
 public:
  /// A judge looks closely at no more than this many episodes, so that its time stays linear in their number.
  static constexpr std::size_t max_judged = 200;

  /// The summary must have observations, and outlive this object.
  explicit Facts(const Summary& summary);

  /// All episodes of a signal, by subject and then by time. None reaches into a gap between capture files.
  [[nodiscard]] const RowList& rows(const SignalType& type);
  template <class Predicate>
  [[nodiscard]] RowList rows(const SignalType& type, const Predicate& wanted) {
    RowList found = rows(type);
    std::erase_if(found, [&](const Row* row) { return !wanted(*row); });
    return found;
  }
  /// The episodes with this client id and host.
  [[nodiscard]] const RowList& rows_of_client(const SignalType& type, std::string_view client_id,
                                              std::string_view host);
  /// Whether one of that client's episodes touches `period`.
  [[nodiscard]] bool client_has(const SignalType& type, const Subject& client, const Period& period);
  /// Keeps the max_judged items with the largest `weight(item)`, and reports the others.
  template <class T, class Weight>
  void keep_largest(std::vector<T>& items, const Weight& weight) {
    if (items.size() <= max_judged) return;
    sort_rows(items, std::greater(), weight);
    not_judged_ += items.size() - max_judged;
    items.erase(items.begin() + max_judged, items.end());
  }
  /// The wanted episodes, but at most the max_judged longest.
  template <class Predicate>
  [[nodiscard]] RowList suspects(const SignalType& type, const Predicate& wanted) {
    RowList found = rows(type, wanted);
    keep_largest(found, [](const Row* row) { return row->period().length(); });
    return found;
  }
  /// Whether the signal has every subject that occurred.
  [[nodiscard]] bool complete(const SignalType& type) const;

  /// The stretch of capture without gaps that includes this time.
  [[nodiscard]] Period captured_around(std::int64_t time_ns) const;
  /// Whether the capture ends, or has a gap, within `slack_ns` after this time.
  [[nodiscard]] bool near_end(std::int64_t time_ns, std::int64_t slack_ns) const;

  /// The server with its broker id, if that is known.
  [[nodiscard]] Culprit server(const std::string& address) const;
  /// Likewise, for a subject that has Server::route() as its number.
  [[nodiscard]] Culprit server(const Subject& subject) const;
  /// Whether two listeners, or a listener and a host, belong to one process.
  [[nodiscard]] bool same_broker(const Culprit& a, const Culprit& b) const;
  /// False only if both addresses or hosts are known to be in different clusters.
  [[nodiscard]] bool same_cluster(const std::string& a, const std::string& b) const;
  /// A broker with its address for clients, or else with its host.
  [[nodiscard]] Culprit broker(std::int32_t id, const std::string& host) const;
  /// The only broker on this host, or else the host's first server. Empty if the host has none.
  [[nodiscard]] Culprit on_host(const std::string& host) const;
  /// Whether one of these hosts has a server. Loopback addresses do not count.
  [[nodiscard]] bool any_has_server(const std::set<std::string>& hosts) const;
  /// "Broker 2 (10.0.0.2:9092)", "Controller 100 (…)" or "The server at …". `capital` is for the start of a sentence.
  [[nodiscard]] std::string name_of(const Culprit& server, bool capital) const;
  /// Whether the address has spoken Kafka, or was advertised as a broker.
  [[nodiscard]] bool is_kafka(const std::string& address) const { return brokers_.contains(address); }
  /// Whether it is, or its port makes it a Kafka server.
  [[nodiscard]] bool counts_as_kafka(const std::string& address) const {
    return is_kafka(address) || ports_.has(address);
  }
  [[nodiscard]] TopicLabel topic(const Subject& subject) const;
  /// The highest of the wanted peaks of lag that were reached during `period`, or soon after it. Null if there is none.
  template <class Predicate>
  [[nodiscard]] const timeline::PartitionLag* worst_lag(const Period& period, const Predicate& wanted) const {
    const timeline::PartitionLag* worst = nullptr;
    if (!summary_.timeline) return worst;
    for (const timeline::PartitionLag& lag : summary_.timeline->lags) {
      if (lag.peak > (worst != nullptr ? worst->peak : 0) && period.widened(0, 10 * second).contains(lag.at.time_ns) &&
          wanted(lag))
        worst = &lag;
    }
    return worst;
  }
  /// "orders-3"
  [[nodiscard]] std::string partition_of(const timeline::PartitionLag& lag) const;

  /// The group that this client was seen in. Empty if there is none, or if there are several.
  [[nodiscard]] std::string group_of(const Subject& client);
  /// Whether the user has selected only some of the messages.
  [[nodiscard]] bool is_selection() const noexcept { return observations_.filtered && summary_.run.merged.parts == 0; }

  [[nodiscard]] std::int64_t end_ns() const noexcept { return observations_.last.time_ns; }
  /// By default a minute, which is longer than usual commit intervals and retry delays.
  [[nodiscard]] std::int64_t max_lag_ns() const noexcept {
    return observations_.max_lag_ns > 0 ? observations_.max_lag_ns : 60 * second;
  }
  [[nodiscard]] bool drops_packets() const { return losses_.dropped >= least_telling_loss; }
  [[nodiscard]] bool cuts_packets() const { return losses_.cut >= least_telling_loss; }
  [[nodiscard]] std::vector<TableLimit> limits() const;

  std::vector<Operation> operations;  ///< Judges add what they find to be normal.
  std::vector<ReaderState> readers;   ///< The furthest behind first.

 private:
  struct OfClient {
    RowList rows;
    std::optional<PeriodSet> periods;
  };
  struct Loaded {
    std::vector<Row> rows;
    RowList list;
    std::map<std::pair<std::string_view, std::string_view>, OfClient> by_client;  ///< Filled on first use.
  };

  /// Null if it has no episode.
  OfClient* of_client(const SignalType& type, std::string_view client_id, std::string_view host);
  void find_captured();
  void name_servers();
  void read_identities();
  [[nodiscard]] std::string_view cluster_of(std::string_view address) const;

  const Summary& summary_;
  const Observations& observations_;
  Losses losses_ = losses_of(summary_);
  std::vector<Period> captured_;
  std::map<std::string_view, Loaded> loaded_;
  std::map<std::string, std::optional<std::int32_t>> brokers_;      ///< By address.
  std::multimap<std::string, std::string, std::less<>> addresses_;  ///< Those of `brokers_`, by host.
  std::set<std::string, std::less<>> controllers_;
  std::map<std::string_view, std::string_view> clusters_;  ///< By address and by host. Empty if it has several.
  std::map<std::pair<std::string_view, std::string_view>, std::string_view> groups_;  ///< By client id and host.
  model::KafkaPorts ports_;
  std::uint64_t not_judged_ = 0;
};

/// Null if nothing of that type was observed.
[[nodiscard]] const Signal* signal_of(const Summary& summary, const SignalType& type);
/// A count of harm/coverage.cpp, or 0.
[[nodiscard]] std::uint64_t coverage_count(const Summary& summary, const std::string& name);

/// The ranges of ports that `--port` named.
[[nodiscard]] std::vector<std::pair<std::uint16_t, std::uint16_t>> given_ports(const Observations& observations);

/// Splits episodes into sets that are `related(a, b)` to the first of their set, and follow each other within `gap_ns`.
template <class Related>
[[nodiscard]] std::vector<RowList> bursts(const RowList& unsorted, std::int64_t gap_ns, const Related& related) {
  RowList rows = unsorted;
  sort_rows(rows, {}, [](const Row* row) { return row->first.time_ns; });
  std::vector<RowList> sets;
  std::vector<std::int64_t> ends;
  for (const Row* row : rows) {
    std::size_t n = 0;
    while (n < sets.size() && (row->first.time_ns - ends[n] > gap_ns || !related(*sets[n].front(), *row))) ++n;
    if (n == sets.size()) {
      sets.emplace_back();
      ends.push_back(row->last.time_ns);
    }
    sets[n].push_back(row);
    ends[n] = std::max(ends[n], row->last.time_ns);
  }
  return sets;
}

/// The same for episodes with an equal `key(row)`, however many there are.
template <class Key>
[[nodiscard]] std::vector<RowList> bursts_by(const RowList& unsorted, std::int64_t gap_ns, const Key& key) {
  RowList rows = unsorted;
  sort_rows(rows, {}, [](const Row* row) { return row->first.time_ns; });
  std::vector<RowList> sets;
  std::map<std::invoke_result_t<Key, const Row&>, std::pair<std::size_t, std::int64_t>> newest;
  for (const Row* row : rows) {
    const auto [entry, added] = newest.try_emplace(key(*row));
    auto& [index, end_ns] = entry->second;
    if (added || row->first.time_ns - end_ns > gap_ns) {
      entry->second = {sets.size(), row->last.time_ns};
      sets.emplace_back();
    }
    sets[index].push_back(row);
    end_ns = std::max(end_ns, row->last.time_ns);
  }
  return sets;
}
/// Splits episodes by time alone.
[[nodiscard]] std::vector<RowList> bursts(const RowList& rows, std::int64_t gap_ns);
/// The values of this member of the subjects, without the empty one.
[[nodiscard]] std::set<std::string> distinct(const RowList& rows, std::string Subject::*member);
/// Empty unless the set has exactly one value.
[[nodiscard]] std::string only(const std::set<std::string>& values);

/// All of them as one episode, with the subject of the first. `rows` must not be empty.
[[nodiscard]] Row joined(const RowList& rows);
/// The seconds of `period` that at least one of the episodes covers.
[[nodiscard]] double covered(const RowList& rows, const Period& period);
/// The part of `amount` that falls into `period`, if it is spread evenly over the episode.
[[nodiscard]] double part_in(const Row& row, double amount, const Period& period);

/// A candidate with the times of this episode.
[[nodiscard]] Candidate candidate(std::string_view cause, const Row& row);
/// A candidate about the clients in the subjects of these episodes. Its culprit is the host and the id that they share.
[[nodiscard]] Candidate about_clients(std::string_view cause, const RowList& rows);
/// For such a candidate: "checkout (10.0.0.7)", "checkout on 3 hosts" or "4 clients on 3 hosts".
[[nodiscard]] std::string clients_text(const Candidate& about);
/// The name of the only server, or "3 servers".
[[nodiscard]] std::string servers_text(const Facts& facts, const std::set<std::string>& servers);
/// All that add_note() gave these episodes.
[[nodiscard]] std::set<std::string> notes_of(const RowList& rows);
/// "a", "a and b" or "a and 2 other topics".
[[nodiscard]] std::string names_text(const std::set<std::string>& names, std::string_view noun);
/// The episodes in which this host responded, fetched as a follower or acknowledged data.
[[nodiscard]] RowList signs_of_life(Facts& facts, std::string_view host);
/// Whether nothing ever responded at this address, while the capture shows that its broker was running.
[[nodiscard]] bool is_wrong_address(Facts& facts, const std::string& address, const Period& period);
void add_affected(Candidate& to, const SmallSet<std::string>& clients);
/// Whether the capture may lack what this client sent and received during most of `period`.
[[nodiscard]] bool lacks_traffic(Facts& facts, const Subject& client, const Period& period);
/// True also if the episode has too many clients to tell.
[[nodiscard]] bool has_client(const Row& row, const std::string& name);
/// The seconds of `period` in which requests of this client were waiting for replication.
[[nodiscard]] double time_waiting(Facts& facts, const std::string& client, const Period& period);
/// Adds the clients whose requests to any server were late during the incident.
void add_waiting_clients(Facts& facts, Candidate& to);
/// "checkout (10.0.0.7)", or "the client at 10.0.0.7" without a client id.
[[nodiscard]] std::string client_name(const std::string& client_id, const std::string& host);
/// "6.1 s"
[[nodiscard]] std::string duration_text(double in_seconds);

}  // namespace kparse::analysis::incidents
