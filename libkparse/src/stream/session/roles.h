// SPDX-License-Identifier: MIT
// What each field of the schema means to the interpreter.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "kparse/decode.h"
#include "kparse/schema.h"

namespace kparse {

enum class Role : std::uint8_t {
  none,
  error,
  topic,
  topics,            ///< an array of names, each a topic of its own
  topic_id,
  topic_ids,
  partition,
  partitions,
  group,
  groups,
  member,
  acks,
  transactional_id,
  max_wait,
  throttle,
  broker_id,
  host,
  port,
  software_name,
  software_version,
  mechanism,
  auth_bytes,
  records,
  produced_at,       ///< Produce response: base offset
  append_time,       ///< Produce response: log append time
  snapshot_end,      ///< FetchSnapshot response: the snapshot's id
  snapshot_epoch,
  snapshot_position,
};

[[nodiscard]] constexpr Role role_by_mark(const Field& f) noexcept {
  switch (f.mark) {
    case Mark::error:
      return Role::error;
    case Mark::topic:
      return f.array ? Role::topics : Role::topic;
    case Mark::topic_id:
      return f.array ? Role::topic_ids : Role::topic_id;
    case Mark::partition:
      return f.array ? Role::partitions : Role::partition;
    case Mark::group:
      return f.array ? Role::groups : Role::group;
    case Mark::member:
      return f.array ? Role::none : Role::member;
    case Mark::acks:
      return Role::acks;
    case Mark::transactional_id:
      return f.array ? Role::none : Role::transactional_id;
    case Mark::max_wait:
      return Role::max_wait;
    case Mark::throttle:
      return Role::throttle;
    case Mark::broker_id:
      return f.array ? Role::none : Role::broker_id;
    case Mark::host:
      return Role::host;
    case Mark::port:
      return Role::port;
    case Mark::software_name:
      return Role::software_name;
    case Mark::software_version:
      return Role::software_version;
    case Mark::mechanism:
      return f.array ? Role::none : Role::mechanism;
    case Mark::auth_bytes:
      return Role::auth_bytes;
    default:
      return f.type == Type::records ? Role::records : Role::none;
  }
}

struct NamedRole {
  std::string_view message, field;
  Role role;
};

// Fields that mean something in one message only.
inline constexpr NamedRole named_roles[] = {
    {"ProduceResponse", "baseOffset", Role::produced_at},
    {"ProduceResponse", "logAppendTimeMs", Role::append_time},
    {"FetchSnapshotResponse", "endOffset", Role::snapshot_end},
    {"FetchSnapshotResponse", "epoch", Role::snapshot_epoch},
    {"FetchSnapshotResponse", "position", Role::snapshot_position},
};

[[nodiscard]] constexpr Role role_of(const Message& m, const Field& f) noexcept {
  for (const NamedRole& special : named_roles)
    if (special.message == m.name && special.field == f.name) return special.role;
  return role_by_mark(f);
}

/// One role for each row of the schema.
[[nodiscard]] std::vector<Role> make_roles();
/// The fields whose role is not none.
[[nodiscard]] Interest interest_in(const std::vector<Role>&);

}  // namespace kparse
