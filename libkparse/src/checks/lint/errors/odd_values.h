// SPDX-License-Identifier: MIT
// Finds a value in a request that has a special meaning for Kafka, and so can explain an error in the response.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/support/computed_once.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/settings.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "model/error_code.h"
#include "protocol/decode/read_fields.h"

namespace kparse::lint {

class OddValues {
 public:
  explicit OddValues(Desk& desk) : desk_(desk) {}

  /// Call this from begin_request.
  void remember(const Request& request) {
    const Asked* const exchange = desk_.traffic().exchange;
    if (!request.known || exchange == nullptr) return;
    if (request.api_key == api_key::produce || request.api_key == api_key::fetch) return;
    Value odd;
    const Error error = read_fields(programs_.require(*request.api->request, request.version), request.body,
                                    [&](const FieldValue& value) {
                                      if (odd.node == no_node && is_odd(value, request.version))
                                        odd = {value.node, value.number};
                                    });
    if (!error && odd.node != no_node) odd_[*exchange] = odd;
  }

  /// For an error in the current response that such a value can cause: two sentences and a space. Otherwise "".
  [[nodiscard]] std::string sentence(std::int16_t code) {
    using namespace error_code;
    const Asked* const exchange = desk_.traffic().exchange;
    if (exchange == nullptr) return "";
    if (exchange->api_key == api_key::fetch) return about_replica(*desk_.conn(), code);
    const Value* const odd = odd_.find(*exchange);
    if (odd == nullptr) return "";
    if (odd->node == timestamp) {
      if (code != unsupported_version) return "";
      return "The request's timestamp is " + std::to_string(odd->number) +
             ". Kafka sends this error for a negative one that the version does not define. ";
    }
    const bool fits = code == invalid_request || code == unknown_member_id || code == fenced_instance_id ||
                      code == unreleased_instance_id || code == inconsistent_group_protocol ||
                      code == unsupported_assignor || code == transactional_id_authorization_failed;
    if (!fits) return "";
    return "The request's " + std::string(field(odd->node).name) +
           " is an empty string. To leave it unset, send null. ";
  }

 private:
  struct Value {
    NodeId node = no_node;
    std::int64_t number = 0;
  };
  static constexpr NodeId timestamp = node::list_offsets_request::topics::partitions::timestamp;

  static bool is_odd(const FieldValue& value, int version) noexcept {
    constexpr std::int64_t earliest = -2;
    if (value.node == timestamp) return value.number < earliest;
    return value.bytes.data() != nullptr && value.bytes.empty() && field(value.node).nullable.has(version);
  }

  /// Kafka's own followers use its Java client, and have client ids such as broker-2-fetcher-0 or ReplicaFetcherThread.
  /// Another implementation's follower looks like a consumer with a wrong id, so the advice is conditional.
  static std::string about_replica(const Conn& c, std::int16_t code) {
    using namespace error_code;
    // Kafka's responses to an unknown replica (Partition.followerReplicaOrThrow), and to one without CLUSTER_ACTION.
    const bool fits =
        code == unknown_leader_epoch || code == not_leader_or_follower || code == topic_authorization_failed;
    const bool is_broker = library_of(c.software, {}) == Library::java ||
                           c.client_id.find("etcher") != std::string::npos || c.client_id.starts_with("raft-client");
    if (!fits || !c.inter_broker || is_broker) return "";
    return "The request has a replica id, so the broker takes this client for a follower. If it is none, send -1. ";
  }

  static Interest special_fields() {
    constexpr std::string_view optional_names[] = {"transactionalId", "groupInstanceId", "instanceId",  "rackId",
                                                   "serverAssignor",  "protocolType",    "protocolName"};
    Interest interest = interest_in({timestamp});
    for (std::size_t n = 0; n < fields().size(); ++n)
      if (fields()[n].type == Type::string && std::ranges::count(optional_names, fields()[n].name) > 0)
        interest.add(static_cast<NodeId>(n));
    return interest;
  }

  Desk& desk_;
  ProgramSet programs_{computed_once<special_fields>()};
  PerRequest<Value> odd_{desk_.model()};
};

}  // namespace kparse::lint
