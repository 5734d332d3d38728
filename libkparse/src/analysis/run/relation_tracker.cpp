// SPDX-License-Identifier: MIT
#include "analysis/run/relation_tracker.h"

#include <algorithm>

#include "kparse/api_key.h"

namespace kparse::analysis {
namespace {

/// Other requests that name a group, such as OffsetFetch, also come from monitoring tools.
constexpr std::int16_t apis_of_members[] = {api_key::join_group,
                                            api_key::sync_group,
                                            api_key::heartbeat,
                                            api_key::leave_group,
                                            api_key::offset_commit,
                                            api_key::add_offsets_to_txn,
                                            api_key::txn_offset_commit,
                                            api_key::consumer_group_heartbeat,
                                            api_key::share_group_heartbeat,
                                            api_key::share_fetch,
                                            api_key::share_acknowledge,
                                            api_key::streams_group_heartbeat};

bool is_fetch(std::int16_t key) { return key == api_key::fetch || key == api_key::share_fetch; }

}  // namespace

RelationTracker::RelationTracker(Model& model)
    : traffic_(model.part<model::Connections>()),
      room_(model.budget().rows(ClientRelations::max_entries)),
      rows_(model) {
  model.listen<&RelationTracker::on_described>(this);
}

bool RelationTracker::take_room() {
  if (room_.take()) return true;
  relations_.incomplete = true;
  return false;
}

RelationTracker::Row* RelationTracker::row_of(std::string_view client_id, std::string_view host) {
  std::pair<std::string, std::string> key(client_id, host);
  if (const auto known = relations_.clients.find(key); known != relations_.clients.end()) return &known->second;
  return take_room() ? &relations_.clients[std::move(key)] : nullptr;
}

RelationTracker::Row* RelationTracker::current_row() {
  const model::Client* const client = traffic_.connection->from;
  if (client == nullptr) return nullptr;
  Row*& row = rows_[*client];
  if (row == nullptr) row = row_of(client->id, client->host);
  return row;
}

void RelationTracker::add(std::set<std::string, std::less<>>& names, std::string_view name) {
  if (!names.contains(name) && take_room()) names.emplace(name);
}

void RelationTracker::begin_request(const ConversationInfo& /*connection*/, const Request& request) {
  Row* const row = using_topics_ = current_row();
  member_ = std::ranges::count(apis_of_members, request.api_key) > 0 ? row : nullptr;
  if (row == nullptr) {
    relations_.incomplete = relations_.incomplete || request.header_whole;
    return;
  }
  add(row->servers, traffic_.connection->server());
  if (!row->apis.contains(request.api_key) && take_room()) row->apis.insert(request.api_key);
  row->fetches = row->fetches || (is_fetch(request.api_key) && !traffic_.connection->inter_broker);
}

// The events of a malformed request end at its mistake, and may lack the names before it.
void RelationTracker::end_request(const ConversationInfo& /*connection*/, const Request& request, const Error& error) {
  if (!error || !request.known) return;
  names_.each(
      *request.api->request, request.body_version(), request.body,
      [this](const TopicRef& topic) { on_partition({.topic = {kept_name(topic.name), topic.id}, .partition = -1}); },
      [this](std::string_view group) { on_group({.group = kept_name(group), .member = {}}); });
}

// In a fetch session, often only the response names the topic. Other responses may list all topics of the cluster.
void RelationTracker::begin_response(const ConversationInfo& /*connection*/, const Response& response) {
  using_topics_ = response.matched && is_fetch(response.api_key) ? current_row() : nullptr;
  member_ = nullptr;
}

void RelationTracker::on_partition(const PartitionSeen& seen) {
  if (using_topics_ != nullptr && !using_topics_->topics.contains(seen.topic) && take_room())
    using_topics_->topics.insert(keep_topic(seen.topic));
}

void RelationTracker::on_group(const GroupSeen& seen) {
  if (member_ != nullptr) add(member_->groups, seen.group);
}

void RelationTracker::on_described(const model::MemberDescribed& member) {
  if (Row* const row = row_of(member.client_id, member.host)) add(row->groups, member.group.name);
}

}  // namespace kparse::analysis
