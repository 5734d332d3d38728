// SPDX-License-Identifier: MIT
// The base of rules that read the subscriptions and assignments of classic groups.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "lint/keys.h"
#include "lint/rule.h"
#include "session/consumer_protocol.h"

namespace kparse::lint {

/// A derived rule that overrides on_group_call() calls remember_protocol() there.
class GroupPayloadRule : public Rule {
 public:
  using Rule::Rule;

 protected:
  using Payload = ConsumerProtocol::Payload;
  enum class ProtocolType : std::uint8_t { unknown, consumer, other };

  void remember_protocol(const GroupCall& call) {
    if (call.protocol_type.empty()) return;
    if (ProtocolType* const type = types_.get(group_key(call), room_for_types_))
      *type = call.protocol_type == "consumer" ? ProtocolType::consumer : ProtocolType::other;
  }
  /// SyncGroup names the type only from version 5, so it is unknown if the capture begins after JoinGroup.
  [[nodiscard]] ProtocolType protocol_type(const GroupCall& call) {
    const ProtocolType* const type = types_.find(group_key(call));
    return type != nullptr ? *type : ProtocolType::unknown;
  }
  /// Two clusters may have groups of the same name.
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
  Room room_for_types_{*this, "groups' protocol types"};
  Bounded<std::string, ProtocolType> types_;
};

}  // namespace kparse::lint
