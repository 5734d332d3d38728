// SPDX-License-Identifier: MIT
#include "short_names.h"

#include <algorithm>
#include <array>
#include <string>

#include "text.h"

namespace kschema {
namespace {

constexpr auto all_short_names = std::to_array<ShortName>({
    {"offset", "Offset", "int64", "offset *Offset *Watermark oldStyleOffsets",
     "Any offset of a record or in a message, except a log's start offset and last stable offset"},
    {"high_watermark", "High Watermark", "int64", "highWatermark", "A partition's high watermark, in any message"},
    {"log_start_offset", "Log Start Offset", "int64", "logStartOffset", "A log's first offset, in any message"},
    {"last_stable_offset", "Last Stable Offset", "int64", "lastStableOffset", "Where open transactions begin"},
    {"member_id", "Member ID", "string", "@member", "A group's member or leader, in any message"},
    {"group_instance_id", "Group Instance ID", "string", "groupInstanceId instanceId", "Name of a static member"},
    {"generation", "Generation", "int32", "@generation", "A generation or member epoch, in any message"},
    {"member_epoch", "Member Epoch", "int32", "memberEpoch generationIdOrMemberEpoch", "A member epoch of KIP-848"},
    {"protocol_type", "Protocol Type", "string", "@protocolType", "A group's protocol type, such as consumer"},
    {"protocol_name", "Protocol Name", "string", "@protocolName", "A classic group's protocol, such as range"},
    {"transactional_id", "Transactional ID", "string", "@transactionalId", "A transactional id, in any message"},
    {"committed", "Committed", "bool", "committed transactionResult", "False if a transaction is aborted"},
    {"producer_id", "Producer ID", "int64", "@producerId", "A producer id, of a batch or in any message"},
    {"producer_epoch", "Producer Epoch", "int32", "producerEpoch *ProducerEpoch",
     "A producer epoch, of a batch or in any message"},
    {"acks", "Acks", "int32", "@acks", "The acknowledgements that a Produce request asks for"},
    {"isolation_level", "Isolation Level", "int32", "isolationLevel", "0 is read_uncommitted, and 1 read_committed"},
    {"leader_id", "Leader ID", "int32", "leaderId leader", "A partition's leader, in any message"},
    {"host", "Host", "string", "@host", "A broker's host, in any message"},
    {"port", "Port", "int32", "@port", "A broker's port, in any message"},
    {"cluster_id", "Cluster ID", "string", "@clusterId", "A cluster id, in any message"},
    {"sasl_mechanism", "SASL Mechanism", "string", "@mechanism mechanisms", "A mechanism in a SaslHandshake"},
    {"config_name", "Config Name", "string", "@configName configurationKeys", "Name of a config, in any message"},
    {"error_message", "Error Message", "string", "errorMessage *ErrorMessage", "The broker's reason for an error"},
    {"throttle_time", "Throttle Time (ms)", "int32", "@throttle", "How long the broker throttles the client"},
});
static_assert(all_short_names.size() <= 32);

bool has_type(const Field& f, std::string_view type) {
  return f.type == type || (type == "int32" && integer_type(f.type) && f.type != "int64" && f.type != "uint32");
}

bool is_source(const Field& f, const std::string& source) {
  if (source.starts_with('@')) return f.mark == source.substr(1);
  // These two are in nearly every Fetch, where they would match filters that mean a record.
  if (source == "*Offset" && (f.name == "logStartOffset" || f.name == "lastStableOffset")) return false;
  return source.starts_with('*') ? ends_with(f.name, source.substr(1)) : f.name == source;
}

}  // namespace

std::span<const ShortName> short_names() { return all_short_names; }

std::uint32_t short_names_of(const Field& field) {
  const auto matches = [&field](const std::string& source) { return is_source(field, source); };
  std::uint32_t bits = 0;
  for (std::size_t i = 0; i < all_short_names.size(); ++i) {
    const ShortName& name = all_short_names[i];
    if (has_type(field, name.type) && std::ranges::any_of(words(name.sources), matches)) bits |= 1U << i;
  }
  return bits;
}

}  // namespace kschema
