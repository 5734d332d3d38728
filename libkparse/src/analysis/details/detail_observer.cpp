// SPDX-License-Identifier: MIT
#include "analysis/details/detail_observer.h"

#include <algorithm>

#include "kparse/analysis/summary.h"

namespace kparse::analysis::details {

void DetailObserver::begin_request(const ConversationInfo&, const Request& r) { api_ = r.api_key; }

void DetailObserver::begin_response(const ConversationInfo&, const Response& r) { api_ = r.api_key; }

Sessions* DetailObserver::sessions_of_client() {
  const std::string& id = context_.connection->client_id;
  if (seen_.sessions.size() < max_rows_ || seen_.sessions.contains(id)) return &seen_.sessions[id];
  ++left_out_;
  return nullptr;
}

void DetailObserver::on_throttle(std::int32_t ms) {
  const std::pair key{api_, std::string(context_.connection->client_id)};
  if (seen_.throttled.size() >= max_rows_ && !seen_.throttled.contains(key)) {
    ++left_out_;
    return;
  }
  Throttled& t = seen_.throttled[key];
  ++t.answers;
  t.sum_ms += ms;
  t.most_ms = std::max<std::int64_t>(t.most_ms, ms);
}

void DetailObserver::on_leader_seen(const model::LeaderSeen& l) {
  if (l.leader < 0 && l.error == 0) return;
  Leadership& row = seen_.leaders[key_of(l.partition)];
  row.leader = l.partition.leader;
  row.epoch = l.partition.leader_epoch;
  row.changes += l.moved;
  row.errors += l.error != 0;
}

void DetailObserver::on_fetch_asked(const FetchAsked& f) {
  Sessions* row = sessions_of_client();
  if (row == nullptr) return;
  Sessions& s = *row;
  switch (f.kind) {
    case FetchAsked::Kind::sessionless:
    case FetchAsked::Kind::closing:
      ++s.sessionless;
      break;
    case FetchAsked::Kind::full:
      ++s.full;
      break;
    case FetchAsked::Kind::incremental:
      ++s.incremental;
      break;
  }
}

void DetailObserver::on_fetch_answered(const FetchAnswered& f) {
  Sessions* row = sessions_of_client();
  if (row == nullptr) return;
  Sessions& s = *row;
  switch (f.session) {
    case FetchAnswered::Session::opened:
      ++s.opened;
      break;
    case FetchAnswered::Session::refused:
      ++s.refused;
      break;
    case FetchAnswered::Session::lost:
      ++s.lost;
      break;
    case FetchAnswered::Session::broken:
      ++s.broken;
      break;
    case FetchAnswered::Session::closed:
      ++s.closed;
      break;
    default:
      break;
  }
}

void DetailObserver::finish(Summary& summary) {
  seen_.topics = labels_of(model_.part<model::Topics>());
  std::erase_if(seen_.sessions,
                [](const auto& row) { return row.second.full + row.second.incremental + row.second.sessionless == 0; });
  // Metadata names what Fetch calls by id: one row for both.
  std::map<PartitionKey, Leadership> leaders;
  for (; !seen_.leaders.empty(); seen_.leaders.erase(seen_.leaders.begin())) {
    const auto& [key, l] = *seen_.leaders.begin();
    Leadership& mine = leaders[seen_.topics.same(key)];
    mine.changes += l.changes;
    mine.errors += l.errors;
    if (mine.leader < 0 || l.epoch > mine.epoch) {
      mine.leader = l.leader;
      mine.epoch = l.epoch;
    }
  }
  seen_.leaders = std::move(leaders);
  seen_.limits = {{"rows of details", max_rows_, left_out_}};
  if (stuck_) {
    for (const StuckFetch& fetch : stuck_->rows()) {
      TopicLabel topic = label_of(fetch.topic, summary.topic_names);
      seen_.stuck.push_back({.fetch = fetch, .topic = std::move(topic)});
    }
    seen_.stuck_limits = limits_of(model_);
    if (stuck_->quota().left_out() > 0)
      seen_.stuck_limits.push_back(analysis::limit_of("stuck fetches: stuck partitions", stuck_->quota()));
  }
  summary.shards.back().details = std::move(seen_);
}

}  // namespace kparse::analysis::details
