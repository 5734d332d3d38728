// SPDX-License-Identifier: MIT
// Reads DescribeGroups, ConsumerGroupDescribe, ShareGroupDescribe and StreamsGroupDescribe responses into one form.
#pragma once

#include <functional>
#include <span>

#include "kparse/api_key.h"
#include "kparse/connection.h"
#include "kparse/group_events.h"
#include "stream/session/consumer_protocol.h"

namespace kparse::model {

struct MemberDescription {
  std::string_view id, instance, client_id;
  std::string_view host;  ///< As the broker writes it.
  std::int32_t epoch = -1;
  bool assignment_known = false;
  std::span<const PartitionRef> partitions;  ///< In a Streams group, those that its active tasks read.
  std::span<const StreamsTask> tasks;
};

struct GroupDescription {
  std::string_view group;
  GroupKind kind = GroupKind::classic;
  std::string_view protocol_type, protocol;
  bool complete = false;  ///< The group has no other members.
  std::span<const MemberDescription> members;
};

[[nodiscard]] constexpr bool describes_groups(std::int16_t key) noexcept {
  return key == api_key::describe_groups || key == api_key::consumer_group_describe ||
         key == api_key::share_group_describe || key == api_key::streams_group_describe;
}

class DescriptionReader {
 public:
  using Visitor = std::function<void(const GroupDescription&)>;

  /// Calls `use` for each group that exists. The response must be of a known version. If it is cut, only its whole
  /// members count. Throws std::bad_alloc.
  void read(const Response& response, bool redacted, const Visitor& use);

 private:
  ProgramSet programs_{Interest::everything()};
  ConsumerProtocol payloads_;
};

}  // namespace kparse::model
