// SPDX-License-Identifier: MIT
// The base of rules that read the subscriptions and assignments of classic groups.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "model/consumers/groups.h"
#include "stream/session/consumer_protocol.h"

namespace kparse::lint {

class GroupPayloadRule : public Rule {
 public:
  using Rule::Rule;

 protected:
  using Payload = ConsumerProtocol::Payload;
  enum class ProtocolType : std::uint8_t { unknown, consumer, other };

  /// SyncGroup names the type only from version 5, so it is unknown if the capture begins after JoinGroup.
  [[nodiscard]] ProtocolType protocol_type(const GroupCall& call) {
    const model::Group* const group = groups_.find(call.group);
    if (group == nullptr || group->protocol_type.empty()) return ProtocolType::unknown;
    return group->protocol_type == "consumer" ? ProtocolType::consumer : ProtocolType::other;
  }
  /// Without Metadata, only the server tells the groups of two clusters apart.
  [[nodiscard]] std::string group_key(const GroupCall& call) const { return joined({conn().server(), call.group}); }

  [[nodiscard]] Error error_in(Payload payload, Bytes bytes) {
    return protocol_.read(payload, bytes, [](const PartitionRef&) {});
  }
  /// Visits nothing and returns false unless its topics and partitions can be decoded.
  bool read(Payload payload, Bytes bytes, const ConsumerProtocol::Visitor& visitor) {
    const Error error = error_in(payload, bytes);
    if (error && !ConsumerProtocol::only_ends_early(error)) return false;
    (void)protocol_.read(payload, bytes, visitor);
    return true;
  }
  [[nodiscard]] bool lacks_version(Payload payload, Bytes bytes) { return protocol_.lacks_version(payload, bytes); }

 private:
  ConsumerProtocol protocol_;
  const model::Groups& groups_ = model().part<model::Groups>();
};

}  // namespace kparse::lint
