// SPDX-License-Identifier: MIT
// Which requests depend on the success of which step.
#pragma once

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "kparse/api_key.h"
#include "model/error_code.h"

namespace kparse::lint {

struct Dependency {
  std::int16_t step;                             ///< An API key.
  std::initializer_list<std::int16_t> requests;  ///< Empty for all but ApiVersions and the step itself.
  std::initializer_list<std::int16_t> refusals;  ///< The error codes that say that the step is missing.
  std::string_view advice;

  [[nodiscard]] bool is_needed_by(std::int16_t api) const noexcept {
    if (requests.size() == 0) return api != api_key::api_versions && api != step;
    return std::ranges::count(requests, api) > 0;
  }
  [[nodiscard]] bool is_refusal(std::int16_t code) const noexcept { return std::ranges::count(refusals, code) > 0; }
};

/// Null if nothing depends on this API.
[[nodiscard]] inline const Dependency* dependency_on(std::int16_t step) noexcept {
  using namespace api_key;
  using namespace error_code;
  static constexpr std::string_view join_with_epoch_0 = "Repeat the heartbeat with epoch 0 until it succeeds.";
  static const Dependency table[] = {
      {join_group,
       {sync_group, heartbeat, offset_commit},
       {unknown_member_id, illegal_generation},
       "JoinGroup must succeed first. After MEMBER_ID_REQUIRED, repeat it with the member id from the response."},
      {consumer_group_heartbeat,
       {consumer_group_heartbeat, offset_commit},
       {unknown_member_id, fenced_member_epoch, stale_member_epoch, group_id_not_found},
       join_with_epoch_0},
      {share_group_heartbeat,
       {share_group_heartbeat},
       {unknown_member_id, fenced_member_epoch, group_id_not_found},
       join_with_epoch_0},
      {streams_group_heartbeat,
       {streams_group_heartbeat},
       {unknown_member_id, fenced_member_epoch, group_id_not_found},
       join_with_epoch_0},
      {init_producer_id,
       {produce, add_partitions_to_txn, add_offsets_to_txn, txn_offset_commit, end_txn},
       {},
       "Only a successful InitProducerId gives a producer id."},
      {add_partitions_to_txn,
       {produce},
       {invalid_txn_state, transaction_abortable},
       "Write to a partition only after it has been added to the transaction."},
      {add_offsets_to_txn,
       {txn_offset_commit},
       {invalid_txn_state, transaction_abortable},
       "Commit offsets only after their group has been added to the transaction."},
      {produce, {end_txn}, {}, "Unless that is intended, send those records again, or abort the transaction."},
      {txn_offset_commit, {end_txn}, {}, "The transaction lacks those offsets: abort it."},
      {sasl_handshake, {}, {}, "Close the connection after a failed SaslHandshake."},
      {sasl_authenticate, {}, {}, "Close the connection after a failed login."},
      {find_coordinator,
       {join_group, consumer_group_heartbeat, share_group_heartbeat, streams_group_heartbeat, init_producer_id},
       {not_coordinator, coordinator_not_available},
       "Unless the client knew the coordinator before the capture, it must repeat FindCoordinator first."},
      {list_offsets, {fetch}, {}, "Only a successful ListOffsets gives an offset."},
      {offset_fetch, {fetch}, {}, "Only a successful OffsetFetch gives an offset."},
      {fetch,
       {fetch},
       {fetch_session_id_not_found, invalid_fetch_session_epoch},
       "Start a new session with a full fetch, which has epoch 0."}};
  const auto* const found = std::ranges::find(table, step, &Dependency::step);
  return found != std::end(table) ? found : nullptr;
}

}  // namespace kparse::lint
