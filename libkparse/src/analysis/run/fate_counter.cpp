// SPDX-License-Identifier: MIT
#include "analysis/run/fate_counter.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <tuple>

#include "analysis/common/topic_clusters.h"
#include "analysis/common/topic_index.h"
#include "analysis/pipeline/matching.h"
#include "analysis/pipeline/message_matcher.h"
#include "analysis/run/record_reading.h"
#include "base/support/hash_table.h"
#include "kparse/analysis/summary.h"
#include "model/network/connections.h"

namespace kparse::analysis {
namespace {

class FateCounter final : public Analyzer, RecordOut {
 public:
  FateCounter(Model& model, Cluster& cluster, const std::vector<std::string>& files, const PipelineOptions& pipeline,
              const RecordOptions& records, const bool* chosen);

  /// It lacks the produced records that still wait for their response or their outcome.
  void snapshot(Summary& summary) const override;
  void finish(Summary& summary) override;

 private:
  struct Row {
    ClusterTopic topic;
    HeaderCopies::ClientFates fates;
  };

  /// Null if it is left out.
  Row* row_of(const RecordsPlace& place);
  void begin_field(const RecordsPlace& place) override { current_ = row_of(place); }
  void record(const Batch& batch, const Record& record, const RecordCopy& copy) override;

  const model::Connections& traffic_;
  Criteria criteria_;
  RecordReading reading_;
  RecordObserver observer_;
  TableLimit limit_;
  std::deque<Row> rows_;
  /// By a hash of the client, the kind of copy, the topic and the server. The server decides the topic's cluster.
  capture::HashMap<std::size_t, Row*> index_;
  Row* current_ = nullptr;
};

FateCounter::FateCounter(Model& model, Cluster& cluster, const std::vector<std::string>& files,
                         const PipelineOptions& pipeline, const RecordOptions& records, const bool* chosen)
    : traffic_(model.part<model::Connections>()),
      criteria_(pipeline, cluster),
      reading_(files, pipeline, records),
      observer_(cluster, records, *this, ProduceHold::default_limit, pipeline.memory_hook,
                model.budget().rows(model::Resends::default_streams)),
      limit_{"clients and topics with fates", model.budget().rows(200'000)} {
  const bool filtered = has_filters(pipeline), by_group = !pipeline.filter.groups.empty();
  observer_.select([this, filtered, by_group, chosen](const RecordsPlace& place) {
    if (place.via == Via::snapshot || place.conversation.proxy_leg) return false;
    if (by_group && (place.via != Via::share_fetch || (chosen != nullptr && !*chosen))) return false;
    if (filtered && !selects_field(criteria_, place)) return false;
    // Only now is the field's connection the current one, whose cluster the model knows.
    row_of(place);
    return true;
  });
  model.events().add(reading_.connect(observer_, cluster));
}

FateCounter::Row* FateCounter::row_of(const RecordsPlace& place) {
  const ConversationInfo& connection = place.conversation;
  const TopicRef topic{place.topic, place.topic_id};
  const std::string_view host = host_of(connection.client);
  const report::Copy copy = place.via == Via::produce ? report::Copy::produced
                            : place.follower == true  ? report::Copy::replicated
                                                      : report::Copy::fetched;
  std::size_t key = static_cast<std::size_t>(copy) * 2 + (place.client_id_null ? 1 : 0);
  for (const std::string_view part : {host, place.client_id, wire_form(topic), connection.server})
    key = key * 1'000'003 + std::hash<std::string_view>{}(part);
  if (const auto found = index_.find(key); found != index_.end()) return found->second;
  if (rows_.size() >= limit_.limit) return nullptr;
  rows_.push_back({{keep_topic(topic), traffic_.cluster()},
                   {{}, copy, {place.client_id_null, clipped(place.client_id)}, std::string(host)}});
  return index_[key] = &rows_.back();
}

void FateCounter::record(const Batch& batch, const Record& /*record*/, const RecordCopy& copy) {
  if (batch.control) return;
  ++(current_ != nullptr ? current_->fates.records.at(static_cast<std::size_t>(copy.fate)) : limit_.left_out);
}

void FateCounter::finish(Summary& summary) {
  reading_.finish();
  snapshot(summary);
}

void FateCounter::snapshot(Summary& summary) const {
  std::optional<HeaderCopies>& stored = summary.shards.back().header_copies;
  HeaderCopies& result = stored ? *stored : stored.emplace(HeaderCopies{{}, 0, "only fates were asked for", {}});
  if (limit_.left_out > 0) result.limits.push_back(limit_);
  // The report has added its results, so these labels are those of its tables.
  const TopicClusters clusters(summary);
  std::map<std::tuple<std::string, report::Copy, ClientName, std::string>, HeaderCopies::ClientFates> joined;
  for (const auto& [topic, fates] : rows_) {
    if (std::ranges::all_of(fates.records, [](std::uint64_t records) { return records == 0; })) continue;
    const TopicLabel label = clusters.label_of(topic, summary.topic_names);
    const auto [sum, fresh] = joined.try_emplace({label.shown(), fates.copy, fates.client, fates.host}, fates);
    if (sum->second.topic.id.empty()) sum->second.topic = label;
    if (!fresh) std::ranges::transform(sum->second.records, fates.records, sum->second.records.begin(), std::plus());
  }
  std::vector<HeaderCopies::ClientFates>& all = result.fates.emplace();
  for (auto& entry : joined) all.push_back(std::move(entry.second));
}

}  // namespace

std::unique_ptr<Analyzer> make_fate_counter(Model& model, Cluster& cluster, const std::vector<std::string>& files,
                                            const PipelineOptions& pipeline, const RecordOptions& records,
                                            const bool* chosen) {
  return std::make_unique<FateCounter>(model, cluster, files, pipeline, records, chosen);
}

}  // namespace kparse::analysis
