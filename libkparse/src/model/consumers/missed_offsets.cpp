// SPDX-License-Identifier: MIT
#include "model/consumers/missed_offsets.h"

#include <utility>

#include "kparse/api_key.h"

namespace kparse::model {
namespace {

bool is_commit(std::int16_t key) noexcept { return key == api_key::offset_commit || key == api_key::txn_offset_commit; }

}  // namespace

MissedOffsets::MissedOffsets(Model& model)
    : traffic_(model.part<Connections>()), groups_(model.part<Groups>()), carried_(model) {
  model.listen<&MissedOffsets::on_group_request>(this);
}

void MissedOffsets::add(const Group& group, bool commits) {
  Carried& carried = carried_[*traffic_.connection];
  (commits ? carried.committing : carried.looked_up).try_emplace(group.index, &group);
}

// A monitoring tool's connection would keep every group that it has ever looked up.
void MissedOffsets::expire(std::int64_t before_ns) {
  const auto is_idle = [before_ns](const auto& entry) { return entry.second->seen_ns < before_ns; };
  carried_.each([&](const Connection& /*on*/, Carried& carried) {
    std::erase_if(carried.committing, is_idle);
    std::erase_if(carried.looked_up, is_idle);
  });
}

// The request still names the group if none of its offsets can be read.
void MissedOffsets::on_group(const GroupSeen& seen) {
  if (traffic_.response_key >= 0 || traffic_.exchange == nullptr) return;
  const std::int16_t key = traffic_.exchange->api_key;
  const Group* const group = is_commit(key) || key == api_key::offset_fetch ? groups_.find(seen.group) : nullptr;
  if (group != nullptr) add(*group, is_commit(key));
}

void MissedOffsets::begin_response(const ConversationInfo& /*c*/, const Response& response) {
  if (!traffic_.connection->lost[0] && !traffic_.connection->lost[1]) return;
  if (!response.matched) return report(-1);
  if (!traffic_.whole || !response.request_whole) report(response.api_key);
}

// A packet that the snapshot length has cut may hide further responses.
void MissedOffsets::on_unanswered(const ConversationInfo& /*c*/, std::uint64_t /*serial*/) {
  if (traffic_.exchange != nullptr && traffic_.connection->lost[static_cast<std::size_t>(Side::server)])
    report(traffic_.exchange->api_key);
}

void MissedOffsets::on_gap(const ConversationInfo& /*c*/, const Gap& gap) {
  if (!gap.cut) report(-1);
}

void MissedOffsets::report(std::int16_t api_key) {
  const bool commit = api_key < 0 || is_commit(api_key);
  Carried* const carried = commit || api_key == api_key::offset_fetch ? carried_.find(*traffic_.connection) : nullptr;
  if (carried == nullptr) return;
  for (const auto& [index, group] : std::exchange(carried->looked_up, {})) emit(OffsetsMissed{*group, false});
  if (!commit) return;
  for (const auto& [index, group] : std::exchange(carried->committing, {})) emit(OffsetsMissed{*group, true});
}

}  // namespace kparse::model
