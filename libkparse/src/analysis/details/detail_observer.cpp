// SPDX-License-Identifier: MIT
#include "analysis/details/detail_observer.h"

#include <algorithm>

#include "kparse/analysis/summary.h"
#include "kparse/same.h"

namespace kparse::analysis::details {

void DetailObserver::begin_request(const ConversationInfo&, const Request& r) {
  client_known_ = false;
  api_ = r.api_key;
}

std::uint32_t DetailObserver::client() {
  if (client_known_) return client_;
  client_known_ = true;
  const std::string_view id = context_.connection->client_id;
  if (!names_.empty() && same_text(names_[client_], id)) return client_;
  auto it = numbers_.find(id);
  if (it == numbers_.end()) {
    if (names_.size() >= max_rows) {  // all the others are one
      ++left_out_;
      return client_ = static_cast<std::uint32_t>(max_rows - 1);
    }
    it = numbers_.emplace(std::string(id), static_cast<std::uint32_t>(names_.size())).first;
    names_.emplace_back(id);
    sessions_.emplace_back();
  }
  return client_ = it->second;
}

void DetailObserver::begin_response(const ConversationInfo&, const Response& r) {
  client_known_ = false;
  api_ = r.api_key;
}

void DetailObserver::on_throttle(std::int32_t ms) {
  const std::pair key{api_, std::string(context_.connection->client_id)};
  if (seen_.throttled.size() >= max_rows && !seen_.throttled.contains(key)) {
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
  Sessions& s = sessions_[client()];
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
  Sessions& s = sessions_[client()];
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
  for (std::size_t i = 0; i < names_.size(); ++i) {
    const Sessions& one = sessions_[i];
    if (one.full + one.incremental + one.sessionless > 0) seen_.sessions[names_[i]] = one;
  }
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
  seen_.limits = {{"rows of details", max_rows, left_out_}};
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
