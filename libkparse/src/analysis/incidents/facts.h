// SPDX-License-Identifier: MIT
// What a judge works with: the episodes of a whole summary, and the names of servers and topics.
#pragma once

#include <any>

#include "analysis/common/blind_spot.h"
#include "analysis/common/concern.h"
#include "analysis/incidents/clusters.h"
#include "analysis/incidents/fault.h"
#include "analysis/incidents/log.h"
#include "analysis/incidents/waits.h"
#include "analysis/report/report.h"
#include "kparse/analysis/summary.h"
#include "model/network/ports.h"

namespace kparse::analysis::incidents {

using report::is_loopback;

/// Something normal that happened to the cluster.
struct Operation {
  std::string_view kind;
  Stamp first;
  std::int64_t end_ns = 0;
  std::string summary;
  std::string group = {};  ///< An incident of this group at the same time shows that it was not normal.
};

/// How far a reader is behind at the end of the capture. Empty members are not known.
/// A reader is a group of any protocol, a follower, or a consumer whose group the capture does not show. The lag of a
/// share group counts the offsets not yet delivered, and that of a reader without a group those not yet fetched. The
/// time behind is estimated from batch timestamps or from the rate of writes. The trend is "losing" or "gaining" if the
/// lag grows or shrinks steadily, and "steady" if that of every partition was measured for 25 s and changed little.
struct ReaderState {
  Culprit who;                                 ///< A group, a client or a follower.
  std::optional<std::int64_t> lag;             ///< In offsets.
  bool partial = true;                         ///< The lag may be that of only some partitions.
  std::uint64_t measured = 0, partitions = 0;  ///< Of a group: those with a known lag, and all with an offset.
  std::optional<std::int64_t> behind_ns;
  bool behind_at_least = false;  ///< Only the wait during the capture is known.
  bool lag_uncertain = false;    ///< The capture may lack commits, so the lag may be too high.
  bool has_backlog = false;      ///< Records wait or are old, whether or not it is known for how long.
  bool reaches_end = false;      ///< It keeps up with the partitions that were measured, which may not be all.
  std::string_view trend;        ///< "losing", "steady" or "gaining".
  std::uint64_t sent_again = 0;
  std::string cluster_id;
};

/// The lost bytes that their receiver did not get either.
[[nodiscard]] std::uint64_t undelivered_bytes(const Summary& summary);
[[nodiscard]] Losses losses_of(const Summary& summary);

class Facts {
 public:
  /// A judge looks closely at no more than this many episodes, so that its time stays linear in their number.
  static constexpr std::size_t max_judged = 200;

  /// The summary must have observations, and outlive this object. `max_lag_ns` replaces theirs, unless it is 0.
  explicit Facts(const Summary& summary, std::int64_t max_lag_ns = 0);
  [[nodiscard]] const Summary& summary() const noexcept { return summary_; }
  Facts(const Facts&) = delete;

  [[nodiscard]] const std::vector<std::string_view>& clusters() const noexcept { return clusters_.views(); }
  /// From now on, there are only the episodes of this one of clusters(). Earlier rows become invalid.
  void select(std::string_view cluster);
  [[nodiscard]] bool in_cluster(const Subject& subject) const { return clusters_.is_in(selected_, subject); }
  /// The report's label for a group of the selected cluster, such as "billing (cluster 2)". Its rows have the name.
  [[nodiscard]] std::string label_of_group(const std::string& name) const;

  /// All episodes of a signal, by subject and then by time. None reaches into a gap between capture files.
  template <class T>
  [[nodiscard]] const RowList<T>& rows(const SignalType<T>& type) {
    using Typed = std::pair<std::vector<Row<T>>, RowList<T>>;
    std::any& cached = loaded_[type.name].typed;
    if (cached.has_value()) return std::any_cast<Typed&>(cached).second;
    auto& [all, list] = cached.emplace<Typed>();
    for (AnyRow& row : episodes(type.name)) {
      row.names_group = requires { T::named_by_group; };
      row.lists_clients = requires { &T::clients; };
      all.push_back({row, load<T>(*row.saved)});
    }
    for (const Row<T>& row : all) list.push_back(&row);
    return list;
  }
  template <class T>
  [[nodiscard]] RowList<T> rows(const SignalType<T>& type, const auto& wanted) {
    RowList<T> found = rows(type);
    std::erase_if(found, [&](const Row<T>* row) { return !wanted(*row); });
    return found;
  }
  /// The episodes of the named signal with this client id and host.
  [[nodiscard]] const AnyRows& rows_of_client(std::string_view signal, std::string_view client_id,
                                              std::string_view host);
  /// Whether one of that client's episodes touches `period`.
  [[nodiscard]] bool client_has(std::string_view signal, const Subject& client, const Period& period);
  /// Keeps the max_judged items with the largest `weight(item)`, and reports the others.
  template <class T, class Weight>
  void keep_largest(std::vector<T>& items, const Weight& weight) {
    if (items.size() <= max_judged) return;
    sort_rows(items, std::greater(), weight);
    not_judged_ += items.size() - max_judged;
    items.erase(items.begin() + max_judged, items.end());
  }
  /// The same as rows(), but at most the max_judged longest episodes.
  template <class T>
  [[nodiscard]] RowList<T> suspects(const SignalType<T>& type, const auto&... wanted) {
    RowList<T> found = rows(type, wanted...);
    keep_largest(found, &AnyRow::length);
    return found;
  }
  /// Whether the signal has every subject that occurred.
  [[nodiscard]] bool complete(std::string_view signal) const;

  /// The stretch of capture without gaps that includes this time.
  [[nodiscard]] Period captured_around(std::int64_t time_ns) const;
  /// The seconds of all such stretches.
  [[nodiscard]] double captured_length() const;
  /// Whether the capture ends, or has a gap, within `slack_ns` after this time.
  [[nodiscard]] bool near_end(std::int64_t time_ns, std::int64_t slack_ns) const;

  [[nodiscard]] const report::Nodes& nodes() const noexcept { return nodes_; }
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
    constexpr std::int64_t two_commits = 10 * second;  // A lag shows only at a later commit.
    const timeline::PartitionLag* worst = nullptr;
    if (!summary_.timeline) return worst;
    for (const timeline::PartitionLag& lag : summary_.timeline->lags) {
      if (lag.peak > (worst != nullptr ? worst->peak : 0) && period.widened(0, two_commits).contains(lag.at.time_ns) &&
          wanted(lag) && is_selected(lag))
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
  [[nodiscard]] std::int64_t max_lag_ns() const noexcept { return max_lag_ns_ > 0 ? max_lag_ns_ : 60 * second; }
  [[nodiscard]] bool drops_packets() const { return losses_.dropped >= least_telling_loss; }
  [[nodiscard]] bool cuts_packets() const { return losses_.cut >= least_telling_loss; }
  /// Whether some responses were lost or lack their request, so that counts of errors are lower bounds.
  [[nodiscard]] bool lacks_responses() const;
  [[nodiscard]] std::vector<TableLimit> limits() const;

  std::vector<Operation> operations;  ///< Judges add what they find to be normal.
  std::vector<ReaderState> readers;
  std::vector<KnownWait> waits;

 private:
  struct OfClient {
    AnyRows rows;
    std::optional<PeriodSet> periods;
  };
  struct Loaded {
    std::any typed;                                                               ///< What rows() returns.
    std::optional<std::vector<AnyRow>> untyped;                                   ///< What `by_client` points to.
    std::map<std::pair<std::string_view, std::string_view>, OfClient> by_client;  ///< Filled on first use.
  };

  [[nodiscard]] std::vector<AnyRow> episodes(std::string_view signal);
  [[nodiscard]] const Subject& without_label(const Subject& subject);
  [[nodiscard]] bool is_selected(const timeline::PartitionLag& lag) const;
  /// Null if the client has no episode.
  OfClient* of_client(std::string_view signal, std::string_view client_id, std::string_view host);
  void find_captured();
  void name_servers();

  const Summary& summary_;
  const Observations& observations_;
  std::int64_t max_lag_ns_;
  Losses losses_ = losses_of(summary_);
  report::Nodes nodes_;
  Clusters clusters_{summary_, nodes_};
  std::string_view selected_;
  std::set<Subject> unlabelled_;
  std::map<std::string, std::string> labels_;  ///< By the name of the group.

  std::vector<Period> captured_;
  std::map<std::string_view, Loaded> loaded_;
  std::map<std::string, std::optional<std::int32_t>> brokers_;                        ///< By address.
  std::multimap<std::string, std::string, std::less<>> addresses_;                    ///< Those of `brokers_`, by host.
  std::map<std::pair<std::string_view, std::string_view>, std::string_view> groups_;  ///< By client id and host.
  model::KafkaPorts ports_;
  std::uint64_t not_judged_ = 0;
};

/// Null if that signal was not observed.
[[nodiscard]] const Signal* signal_of(const Summary& summary, std::string_view name);
/// A count of context/coverage.cpp, or 0.
[[nodiscard]] std::uint64_t coverage_count(const Summary& summary, const std::string& name);

/// The ranges of ports that `--port` named.
[[nodiscard]] std::vector<std::pair<std::uint16_t, std::uint16_t>> given_ports(const Observations& observations);

/// The name of the only server, "brokers 1 and 3" or "3 servers".
[[nodiscard]] std::string servers_text(const Facts& facts, const std::set<std::string>& servers);
/// "a", "a and b" or "a and 2 other topics".
[[nodiscard]] std::string names_text(const std::set<std::string>& names, std::string_view noun);
/// The episodes in which this host responded, fetched as a follower or acknowledged data.
[[nodiscard]] AnyRows signs_of_life(Facts& facts, std::string_view host);
/// Whether the capture may lack what this client sent and received during most of `period`.
[[nodiscard]] bool lacks_traffic(Facts& facts, const Subject& client, const Period& period);
/// The name by which a client is listed as affected. See model::client_label().
[[nodiscard]] std::string id_or_host(const Subject& client);
/// Whether such a name is a host.
[[nodiscard]] bool is_host(const std::string& name);
/// "checkout (10.0.0.7)", or "the client at 10.0.0.7" without a client id.
[[nodiscard]] std::string client_name(const std::string& client_id, const std::string& host);
/// "6.1 s"
[[nodiscard]] std::string duration_text(double in_seconds);
/// "at least 6.0 s", which is rounded down.
[[nodiscard]] std::string least_duration_text(double in_seconds);

}  // namespace kparse::analysis::incidents
