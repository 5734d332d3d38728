// SPDX-License-Identifier: MIT
// A report as people and scripts read it. Each section is a file of its own, with its fields and its text.
//
// Unless it is made with --brief, the report verifies every CRC and reads every record. With --brief, it does not
// distinguish lost responses from those still in flight when the capture ends.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/common/blind_spot.h"
#include "analysis/common/describe.h"
#include "analysis/common/topic_clusters.h"
#include "analysis/render/page.h"
#include "analysis/report/headers/header_use.h"
#include "analysis/report/nodes.h"
#include "kparse/analysis/summary.h"
#include "model/network/addresses.h"

namespace kparse::analysis::report {

/// A header name over all topics, or in one.
struct NamedHeader {
  std::string_view name, kind, registered;
  bool draft = false;
  std::vector<std::string> topics;  ///< sorted, once each
  std::uint64_t count = 0, bytes = 0, nulls = 0, invalid = 0;
  std::uint64_t records = 0;  ///< that carry it, once or more
};
/// Over all topics, by name.
[[nodiscard]] std::vector<NamedHeader> named_headers(const Rows<HeaderRow>&, const TopicNames&,
                                                     const TopicClusters& = {});
/// Topic (as shown) to its headers, by name.
[[nodiscard]] std::map<std::string, std::vector<NamedHeader>> headers_by_topic(const Rows<HeaderRow>&,
                                                                               const TopicNames&,
                                                                               const TopicClusters& = {});

/// A row with its topic's name; rows that differ only in how the wire named the topic are one.
struct NamedError {
  TopicLabel topic;
  ErrorRow row;
};
/// Most frequent first, then by place.
[[nodiscard]] std::vector<NamedError> named_errors(const Rows<ErrorRow>&, const TopicNames&, const TopicClusters& = {});

/// An advertised broker and a server, together where one address stands for both.
struct NamedBroker {
  std::optional<std::int32_t> id;  ///< None if no response named it.
  std::string host;                ///< As advertised.
  std::int32_t port = -1;
  const ServerRow* server = nullptr;  ///< Null if nobody connected to the advertised address.
};
/// By id, then by address.
[[nodiscard]] std::vector<NamedBroker> named_brokers(const Rows<ServerRow>&, const Rows<EndpointRow>&);

/// The servers that got requests which only a KRaft controller serves.
[[nodiscard]] std::set<std::string, std::less<>> controllers_of(const Rows<ClientRow>&);
using model::is_loopback;

struct ConsumerRack {
  std::string_view client_id, host, rack;
};

/// A summary that has traffic, with topics by their names. The summary must outlive it.
struct Report {
  explicit Report(const Summary&, NodeClues = {});

  const Traffic& data;
  const RunStats& summary;
  const TopicNames& topic_names;
  TopicClusters clusters;
  std::vector<NamedTopic> topics;
  std::vector<NamedHeader> headers;
  std::map<std::string, std::vector<NamedHeader>> headers_by_topic;
  HeaderUse header_use;
  const HeaderCopies* copies = nullptr;  ///< Null if records were not compared.
  std::vector<NamedError> errors;
  std::vector<NamedBroker> brokers;
  Nodes nodes;
  std::vector<ConsumerRack> consumer_racks;
  bool redacted = false;               ///< `kparse extract` has replaced the content of some input.
  bool one_folder = false;             ///< All inputs are in the same folder.
  bool details = false;                ///< The summary was made with --details.
  const timeline::Timeline* timeline;  ///< Null if the summary has none.
  std::vector<TableLimit> full;        ///< The tables that left something out.
  std::size_t least_rows = 0;          ///< A table for people shows at least this many rows, if it has them.
  bool sparklines = true;
  /// What the start and the end of the capture have cut. Only the incident analysis can tell.
  struct Edges {
    std::uint64_t requests = 0, responses = 0;  ///< Their other half lies outside the capture.
    std::uint64_t truncated = 0;                ///< Messages in the middle of which it ends.
    std::set<std::string> unreached;            ///< The servers to which some data was never delivered.
  };
  std::optional<Edges> edges;

  [[nodiscard]] std::size_t rows_shown(std::size_t usual) const noexcept { return std::max(usual, least_rows); }
  /// False for the default text, which is meant to fit two screens.
  [[nodiscard]] bool shows_all() const noexcept { return least_rows > 0 || timeline == nullptr; }
  /// False if there is traffic between brokers, and it makes way for that of applications.
  [[nodiscard]] bool shows_brokers_traffic() const;
  /// Whether this is a broker's or a controller's own client id. False if the summary has no timeline.
  [[nodiscard]] bool is_internal(const ClientName&, const std::string& host) const;

  [[nodiscard]] TopicLabel label(const ClusterTopic& topic) const { return clusters.label_of(topic, topic_names); }
  /// The name of the capture that a stamp refers to.
  [[nodiscard]] std::string_view capture(const Stamp&) const;
};

/// For Report::full.
[[nodiscard]] std::vector<TableLimit> limits_reached(const Report&);
/// What TableLimit::limit counts.
[[nodiscard]] std::string_view unit_of(const TableLimit&) noexcept;
/// To stand after "Not seen:".
[[nodiscard]] std::string not_seen(const TableLimit&);

/// The members "inputs" to "clocks".
void describe(Fields&, const Report&);
/// What follows the inputs and what was not seen.
void compose_tables(Page&, const Report&);

void describe_inputs(Fields&, const Report&);
void describe_seen(Fields&, const Report&);
void describe_api(Fields&, const ApiRow&);
void describe_apis(Fields&, const Report&);
void describe_topics(Fields&, const Report&);
void describe_clients(Fields&, const Report&);
void describe_brokers(Fields&, const Report&);
void describe_nodes(Fields&, const Report&);
void describe_groups(Fields&, const Report&);
void describe_headers(Fields&, const Report&);
void describe_copies(Fields&, const Report&);
void describe_slowest(Fields&, const Report&);
void describe_errors(Fields&, const Report&);
void describe_tls(Fields&, const Report&);
void describe_schemas(Fields&, const Report&);
void describe_paths(Fields&, const Report&);
/// A list of client ids, each with its addresses.
void describe_hosts(Fields&, std::string_view name, const ClientSet&);

/// The files, their size and their time, with the marks of styled().
[[nodiscard]] std::string inputs_line(const Report&);
void text_totals(Page&, const Report&);
void text_seen(Page&, const Report&);
void text_apis(Page&, const Report&);
/// A note for the table of latencies by broker. It needs Report::timeline.
void text_queued_by_broker(Page&, const Report&);
void text_errors(Page&, const Report&);
void text_topics(Page&, const Report&);
void text_schemas(Page&, const Report&);
void text_headers(Page&, const Report&);
[[nodiscard]] bool copies_lose_headers(const Report&);
void text_copy_notes(Page&, const Report&);
void text_copies(Page&, const Report&);
void text_clients(Page&, const Report&);
void text_groups(Page&, const Report&);
void text_brokers(Page&, const Report&);
void text_tls(Page&, const Report&);
void text_slowest(Page&, const Report&);

}  // namespace kparse::analysis::report
