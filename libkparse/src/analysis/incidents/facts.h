// SPDX-License-Identifier: MIT
// What the kinds work with: the episodes of a whole summary, and the names of servers and topics.
#pragma once

#include <memory>

#include "analysis/common/blind_spot.h"
#include "analysis/incidents/clusters.h"
#include "analysis/incidents/log.h"
#include "analysis/report/report.h"
#include "kparse/analysis/summary.h"
#include "model/network/ports.h"

namespace kparse::analysis::incidents {

using report::is_loopback;

/// How far a reader is behind at the end of the capture. Empty members are not known.
/// A reader is a group of any protocol, a follower, or a consumer whose group the capture does not show. The lag of a
/// share group counts the offsets not yet delivered, and that of a reader without a group those not yet fetched. The
/// time behind is estimated from batch timestamps or from the rate of writes. The trend is "losing" or "gaining" if the
/// lag grows or shrinks steadily, and "steady" if that of every partition was measured for 25 s and changed little.
struct ReaderState {
  EventSubject who;                            ///< A group, a client or a follower.
  std::optional<std::int64_t> lag;             ///< In offsets.
  bool partial = true;                         ///< The lag may be that of only some partitions.
  std::uint64_t measured = 0, partitions = 0;  ///< Of a group: those with a known lag, and all with an offset.
  std::optional<std::int64_t> behind_ns;
  bool behind_at_least = false;  ///< Only the wait during the capture is known.
  bool lag_by_fetches = false;   ///< `measured` and `partitions` are then those of the commits, which show less.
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
  /// A kind lists no more than this many lines.
  static constexpr std::size_t max_judged = 200;

  /// The summary must have observations, and outlive this object. `max_lag_ns` replaces theirs, unless it is 0.
  explicit Facts(const Summary& summary, std::int64_t max_lag_ns = 0);
  [[nodiscard]] const Summary& summary() const noexcept { return summary_; }
  Facts(const Facts&) = delete;
  ~Facts();

  [[nodiscard]] const std::vector<std::string_view>& clusters() const noexcept { return clusters_.views(); }
  /// From now on, there are only the episodes of this one of clusters(). Earlier rows become invalid.
  void select(std::string_view cluster);
  [[nodiscard]] bool in_cluster(const Subject& subject) const { return clusters_.is_in(selected_, subject); }
  /// The report's label for a group of the selected cluster, such as "billing (cluster 2)". Its rows have the name.
  [[nodiscard]] std::string label_of_group(const std::string& name) const;

  /// All episodes of a signal, by subject and then by time. None reaches into a gap between capture files.
  template <class T>
  [[nodiscard]] const RowList<T>& rows(const SignalType<T>& type) {
    static const RowList<T> none;
    if (!observations_.signals.contains(type.name)) return none;
    std::unique_ptr<AnyTyped>& cached = loaded_[type.name].typed;
    if (cached) return static_cast<Typed<T>&>(*cached).list;
    auto* const typed = new Typed<T>;
    cached.reset(typed);
    auto& [all, list] = *typed;
    std::vector<AnyRow> untyped = episodes(type.name);
    all.reserve(untyped.size());
    for (AnyRow& row : untyped) {
      row.names_group = requires { T::named_by_group; };
      row.numbers_partition = requires { T::numbered_by_partition; };
      row.numbers_route = requires { T::numbered_by_route; };
      row.lists_clients = requires { &T::clients; };
      all.push_back({row, load<T>(*row.saved)});
    }
    list.reserve(all.size());
    for (const Row<T>& row : all) list.push_back(&row);
    return list;
  }
  template <class T>
  [[nodiscard]] RowList<T> rows(const SignalType<T>& type, const auto& wanted) {
    RowList<T> found = rows(type);
    std::erase_if(found, [&](const Row<T>* row) { return !wanted(*row); });
    return found;
  }
  /// Whether an episode of the named signal, with this client id and host, touches `period`.
  [[nodiscard]] bool client_has(std::string_view signal, const Subject& client, const Period& period);
  /// Keeps the max_judged items with the largest `weight(item)`, and reports the others.
  template <class T, class Weight>
  void keep_largest(std::vector<T>& items, const Weight& weight) {
    if (items.size() <= max_judged) return;
    sort_rows(items, std::greater(), weight);
    not_judged_ += items.size() - max_judged;
    items.erase(items.begin() + max_judged, items.end());
  }
  /// The stretch of capture without gaps that includes this time.
  [[nodiscard]] Period captured_around(std::int64_t time_ns) const;
  /// Whether the capture ends, or has a gap, within `slack_ns` after this time.
  [[nodiscard]] bool near_end(std::int64_t time_ns, std::int64_t slack_ns) const;

  [[nodiscard]] const report::Nodes& nodes() const noexcept { return nodes_; }
  /// The server with its broker id, if that is known.
  [[nodiscard]] EventSubject server(const std::string& address) const;
  /// Likewise, for a subject that has Server::route() as its number.
  [[nodiscard]] EventSubject server(const Subject& subject) const;
  /// A broker with its address for clients, or else with its host.
  [[nodiscard]] EventSubject broker(std::int32_t id, const std::string& host) const;
  /// "broker 2 (10.0.0.2:9092)", "controller 100 (…)", or only the address.
  [[nodiscard]] std::string name_of(const EventSubject& server) const;
  /// Whether the address has spoken Kafka, or was advertised as a broker.
  [[nodiscard]] bool is_kafka(const std::string& address) const { return brokers_.contains(address); }
  /// Whether it is, or its port makes it a Kafka server.
  [[nodiscard]] bool counts_as_kafka(const std::string& address) const {
    return is_kafka(address) || ports_.has(address);
  }
  [[nodiscard]] TopicLabel topic(const Subject& subject) const;
  /// The findings of this lint rule that have the severity error, in the selected cluster.
  [[nodiscard]] std::vector<const Finding*> errors_of(std::string_view rule);
  /// The group that this client was seen in. Empty if there is none, or if there are several.
  [[nodiscard]] std::string group_of(const Subject& client);
  [[nodiscard]] std::int64_t end_ns() const noexcept { return observations_.last.time_ns; }
  /// By default a minute, which is longer than usual commit intervals and retry delays.
  [[nodiscard]] std::int64_t max_lag_ns() const noexcept { return max_lag_ns_ > 0 ? max_lag_ns_ : 60 * second; }
  [[nodiscard]] bool drops_packets() const { return losses_.dropped >= least_telling_loss; }
  [[nodiscard]] bool cuts_packets() const { return losses_.cut >= least_telling_loss; }
  [[nodiscard]] std::vector<TableLimit> limits() const;

 private:
  struct OfClient {
    AnyRows rows;
    std::optional<PeriodSet> periods;
  };
  struct AnyTyped {
    virtual ~AnyTyped() = default;
  };
  template <class T>
  struct Typed final : AnyTyped {
    std::vector<Row<T>> all;
    RowList<T> list;
  };
  struct Loaded {
    std::unique_ptr<AnyTyped> typed;                                              ///< What rows() returns.
    std::optional<std::vector<AnyRow>> untyped;                                   ///< What `by_client` points to.
    std::map<std::pair<std::string_view, std::string_view>, OfClient> by_client;  ///< Filled on first use.
  };

  [[nodiscard]] std::vector<AnyRow> episodes(std::string_view signal);
  [[nodiscard]] const Subject& without_label(const Subject& subject);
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

/// "a", "a and b" or "a and 2 other topics".
[[nodiscard]] std::string names_text(const std::set<std::string>& names, std::string_view noun);
/// The name by which a client is listed as affected. See model::client_label().
[[nodiscard]] std::string id_or_host(const Subject& client);
/// Whether such a name is a host.
[[nodiscard]] bool is_host(const std::string& name);
/// "checkout (10.0.0.7)", or "the client at 10.0.0.7" without a client id.
[[nodiscard]] std::string client_name(const std::string& client_id, const std::string& host);
/// "6.1 s"
[[nodiscard]] std::string duration_text(double in_seconds);
}  // namespace kparse::analysis::incidents
