// SPDX-License-Identifier: MIT
#include "analysis/saved/recorder.h"

#include <algorithm>
#include <utility>

#include "analysis/common/model.h"
#include "analysis/common/topic_index.h"
#include "kparse/crc.h"

namespace kparse::analysis::parts {
namespace {

Framed framed(std::int16_t api_key, std::uint64_t serial, const Frame& frame) {
  return {api_key, serial, frame.first, time_of(frame), frame.whole()};
}

}  // namespace

Recorder::Recorder(const AnalyzerOptions& analyzers, const Split& split, std::uint64_t max_bytes)
    : details_(analyzers.details),
      segments_(analyzers.incidents && split.shards > 1),
      limits_{.max_batch = analyzers.records.max_batch, .max_ratio = analyzers.records.max_ratio},
      log_(max_bytes) {
  limits_.verify_crc = false;
}

Wants Recorder::wants() const noexcept {
  return Wants::groups | Wants::offsets | Wants::fetches | Wants::transactions | Wants::batches | Wants::cluster |
         Wants::segments | Wants::share;
}

void Recorder::begin_step(const ConversationInfo& c) {
  in_step_ = log_.complete();
  if (!in_step_) return;
  if (const auto last = std::exchange(omitted_, std::nullopt)) {
    log_.begin_step(last->first.at, last->first.connection);
    log_.add(last->second);
    shared_.reset();
  }
  const std::optional<Step> open = std::exchange(shared_, std::nullopt);
  if (!open || open->connection != c.number || open->at != now_) log_.begin_step(now_, c.number);
  current_ = &logged_[c];
  const Ends ends{c.client, c.server, c.proxied, c.client_direction == 1, c.proxy_leg};
  const auto identity = [](const Ends& e) {
    return std::tuple(e.client.data(), e.server.data(), e.proxied.size(), e.client_is_second, e.proxy_leg);
  };
  if (identity(std::exchange(current_->ends, ends)) != identity(ends)) add(ends);
}

void Recorder::on_segment(const ConversationInfo& c, const SegmentSeen& segment) {
  now_ = segment.at;
  if (!segments_ || segment.duplicate) return;
  const Logged* const known = logged_.find(c);
  // The first segment with data comes before it is known whether the connection carries Kafka.
  const bool opening = segment.length > 0 && segment.placed && segment.offset == 0;
  if ((known == nullptr || !known->followed) && !opening && !segment.has(SegmentSeen::syn) &&
      !segment.has(SegmentSeen::rst))
    return;
  omitted_.reset();
  const bool is_ordinary =
      known != nullptr && known->abridged && segment.filtered == filtered_ && known->segments.is_ordinary(segment);
  const NextSegment next{segment.direction == 1, segment.length};
  if (is_ordinary && segment.length == 0) {
    omitted_.emplace(Step{now_, c.number}, next);
    return;
  }
  begin_step(c);
  if (!in_step_) return;
  if (is_ordinary) {
    current_->segments.add(next, now_);
    shared_ = Step{now_, c.number};
    return add(next);
  }
  current_->segments.add(segment);
  SegmentSeen kept = segment;
  kept.captured = kept.missing = kept.stored = 0;  // The replay does not need them.
  if (std::exchange(filtered_, segment.filtered) != segment.filtered) add(filtered_);
  add(kept);
}

void Recorder::on_tls_record(const ConversationInfo& c, const TlsRecordSeen& record) {
  if (!segments_) return;
  step(c, record);
  if (in_step_) current_->followed = true;
}

void Recorder::on_conversation(const ConversationInfo& c) {
  step(c, SpeaksKafka{});
  if (c.tls != nullptr && !c.tls->sni.empty()) add(ServerName{c.tls->sni});
  if (!in_step_) return;
  current_->followed = true;
  current_->abridged = !may_span_shards(c.server);
}

void Recorder::on_other(const ConversationInfo& c, Side /*from*/, std::string_view what, Stamp /*at*/) {
  if (!segments_ || what != "TLS") return;
  step(c, SpeaksTls{});
  if (in_step_) current_->followed = true;
}

void Recorder::begin_request(const ConversationInfo& c, const Request& request) {
  now_ = request.frame.completed;
  step(c, RequestBegan{framed(request.api_key, request.serial, request.frame), request.version, request.client_id,
                       request.client_id_null, request.header_whole, request.answer_expected});
}

void Recorder::begin_response(const ConversationInfo& c, const Response& response) {
  now_ = response.frame.completed;
  acquired_.begin_response(response);
  step(c, ResponseBegan{framed(response.api_key, response.serial, response.frame), response.matched, response.timed()});
  if (const std::string_view id = cluster_ids_.read(response); !id.empty()) add(ClusterId{id});
}

void Recorder::on_close(const ConversationInfo& c, Stamp at) {
  if (logged_.find(c) == nullptr) return;
  if (earlier(now_, at)) now_ = at;
  step(c, Closed{});
  logged_.erase(c);
  current_ = nullptr;
}

void Recorder::on_topic_id(const TopicIdSeen& seen) {
  std::array<std::uint8_t, 16> id{};
  std::copy_n(seen.id, id.size(), id.begin());
  if (in_step_ && named_.size() < Cluster::default_limit && named_.insert(id).second)
    add(TopicNamed{{kept_name(seen.name), seen.id}});
}

void Recorder::on_records(const RecordsSeen& records) {
  const bool produced = records.via == Via::produce;
  if (!details_ || !in_step_ || records.records.empty() || records.via == Via::snapshot ||
      (!produced && current_->replica))
    return;
  trace::OffsetSink sink(produced, ranges_);
  read_records(records.records, limits_, scratch_, sink);
  if (records.via == Via::share_fetch) {
    acquired_.select(records.records);
    acquired_.split(std::exchange(ranges_, {}),
                    [&sink](std::int64_t from, std::int64_t to, std::optional<bool> acquired) {
                      if (acquired.value_or(false)) sink.add(from, to);
                    });
  }
  add(trace::OffsetsSeen{produced, records.topic, records.partition, static_cast<std::uint32_t>(sink.index), ranges_});
}

void Recorder::on_fetch_asked(const FetchAsked& fetch) {
  if (!in_step_) return;
  current_->replica = fetch.replica_id >= 0;
  if (!fetch.rack.empty()) add(Rack{fetch.rack});
  if (fetch.isolation == 1) add(ReadCommitted{});
  add(FetchRequest{fetch.kind, fetch.replica_id, fetch.max_wait_ms,
                   fetch.named.size() == 1 ? fetch.named.front().topic : TopicRef()});
}

void Recorder::on_fetch_answered(const FetchAnswered& answer) {
  if (details_) add(FetchResponse{answer.session});
}

void Recorder::on_batch(const BatchSeen& seen) {
  const Batch& b = seen.batch;
  // Only transactions need fetched batches, but then all of the partition: a gap might hide a marker.
  if (seen.via != Via::produce) {
    const std::size_t bit =
        (cache_place(seen.topic, 32) * 61 + static_cast<std::uint32_t>(seen.partition)) % transactional_.size();
    if (b.transactional) transactional_.set(bit);
    if (!transactional_.test(bit) && !(details_ && b.producer_id >= 0)) return;
  }
  add(BatchHeader{seen.via, seen.topic, seen.partition, seen.records_before, seen.control_type, b.magic,
                  b.transactional, b.control, b.base_offset, b.max_timestamp, b.producer_id, b.producer_epoch,
                  b.batch_length, b.base_sequence, b.count, b.last_offset_delta,
                  seen.sequence != Sequence::none ? crc32c(b.payload) : 0});
}

}  // namespace kparse::analysis::parts
