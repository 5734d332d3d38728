// SPDX-License-Identifier: MIT
#include "analysis/frames/frame_details.h"

#include <algorithm>

#include "analysis/common/topic_index.h"
#include "kparse/convert.h"
#include "stream/session/cluster_state.h"

namespace kparse::analysis {

void DetailTracker::clear() noexcept {
  details_.request_client_id = {};
  details_.name_inferred = false;
  details_.listed = details_.partitions = 0;
  details_.incremental = details_.unchanged = details_.behind = details_.has_records = false;
}

void DetailTracker::begin_request(const ConversationInfo& connection, const Request& request) {
  constexpr std::size_t max_changes = 64;
  clear();
  if (info_ != nullptr) details_.info = info_->describe(connection, request);
  std::vector<ClientId>& ids = client_ids_[connection];
  const std::string_view id = kept_name(request.client_id);
  if (!ids.empty() && ids.back().id == id) return;
  if (ids.size() == max_changes) ids.erase(ids.begin());
  ids.push_back({request.serial, std::string(id)});
}

void DetailTracker::begin_response(const ConversationInfo& connection, const Response& response) {
  clear();
  if (info_ != nullptr) details_.info = info_->describe(connection, response);
  const std::vector<ClientId>* const ids = response.matched ? client_ids_.find(connection) : nullptr;
  if (ids == nullptr) return;
  const auto later = std::ranges::upper_bound(*ids, response.serial, {}, &ClientId::first_serial);
  if (later != ids->begin()) details_.request_client_id = std::prev(later)->id;
}

void DetailTracker::check_name(const TopicRef& topic) {
  const auto& inferred = ClusterState::of(cluster_).inferred;
  if (topic.id == nullptr || inferred.empty()) return;
  // The first pass ends after this object is made, but before its first event.
  if (inferred_ids_.empty()) inferred_ids_.insert(inferred.begin(), inferred.end());
  if (inferred_ids_.contains(keep_topic(topic).id)) details_.name_inferred = true;
}

void DetailTracker::set(FetchPosition& position, const FetchTarget& target) {
  const TopicRef& topic = target.topic;
  check_name(topic);
  position.topic = topic.name.empty() && topic.id != nullptr ? cluster_.topic_name(topic.id) : topic.name;
  if (position.topic.empty() && topic.id != nullptr) {
    char id[uuid_text_size];
    uuid_text(topic.id, id);
    position.topic.assign(id, uuid_text_size);
  }
  position.partition = target.partition;
  position.offset = target.offset;
  position.high_watermark = -1;
}

void DetailTracker::on_fetch_asked(const FetchAsked& fetch) {
  // A request that was not read to its end may name more partitions, and may lack the offset of the last.
  if (!fetch.whole) return;
  FrameDetails& d = details_;
  const auto add = [&](const FetchTarget& target) { set(d.positions[d.listed++], target); };
  d.incremental = fetch.kind == FetchAsked::Kind::incremental;
  d.unchanged = d.incremental && fetch.named.empty() && fetch.forgotten.empty();
  d.partitions = fetch.named.size();
  std::ranges::for_each(fetch.named.first(std::min(fetch.named.size(), d.positions.size())), add);
  if (!d.unchanged || fetch.session == nullptr) return;
  d.partitions = fetch.session->size();
  // A session can only be visited whole, which would be slow for a large one.
  if (d.partitions <= d.positions.size()) fetch.session->each(add);
}

void DetailTracker::on_partition_fetched(const PartitionFetched& fetched) {
  FrameDetails& d = details_;
  d.has_records = d.has_records || fetched.record_bytes > 0;
  // A broker that refers the client to another replica sends no records on purpose.
  const bool behind = fetched.error == 0 && fetched.preferred_read_replica < 0 && fetched.asked_offset >= 0 &&
                      fetched.asked_offset < fetched.high_watermark;
  if (++d.partitions > 1 && (d.behind || !behind)) return;
  set(d.positions[0], {.topic = fetched.topic, .partition = fetched.partition, .offset = fetched.asked_offset});
  d.positions[0].high_watermark = fetched.high_watermark;
  d.listed = 1;
  d.behind = behind;
}

}  // namespace kparse::analysis
