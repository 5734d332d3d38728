// SPDX-License-Identifier: MIT
#include "checks/lint/responses/cluster_responses.h"

#include <algorithm>
#include <set>
#include <utility>

#include "kparse/api_key.h"
#include "kparse/node.h"
#include "kparse/walker.h"
#include "protocol/decode/read_fields.h"

namespace kparse::lint {
namespace {

namespace version_fields = node::api_versions_response;
namespace broker_fields = node::metadata_response::brokers;
namespace topic_fields = node::metadata_response::topics;
namespace wanted_topics = node::metadata_request::topics;
namespace coordinator_fields = node::find_coordinator_response;
namespace wanted_offsets = node::list_offsets_request::topics;
namespace offset_fields = node::list_offsets_response::topics;

Interest checked_fields() {
  return interest_in({version_fields::error_code,
                      version_fields::api_keys::api_key,
                      version_fields::api_keys::min_version,
                      version_fields::api_keys::max_version,
                      wanted_topics::name,
                      wanted_topics::topic_id,
                      node::metadata_response::error_code,
                      broker_fields::node_id,
                      broker_fields::port,
                      topic_fields::error_code,
                      topic_fields::name,
                      topic_fields::partitions::error_code,
                      topic_fields::partitions::partition_index,
                      topic_fields::partitions::leader_id,
                      node::find_coordinator_request::coordinator_keys,
                      coordinator_fields::error_code,
                      coordinator_fields::node_id,
                      coordinator_fields::port,
                      coordinator_fields::coordinators::key,
                      coordinator_fields::coordinators::node_id,
                      coordinator_fields::coordinators::port,
                      coordinator_fields::coordinators::error_code,
                      wanted_offsets::name,
                      wanted_offsets::partitions::partition_index,
                      wanted_offsets::partitions::timestamp,
                      offset_fields::name,
                      offset_fields::partitions::partition_index,
                      offset_fields::partitions::error_code,
                      offset_fields::partitions::offset});
}

/// Kafka decodes a name and encodes it again, which changes invalid UTF-8.
bool is_echoed(std::string_view name) noexcept {
  return !name.empty() && std::ranges::all_of(name, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
}

struct ListedVersions : Sink {
  std::vector<VersionsTold> invalid;
  const std::uint8_t* end = nullptr;  ///< Of the last range.
  std::vector<std::int16_t> keys;
  std::int16_t error = 0, lowest = 0;

  void integer(NodeId node, std::int64_t value, Bytes span) {
    const auto number = static_cast<std::int16_t>(value);
    if (node == version_fields::error_code) error = number;
    if (error != 0) return;
    if (node == version_fields::api_keys::api_key) keys.push_back(number);
    if (node == version_fields::api_keys::min_version) lowest = number;
    if (node != version_fields::api_keys::max_version) return;
    if (lowest < 0 || lowest > number) invalid.push_back({.api_key = keys.back(), .lowest = lowest, .highest = number});
    end = span.data() + span.size();
  }
};

struct RequestedTopics : Sink {
  std::vector<std::string_view> names;
  bool by_name = true;  ///< False if it asks for all topics, or for one by its id.

  void null(NodeId /*node*/, Bytes /*span*/) noexcept { by_name = false; }
  void uuid(NodeId /*node*/, Bytes id) noexcept { by_name = by_name && std::ranges::count(id, 0) == std::ssize(id); }
  void string(NodeId /*node*/, std::string_view name, Bytes /*span*/) { names.push_back(name); }
};

}  // namespace

struct ClusterResponses::Metadata : Sink {
  struct Topic {
    std::string_view name;
    bool failed = false;
    std::size_t end = 0;  ///< Of its partitions.
  };
  std::vector<std::pair<std::int32_t, std::int32_t>> brokers;  ///< Id and port.
  std::vector<Topic> topics;
  std::vector<std::int32_t> numbers;
  std::vector<std::optional<std::int32_t>> leaders;  ///< Nothing for a partition with an error.
  bool failed = false, partition_failed = false;
  std::int32_t broker = -1;

  void string(NodeId /*node*/, std::string_view name, Bytes /*span*/) noexcept { topics.back().name = name; }
  void integer(NodeId node, std::int64_t value, Bytes /*span*/) {
    const auto number = static_cast<std::int32_t>(value);
    switch (node) {
      case broker_fields::node_id:
        broker = number;
        break;
      case broker_fields::port:
        brokers.emplace_back(broker, number);
        break;
      case topic_fields::error_code:
        topics.push_back({.name = {}, .failed = value != 0, .end = numbers.size()});
        break;
      case topic_fields::partitions::error_code:
        partition_failed = value != 0;
        break;
      case topic_fields::partitions::partition_index:
        numbers.push_back(number);
        topics.back().end = numbers.size();
        break;
      case topic_fields::partitions::leader_id:
        leaders.push_back(partition_failed ? std::nullopt : std::optional(number));
        break;
      default:
        failed = value != 0;
    }
  }
  [[nodiscard]] bool lists(std::int32_t id) const noexcept {
    return std::ranges::binary_search(brokers, id, {}, &std::pair<std::int32_t, std::int32_t>::first);
  }
};

ClusterResponses::ClusterResponses(Rule& owner, ReportBreach report)
    : report_(std::move(report)), programs_(checked_fields()), room_(owner, "broker ids") {}

bool ClusterResponses::uses_request(std::int16_t key) noexcept {
  return key == api_key::metadata || key == api_key::find_coordinator || key == api_key::list_offsets;
}

const Program& ClusterResponses::program(const Message& message, const Response& response, Bytes body) {
  return programs_.require(layout_for(message, response.version, body));
}

void ClusterResponses::check(const Response& response, Bytes request) {
  switch (response.api_key) {
    case api_key::api_versions:
      return check_versions(response);
    case api_key::metadata:
      return check_metadata(response, request);
    case api_key::find_coordinator:
      return check_coordinators(response, request);
    case api_key::list_offsets:
      return check_offsets(response, request);
    default:
      return;
  }
}

void ClusterResponses::check_versions(const Response& response) {
  const Program& layout = program(*response.api->response, response, response.body);
  // Each connection begins with the same long list. The epoch of the features after it keeps changing.
  if (&layout == valid_layout_ && text(response.body).starts_with(text(valid_versions_))) return;
  ListedVersions listed;
  const Error error = walk(layout, response.body, listed);
  const auto name = [](std::int16_t key) { return api_text(find_api(key), key); };
  for (const VersionsTold& range : listed.invalid) {
    report_(guarantee::version_range, {},
            clause("gives ", name(range.api_key), " minVersion ", range.lowest, " and maxVersion ", range.highest));
  }
  std::ranges::sort(listed.keys);
  if (const auto twice = std::ranges::adjacent_find(listed.keys); twice != listed.keys.end())
    return report_(guarantee::repeated_api, {}, clause("lists ", name(*twice), " more than once"));
  constexpr std::size_t most_kept = 4096;
  if (error || !listed.invalid.empty() || listed.end == nullptr || response.body.size() > most_kept) return;
  valid_versions_.assign(response.body.data(), listed.end);
  valid_layout_ = &layout;
}

void ClusterResponses::check_metadata(const Response& response, Bytes request) {
  constexpr std::size_t least_partition_size = 14;
  Metadata metadata;
  metadata.numbers.reserve(response.body.size() / least_partition_size);
  metadata.leaders.reserve(metadata.numbers.capacity());
  if (walk(program(*response.api->response, response, response.body), response.body, metadata) || metadata.failed)
    return;
  check_brokers(metadata);
  check_topics(metadata, response);
  Names described, named;
  for (const Metadata::Topic& topic : metadata.topics) {
    named.push_back(topic.name);
    if (!topic.failed && !topic.name.empty()) described.push_back(topic.name);
  }
  std::ranges::sort(described);
  if (const auto twice = std::ranges::adjacent_find(described); twice != described.end())
    report_(guarantee::repeated_topic, {.topic = *twice, .group = {}},
            clause("describes ", Partition{*twice}, " more than once"));
  if (auto requested = requested_topics(response, request)) compare(std::move(*requested), std::move(named), "topic");
}

std::optional<ClusterResponses::Names> ClusterResponses::requested_topics(const Response& response, Bytes request) {
  RequestedTopics topics;
  if (request.empty() || walk(program(*response.api->request, response, request), request, topics)) return std::nullopt;
  // In version 0, an empty list asks for all topics.
  if (!topics.by_name || (topics.names.empty() && response.version == 0)) return std::nullopt;
  return std::move(topics.names);
}

void ClusterResponses::check_brokers(Metadata& metadata) {
  std::ranges::sort(metadata.brokers);
  std::optional<std::int32_t> previous;
  for (const auto& [id, port] : metadata.brokers) {
    check_endpoint(id, port);
    if (std::exchange(previous, id) == id)
      report_(guarantee::repeated_broker, {}, clause("lists broker ", id, " more than once"));
    if (auto* const since = absent_since_ns_.get(id, room_)) since->reset();
  }
}

void ClusterResponses::check_endpoint(std::int64_t id, std::int64_t port) {
  if (id < 0 || port <= 0 || port > UINT16_MAX)
    report_(guarantee::endpoint, {}, clause("names broker ", id, " with port ", port, ", and has no error for it"));
}

bool ClusterResponses::may_have_just_left(std::int32_t broker, std::int64_t now_ns) {
  constexpr std::int64_t propagation_ns = 5'000'000'000;
  auto* const since = absent_since_ns_.find(broker);
  if (since == nullptr) return room_.left_out() > 0;
  const std::int64_t since_ns = since->value_or(now_ns);
  *since = since_ns;
  return now_ns - since_ns < propagation_ns;
}

void ClusterResponses::check_topics(Metadata& metadata, const Response& response) {
  std::size_t end = 0;
  for (const Metadata::Topic& topic : metadata.topics) {
    const std::size_t begin = std::exchange(end, topic.end);
    if (topic.failed) continue;
    for (std::size_t i = begin; i < end; ++i) {
      const std::optional<std::int32_t> leader = metadata.leaders[i];
      if (!leader || metadata.lists(*leader)) continue;
      const About about{topic.name, metadata.numbers[i], {}};
      if (*leader < 0) {
        report_(guarantee::no_leader, about,
                clause("gives ", about, " the leader ", *leader, " without an error such as LEADER_NOT_AVAILABLE"));
      } else if (!may_have_just_left(*leader, response.frame.first.time_ns)) {
        report_(guarantee::unlisted_leader, about,
                clause("names broker ", *leader, " as the leader of ", about,
                       " without an error, but does not list that broker"));
      }
    }
    check_partition_numbers(topic.name, std::span(metadata.numbers).subspan(begin, end - begin), response.version);
  }
}

void ClusterResponses::check_partition_numbers(std::string_view topic, std::span<std::int32_t> numbers, int version) {
  constexpr int first_without_zookeeper = 13;
  const About about{topic, -1, {}};
  if (numbers.empty())
    return report_(guarantee::empty_topic, about, clause("has neither a partition nor an error for ", about));
  if (!std::ranges::is_sorted(numbers)) std::ranges::sort(numbers);
  if (const auto twice = std::ranges::adjacent_find(numbers); twice != numbers.end()) {
    report_(guarantee::partition_numbers, about, clause("lists partition ", *twice, " of ", about, " more than once"));
  } else if (numbers.front() < 0 || (version >= first_without_zookeeper && numbers.back() >= std::ssize(numbers))) {
    report_(guarantee::partition_numbers, about,
            clause("numbers the ", Counted{numbers.size(), "partition", "partitions"}, " of ", about, " from ",
                   numbers.front(), " to ", numbers.back(), ", and not from 0 to ", numbers.size() - 1));
  }
}

void ClusterResponses::compare(Names requested, Names given, std::string_view what) {
  if (requested == given || !std::ranges::all_of(requested, is_echoed)) return;
  std::ranges::sort(requested);
  std::ranges::sort(given);
  const auto first_outside = [](const Names& names, const Names& others) {
    return std::ranges::find_if(names, [&](std::string_view n) { return !std::ranges::binary_search(others, n); });
  };
  const auto missing = first_outside(requested, given), surplus = first_outside(given, requested);
  if (missing != requested.cend()) {
    const std::string other = surplus == given.cend() ? "" : clause(", and has \"", Quoted{*surplus}, "\" instead");
    report_(guarantee::missing_name, {}, clause("lacks the requested ", what, " \"", Quoted{*missing}, "\"", other));
  } else if (surplus != given.cend()) {
    report_(guarantee::unrequested_name, {},
            clause("has the ", what, " \"", Quoted{*surplus}, "\", which was not requested"));
  }
}

void ClusterResponses::check_coordinators(const Response& response, Bytes request) {
  namespace listed = coordinator_fields::coordinators;
  Names requested, given;
  std::int64_t error = 0, id = -1, port = -1;
  // A single coordinator has its error code first, and one in a list has it last.
  (void)read_fields(program(*response.api->response, response, response.body), response.body, [&](const FieldValue& v) {
    if (v.node == listed::key) given.push_back(text(v.bytes));
    if (v.node == coordinator_fields::node_id || v.node == listed::node_id) id = v.number;
    if (v.node == coordinator_fields::port || v.node == listed::port) port = v.number;
    if (v.node == coordinator_fields::error_code || v.node == listed::error_code) error = v.number;
    if ((v.node == coordinator_fields::port || v.node == listed::error_code) && error == 0) check_endpoint(id, port);
  });
  if (request.empty()) return;
  (void)read_fields(program(*response.api->request, response, request), request,
                    [&](const FieldValue& v) { requested.push_back(text(v.bytes)); });
  compare(std::move(requested), std::move(given), "key");
}

void ClusterResponses::check_offsets(const Response& response, Bytes request) {
  constexpr std::int64_t latest = -1, earliest = -2;
  std::set<std::pair<std::string_view, std::int32_t>> without_offset;
  About at;
  std::int64_t error = 0;
  (void)read_fields(program(*response.api->response, response, response.body), response.body, [&](const FieldValue& v) {
    if (v.node == offset_fields::name) at.topic = text(v.bytes);
    if (v.node == offset_fields::partitions::partition_index) at.partition = static_cast<std::int32_t>(v.number);
    if (v.node == offset_fields::partitions::error_code) error = v.number;
    if (v.node == offset_fields::partitions::offset && v.number < 0 && error == 0)
      without_offset.emplace(at.topic, at.partition);
  });
  if (without_offset.empty() || request.empty()) return;
  (void)read_fields(program(*response.api->request, response, request), request, [&](const FieldValue& v) {
    if (v.node == wanted_offsets::name) at.topic = text(v.bytes);
    if (v.node == wanted_offsets::partitions::partition_index) at.partition = static_cast<std::int32_t>(v.number);
    const bool exists = v.node == wanted_offsets::partitions::timestamp && (v.number == latest || v.number == earliest);
    if (exists && without_offset.contains({at.topic, at.partition}))
      report_(guarantee::no_offset, at,
              clause("has no error for ", at, ", but its ", v.number == latest ? "latest" : "earliest",
                     " offset is negative"));
  });
}

}  // namespace kparse::lint
