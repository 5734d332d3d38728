// SPDX-License-Identifier: MIT
// The counts of `kparse report`, as plain data. Times are in nanoseconds unless a member says otherwise.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kparse/analysis/bounded.h"
#include "kparse/analysis/carrier_tally.h"
#include "kparse/analysis/client.h"
#include "kparse/analysis/histogram.h"
#include "kparse/analysis/table_limit.h"
#include "kparse/analysis/topics.h"
#include "kparse/analysis/totals.h"
#include "kparse/fetch_session.h"
#include "kparse/framing.h"
#include "kparse/stamp.h"
#include "kparse/tls_info.h"

namespace kparse::analysis::report {

// Each row has merge(), which adds another row with the same key, and weight(), the number of events that it counts.

struct ApiRow {
  std::int16_t key = -1;
  std::uint64_t requests = 0, responses = 0;
  std::uint64_t no_answer_due = 0;                      ///< Requests with acks=0.
  std::uint64_t failed = 0;                             ///< Responses with at least one error code.
  std::uint64_t request_bytes = 0, response_bytes = 0;  ///< With their size fields.
  std::map<std::int16_t, std::uint64_t> versions;       ///< Requests by version.
  std::map<std::int16_t, std::uint64_t> errors;         ///< Occurrences by error code.
  Histogram own_latency;                                ///< Without empty long polls.
  Histogram first_byte;                                 ///< Of the same responses.
  Histogram other_latency;                              ///< Of the empty long polls.
  std::uint64_t long_polls = 0;                         ///< Empty ones: see is_empty_long_poll().
  /// The sum of Response::queued_ns in `own_latency`, by Response::queued_behind where that is known.
  std::map<std::int16_t, std::int64_t> queued_behind = {};
  /// The responses that `queued_behind` covers. Summaries of release 0.6.0 or an earlier one add none.
  std::uint64_t queue_measured = 0;

  /// Of all responses that are Response::timed().
  [[nodiscard]] Histogram latency() const;
  [[nodiscard]] std::uint64_t unanswered() const noexcept {
    return requests > responses + no_answer_due ? requests - responses - no_answer_due : 0;
  }
  void merge(ApiRow&& other);
};

/// Client ids, each with a host that it was seen at.
using ClientSet = SmallSet<std::pair<ClientName, std::string>>;

/// Partition numbers. Those from limit() on count as one.
class PartitionSet {
 public:
  static constexpr std::size_t limit() noexcept { return 1 << 15; }
  void add(std::int32_t partition) {
    const auto n = static_cast<std::uint32_t>(partition);
    if (n / 64 >= bits_.size() || (bits_[n / 64] >> n % 64 & 1) == 0) [[unlikely]]
      add_new(partition);
  }
  void merge(const PartitionSet& other);
  [[nodiscard]] std::uint64_t count() const noexcept;
  [[nodiscard]] bool cut() const noexcept { return beyond_; }

 private:
  friend struct Stored<PartitionSet>;
  [[gnu::noinline]] void add_new(std::int32_t partition);

  std::vector<std::uint64_t> bits_;
  bool beyond_ = false;
};

/// What was produced to a topic, or fetched from it.
struct TopicFlow {
  std::uint64_t records = 0;  ///< Without control records.
  std::uint64_t control_records = 0;
  std::uint64_t batches = 0;
  std::uint64_t bytes = 0;  ///< Of the batches, as on the wire.
  ClientSet clients;

  void merge(const TopicFlow& other);
};

struct TopicRow {
  static constexpr std::size_t max_rows = 15'000;
  ClusterTopic topic;  ///< By name or by id. Summary::topic_names has the names of ids.
  std::uint64_t mentions = 0;
  TopicFlow produced, fetched;
  std::array<std::uint64_t, 6>
      codecs{};            ///< Batches by Codec. The last entry counts codecs that Kafka does not define.
  Histogram record_bytes;  ///< Key, value and headers, uncompressed.
  Histogram records_per_batch;
  PartitionSet partitions;
  std::uint64_t null_keys = 0, null_values = 0, with_headers = 0;  ///< Records.
  std::int64_t first_timestamp = 0, last_timestamp = -1;           ///< Of records, in ms. None if last < first.
  CarrierTally carriers;
  std::array<std::uint64_t, framing_count> framings{};  ///< Compressed batches by Framing.

  [[nodiscard]] std::uint64_t records() const noexcept { return produced.records + fetched.records; }
  [[nodiscard]] std::uint64_t weight() const noexcept { return mentions; }
  void merge(TopicRow&& other);
};

/// One header name in one topic.
struct HeaderRow {
  static constexpr std::size_t max_rows = 30'000;
  std::uint64_t count = 0;    ///< Occurrences.
  std::uint64_t repeats = 0;  ///< Occurrences that were not the first in their record.
  std::uint64_t bytes = 0;    ///< Of names and values.
  std::uint64_t nulls = 0;
  std::uint64_t invalid = 0;  ///< Values of `traceparent` that break the W3C format.
  bool draft = false;         ///< The name is the integer key of a KIP-82 draft, in digits.
  std::string name;
  std::string kind;        ///< The convention that the name belongs to, by the HeaderRegister.
  std::string registered;  ///< The name that the register gives to a draft's key.
  ClusterTopic topic;      ///< By name or by id. Summary::topic_names has the names of ids.

  [[nodiscard]] std::uint64_t weight() const noexcept { return count; }
  void merge(HeaderRow&& other);
};

/// How records were seen. One record may be seen in all three ways.
enum class Copy : std::uint8_t { produced, fetched, replicated };

/// The records that one client on one host produced to one topic, or fetched from it. No count has control records.
struct TopicClientRow {
  static constexpr std::size_t max_rows = 30'000;
  ClusterTopic topic;  ///< By name or by id. Summary::topic_names has the names of ids.
  Copy copy = Copy::produced;
  ClientName client;
  std::string host;               ///< Without a port.
  std::uint64_t record_sets = 0;  ///< Partitions with batches, counted for each message.
  std::uint64_t records = 0, with_headers = 0;
  std::uint64_t bytes = 0;                ///< Of the batches, as on the wire.
  std::uint64_t record_bytes = 0;         ///< Of keys, values and headers, uncompressed.
  std::uint64_t header_bytes = 0;         ///< Of header names and values, uncompressed.
  std::array<std::uint64_t, 5> codecs{};  ///< Batches by Codec.
  std::array<std::uint64_t, 3> acks{};    ///< Produced batches with acks 0, 1 and all.
  std::uint64_t old_format = 0;           ///< Records in message format 0 or 1, which has no headers.
  std::uint64_t old_version_records = 0;  ///< Records in a Produce or Fetch version that cannot carry headers.
  std::int16_t old_version = -1;          ///< The highest such version, or -1.
  Stamp first;                            ///< The packet in which the first message with batches begins.
  /// By entry of AnalyzerOptions::required_headers that has a wildcard or a value: the records with headers that do
  /// not match it, and those that do.
  std::map<std::string, std::array<std::uint64_t, 2>> header_matches = {};

  [[nodiscard]] std::uint64_t weight() const noexcept { return record_sets; }
  void merge(TopicClientRow&& other);
};

/// One header name in the records of one TopicClientRow. It holds no header values.
/// A value is malformed if it is a trace or schema header in the wrong format, or an empty required CloudEvents
/// attribute.
struct ClientHeaderRow {
  static constexpr std::size_t max_rows = 50'000;
  std::string owner;  ///< The key of its row in Traffic::topic_clients, which a full table may have left out.
  std::string name;
  std::string kind;           ///< As in HeaderRow.
  std::string type;           ///< Of the first value that is not null: text, binary, integer or amqp.
  std::uint64_t count = 0;    ///< Occurrences.
  std::uint64_t repeats = 0;  ///< Occurrences that were not the first in their record.
  std::uint64_t nulls = 0;
  std::uint64_t malformed = 0;  ///< Values that break the format of their convention.
  std::uint64_t value_bytes = 0;
  std::uint32_t min_size = UINT32_MAX, max_size = 0;  ///< Of values that are not null, in bytes, if there are any.
  Stamp first;      ///< The first message with a value that is not null. Its packet is 0 if there is none.
  Stamp first_odd;  ///< The same for a null, repeated or malformed value.

  [[nodiscard]] std::uint64_t records() const noexcept { return count - repeats; }
  [[nodiscard]] std::uint64_t weight() const noexcept { return count; }
  void merge(ClientHeaderRow&& other);
};

/// An API key and a version in one number.
[[nodiscard]] constexpr std::uint32_t api_version(std::int16_t key, std::int16_t version) noexcept {
  return static_cast<std::uint32_t>(static_cast<std::uint16_t>(key)) << 16 | static_cast<std::uint16_t>(version);
}
[[nodiscard]] constexpr std::int16_t key_of(std::uint32_t api) noexcept { return static_cast<std::int16_t>(api >> 16); }
[[nodiscard]] constexpr std::int16_t version_of(std::uint32_t api) noexcept {
  return static_cast<std::int16_t>(api & 0xffff);
}

/// Requests by api_version(), for at most limit() different ones.
class Calls {
 public:
  using Counts = std::map<std::uint32_t, std::uint64_t>;
  static constexpr std::size_t limit() noexcept { return 4096; }
  void add(std::uint32_t api, std::uint64_t times = 1);
  void merge(const Calls& other);
  [[nodiscard]] const Counts& counts() const noexcept { return counts_; }
  /// By API key, then by version.
  [[nodiscard]] std::map<std::int16_t, std::map<std::int16_t, std::uint64_t>> by_api() const;
  /// Includes the requests that counts() leaves out.
  [[nodiscard]] std::uint64_t total() const noexcept { return total_; }
  [[nodiscard]] bool cut() const noexcept;

 private:
  friend struct Stored<Calls>;
  Counts counts_;
  std::uint64_t total_ = 0;
};

struct ClientIdentity {
  ClientName name;
  std::string software, software_version;  ///< From ApiVersions. Empty if not sent.
  bool authenticated = false;              ///< A SASL exchange was seen.
  bool refused = false;                    ///< The broker rejected it.
  std::string mechanism;                   ///< Empty if the handshake was not seen.
  std::string principal;                   ///< The SASL user. Empty if the mechanism hides it.
};

struct ClientRow {
  static constexpr std::size_t max_rows = 50'000;
  ClientIdentity identity;
  std::uint64_t connections = 0;
  Calls calls;
  SmallSet<std::string> hosts{1024};
  SmallSet<std::string> proxied{256};  ///< The hosts in PROXY headers.
  SmallSet<std::string> servers{256};

  [[nodiscard]] std::uint64_t weight() const noexcept { return calls.total(); }
  void merge(ClientRow&& other);
};

struct GroupRow {
  static constexpr std::size_t max_rows = 10'000;
  std::string group;
  std::uint64_t mentions = 0;
  Calls calls;               ///< Requests that name the group.
  std::uint64_t errors = 0;  ///< Error codes in responses about it.
  SmallSet<std::string> members{256};
  ClientSet clients;
  SmallSet<std::string> coordinators{64};  ///< The servers of its requests, except FindCoordinator.

  [[nodiscard]] std::uint64_t weight() const noexcept { return mentions; }
  void merge(GroupRow&& other);
};

/// An address that Kafka connections lead to.
struct ServerRow {
  static constexpr std::size_t max_rows = 1'000;
  std::string address;  ///< "ip:port"
  std::uint64_t connections = 0, requests = 0, responses = 0;
  std::uint64_t request_bytes = 0, response_bytes = 0;
  /// By the key of a known API: the lowest and the highest version that its ApiVersions responses advertised. Empty if
  /// none was captured.
  std::map<std::int16_t, std::pair<std::int16_t, std::int16_t>> versions = {};
  bool versions_changed = false;  ///< The responses differed, and `versions` covers all of them.

  [[nodiscard]] std::uint64_t weight() const noexcept { return connections; }
  void merge(ServerRow&& other);
};

/// A broker as responses advertise it.
struct EndpointRow {
  static constexpr std::size_t max_rows = 1'000;
  std::int32_t id = -1;
  std::string host;
  std::int32_t port = -1;
  std::uint64_t mentions = 0;

  [[nodiscard]] std::uint64_t weight() const noexcept { return mentions; }
  void merge(EndpointRow&& other);
};

/// One error code of one API, for one partition or group.
struct ErrorRow {
  static constexpr std::size_t max_rows = 10'000;
  std::int16_t api_key = -1;
  std::int16_t code = 0;
  ClusterTopic topic;  ///< Empty if the error has no topic.
  std::int32_t partition = -1;
  std::string group;
  std::uint64_t count = 0;
  Stamp first;  ///< The packet in which the first such response begins.
  ClientName first_client;
  SmallSet<ClientName> clients{64};

  [[nodiscard]] std::uint64_t weight() const noexcept { return count; }
  void merge(ErrorRow&& other);
};

/// The TLS connections to one server that negotiated the same parameters.
struct TlsRow {
  static constexpr std::size_t max_rows = 1'000;
  std::string server;  ///< "ip:port"
  std::uint16_t version = 0, suite = 0;
  std::string sni, alpn;
  std::uint64_t conversations = 0, opened = 0, resumed = 0;  ///< Connections. Opened means decrypted.
  std::map<TlsSealed, std::uint64_t> sealed;                 ///< Connections that stayed encrypted, by reason.
  std::uint64_t opened_bytes = 0, sealed_bytes = 0;
  std::uint64_t failed_records = 0, found_again = 0, early_data = 0, key_updates = 0;  ///< Sums of TlsInfo::Flow.
  std::map<std::string, std::uint64_t> alerts;  ///< Fatal ones, such as "bad_certificate from the server".
  SmallSet<std::string> fingerprints{32};       ///< JA3
  SmallSet<std::string> certificates{32}, client_certificates{32};  ///< Names.

  [[nodiscard]] std::uint64_t weight() const noexcept { return conversations; }
  void merge(TlsRow&& other);
  /// Counts one connection.
  void add(const TlsInfo& tls);
};

/// The keys or values of one schema that one producer wrote to one topic, or that were fetched from it.
struct SchemaRow {
  static constexpr std::size_t max_rows = 50'000;
  ClusterTopic topic;
  bool produced = false;  ///< Otherwise fetched, by any client.
  ClientName client;      ///< Of the producer.
  std::string host;       ///< Of the producer, without a port.
  bool of_key = false;
  std::int64_t id = -1;    ///< -1 if the schema has a GUID, or was chosen for the topic.
  std::string guid;        ///< May be empty.
  std::string type, name;  ///< As in DecodedValue.
  std::uint64_t records = 0;
  std::uint64_t undecoded = 0;  ///< Of these records.

  [[nodiscard]] std::uint64_t weight() const noexcept { return records; }
  void merge(SchemaRow&& other) noexcept {
    records += other.records;
    undecoded += other.undecoded;
  }
};

struct SlowExchange {
  std::int16_t api_key = -1;
  std::int16_t version = -1;
  std::int64_t latency_ns = 0;
  std::int64_t first_byte_ns = 0;
  Stamp request, request_last, response, last;  ///< The first and last packets of both messages.
  std::uint64_t conversation = 0;
  std::int32_t max_wait_ms = -1;  ///< How long the broker may wait for data. -1 for APIs that do not wait.
  ClientName client;
  std::string server = {};  ///< "ip:port"
};

struct Traffic {
  Seen seen;
  std::map<std::int16_t, ApiRow> apis;  ///< By API key.
  Rows<TopicRow> topics;                ///< As messages name them. named_topics() has one row for each name.
  Rows<HeaderRow> headers;
  Rows<ClientRow> clients;
  Rows<GroupRow> groups;
  Rows<ServerRow> servers;
  Rows<EndpointRow> endpoints;
  Rows<ErrorRow> errors;
  std::vector<SlowExchange> slowest;  ///< At most 20, the slowest first.
  Rows<TlsRow> tls;
  std::map<std::string, TableLimit, std::less<>> event_limits;  ///< Limits that kept events from being emitted.
  Rows<SchemaRow> schemas;                                      ///< Empty without RecordOptions::values.
  /// Both are empty in summaries that release 0.3.0 or an earlier one has stored.
  Rows<TopicClientRow> topic_clients;
  Rows<ClientHeaderRow> client_headers;

  Traffic();
  Traffic(const Traffic& other);
  Traffic(Traffic&& other) noexcept;
  Traffic& operator=(const Traffic& other);
  Traffic& operator=(Traffic&& other) noexcept;
  ~Traffic();

  /// Adds the traffic of other connections, whose clusters must have the same numbers. Throws std::bad_alloc.
  void merge(Traffic&& other, std::uint64_t memory_budget = default_memory_budget);
};

struct NamedTopic {
  TopicLabel label;
  std::vector<std::string> ids;  ///< More than one if the topic was recreated.
  TopicRow row;
};

/// One row for each topic of each cluster, sorted by name, with the ids that have no name last. Throws std::bad_alloc.
[[nodiscard]] std::vector<NamedTopic> named_topics(const Rows<TopicRow>& topics, const TopicNames& names);

}  // namespace kparse::analysis::report
