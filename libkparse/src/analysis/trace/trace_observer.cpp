// SPDX-License-Identifier: MIT
#include "analysis/trace/trace_observer.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "analysis/common/topic_names.h"
#include "protocol/decode/message_secrets.h"
#include "protocol/headers/trace_context.h"
#include "protocol/records/record_mask.h"
#include "kparse/analysis/summary.h"
#include "kparse/record_walk.h"
#include "base/support/ascii.h"
#include "base/support/saturate.h"
#include "base/support/extract_inputs.h"
#include "base/support/stored_hash.h"
#include "protocol/schema/credentials.h"

namespace kparse::analysis::trace {

namespace {

/// A long key loses its credentials first, because the cut could remove what shows them to be such.
std::string shortened_key(std::string_view key) {
  constexpr std::size_t longest = 256;
  std::string masked;
  if (key.size() > longest && mask_value({}, bytes_of(key), masked)) key = masked;
  return std::string(clipped(key, longest));
}

Options prepared(Options o, const model::Budget& budget) {
  if (o.by == Options::By::key && !o.only.empty()) o.keys.push_back(o.only);
  for (std::size_t* limit : {&o.max_written, &o.max_read, &o.max_marked, &o.max_actors, &o.delays.window,
                             &o.delays.partitions, &o.delays.rows})
    *limit = budget.rows(std::min<std::size_t>(*limit, INT32_MAX));
  return o;
}

}  // namespace

TraceObserver::TraceObserver(Model& model, const Options& options, std::optional<RecordChoice> choice)
    : model_(model),
      options_(prepared(options, model.budget())),
      choice_(std::move(choice)),
      clients_(options_.max_actors),
      join_(options_.delays) {
  options_.records.verify_crc = !options_.delays_only;
  model.listen<&TraceObserver::on_appended>(this);
  if (!options_.delays_only) outcomes_.follow(model);
}

void TraceObserver::begin_frame() {
  if (join_.full()) join_.make_room(labels_of(topics_), clients_.actors_of_readers());
  connection_ = &connections_[*context_.connection];
  if (connection_->broker == 0)
    connection_->broker = static_cast<std::uint32_t>(stored_hash(context_.connection->server()));
  if (connection_->reader != none) clients_.note_activity(connection_->reader, context_.at);
}

void TraceObserver::begin_request(const ConversationInfo&, const Request&) {
  begin_frame();
  if (context_.new_client) connection_->actor = connection_->reader = none;
}

void TraceObserver::begin_response(const ConversationInfo&, const Response& response) {
  begin_frame();
  acquired_->begin_response(response);
  aborted_->begin_message(response.api != nullptr ? response.api->response : nullptr, response.version, response.body);
  fetched_.clear();
  batches_.clear();
  trimmed_ = 0;
  share_group_.clear();
}

std::uint32_t TraceObserver::actor() {
  if (connection_->actor == none) connection_->actor = clients_.actor(person_of(*context_.connection));
  return connection_->actor;
}

bool TraceObserver::mark(const Record& r, const DecodedValue& key, const std::string& trace_id,
                         std::string& out) const {
  if (options_.tombstones && r.value.data() != nullptr) return false;
  switch (options_.by) {
    case Options::By::offset:
      return false;
    case Options::By::key:
      out = r.key.data() ? shortened_key(key.decoded() ? key.text() : text(r.key)) : "null";
      if (options_.keys.empty()) return r.key.data() != nullptr;
      // A long key is shown shortened, and may be copied from there.
      return wanted_keys_.matches_key(r.key, key) || std::ranges::count(options_.keys, out) > 0;
    case Options::By::trace_id:
      if (trace_id.empty()) return false;
      out = trace_id;
      return options_.only.empty() || is_trace(options_.only, trace_id);
  }
  return false;
}

void TraceObserver::add_mark(const PartitionKey& key, std::int64_t offset, std::size_t written, std::string&& text) {
  if (marked_.size() >= options_.max_marked) {
    ++marked_out_;
    return;
  }
  const auto [it, fresh] = mark_numbers_.try_emplace(std::move(text), static_cast<std::uint32_t>(seen_.marks.size()));
  const std::string& key_or_id = it->first;
  if (fresh)
    seen_.marks.push_back(holds_credential(key_or_id, Forms::likely) ? without_secrets(key_or_id, {}, SIZE_MAX) : key_or_id);
  marked_.push_back({.partition = key, .offset = offset, .written = written, .mark = it->second});
}

/// Takes the records of one field.
struct RecordTaker : OffsetSink {
  TraceObserver& self;
  const PartitionKey key;
  const RecordsSeen& field;
  const bool reads_all = !self.options_.delays_only;
  std::int64_t timestamp = -1;
  Batch first;

  RecordTaker(TraceObserver& s, const PartitionKey& k, const RecordsSeen& f, bool p)
      : OffsetSink(p, s.ranges_), self(s), key(k), field(f) {}

  bool begin_batch(const Batch& b) {
    if (b.transactional && !b.control && self.options_.is_aborted &&
        self.options_.is_aborted(*self.context_.connection->info, self.context_.at, field, b)) {
      consecutive = false;  // Otherwise end_batch() would add its offsets.
      return false;
    }
    return OffsetSink::begin_batch(b) || (reads_all && !b.control);
  }
  void record(const Batch& b, const Record& r) {
    if (index == 0) timestamp = r.timestamp;
    if (reads_all) note_context(b, r);
    OffsetSink::record(b, r);
  }
  void end_batch(const Batch& b, const Error& error) {
    OffsetSink::end_batch(b, error);
    if (!produced) return self.add_batch(key, field, b);
    if (b.position == 0) first = b;
  }

  void note_context(const Batch& b, const Record& r) {
    const TraceContext context = trace_context_of(r);
    const bool redacted = self.context_.connection->info->redacted;
    std::string mark;
    ValueDecoder* const decoder = self.options_.by == Options::By::key ? self.options_.records.values : nullptr;
    const bool marked = !redacted && self.mark(r, decode_part(decoder, field.topic.name, b, r, RecordPart::key), context.id, mark);
    Totals::Kind kind = context.any ? Totals::Kind::invalid_context : Totals::Kind::without_context;
    if (context.valid && !redacted) kind = Totals::Kind::valid_context;
    self.totals_.add_record(r.offset, marked || !self.totals_.by_mark() ? kind : Totals::Kind::other_key);
    if (!marked) return;
    self.add_mark(key, produced ? index : r.offset, produced ? self.seen_.written.size() : ~std::size_t{0},
                  std::move(mark));
  }
};

void TraceObserver::on_records(const RecordsSeen& r) {
  const bool produced = r.via == Via::produce;
  if (r.records.empty() || r.via == Via::snapshot || (!produced && context_.connection->replica_id >= 0)) return;
  const PartitionKey key = key_for(r.topic, r.partition);
  RecordTaker taker(*this, key, r, produced);
  if (!options_.delays_only) totals_.begin_field(key, produced, !choice_ || choice_->has_current());
  if (r.via == Via::share_fetch) acquired_->select(r.records);
  read_records(r.records, options_.records, *scratch_, taker);
  if (produced) add_produced(r.topic, key, static_cast<std::uint32_t>(taker.index), taker.timestamp, taker.first);
}

void TraceObserver::on_offsets(const OffsetsSeen& seen) {
  const PartitionKey key = key_for(seen.topic, seen.partition);
  seen.produced ? add_produced(seen.topic, key, seen.count, -1) : add_ranges(key, seen.ranges);
}

void TraceObserver::add_ranges(const PartitionKey& key, std::span<const OffsetRange> ranges) {
  for (const OffsetRange& range : ranges) {
    if (!fetched_.empty() && fetched_.back().partition == key && fetched_.back().to == range.from - 1) {
      fetched_.back().to = range.to;
    } else {
      fetched_.push_back({.partition = key, .from = range.from, .to = range.to});
    }
  }
}

void TraceObserver::add_batch(const PartitionKey& key, const RecordsSeen& field, const Batch& batch) {
  using enum model::FateEvidence::Source;
  const bool shared = field.via == Via::share_fetch;
  const auto index = options_.delays_only || ranges_.empty() ? none : static_cast<std::uint32_t>(batches_.size());
  // A Fetch response counts as unmatched until on_partition_fetched().
  if (index != none)
    batches_.emplace_back(batch, model::FateEvidence{.source = shared ? share_fetch : unmatched,
                                                     .repeated = context_.connection->info->proxy_leg,
                                                     .listed_as_aborted = batch.transactional &&
                                                                          aborted_->contains(&field.records[batch.position])});
  if (shared) {
    acquired_->split(ranges_, [&](std::int64_t from, std::int64_t to, std::optional<bool> acquired) {
      fetched_.push_back({key, from, to, true, acquired, index});
    });
  } else if (index == none) {
    add_ranges(key, ranges_);
  } else {
    for (const OffsetRange& range : ranges_) fetched_.push_back({key, range.from, range.to, false, {}, index});
  }
  ranges_.clear();
}

Fate TraceObserver::fate_at(const Fetched& fetched, std::int64_t offset) const noexcept {
  const auto& [batch, common] = batches_[fetched.batch];
  model::FateEvidence evidence = common;
  evidence.acquired = fetched.acquired;
  return model::fate_of(evidence, batch, offset);
}

void TraceObserver::add_produced(const TopicRef& topic, const PartitionKey& key, std::uint32_t count,
                                 std::int64_t timestamp, const Batch& first) {
  std::uint32_t listed = none;
  if (!options_.delays_only && seen_.written.size() >= options_.max_written) {
    ++written_out_;
  } else if (!options_.delays_only) {
    listed = static_cast<std::uint32_t>(seen_.written.size());
    seen_.written.push_back({.partition = key,
                             .count = count,
                             .actor = actor(),
                             .broker = connection_->broker,
                             .first = context_.first,
                             .at = context_.at,
                             .timestamp = timestamp,
                             .whole = context_.whole});
    if (choice_) choice_->add(seen_.written.back());
  }
  const Totals::Sent selected = totals_.end_produced(count);
  const model::Write* const write = partitions_.write(topic, key.partition);
  if (write == nullptr) return;
  auto header = listed != none ? std::make_shared<const Batch>(first) : nullptr;
  waiting_[*write] = {count, listed, {context_.first, context_.at, context_.whole}, selected, std::move(header)};
}

void TraceObserver::on_appended(const model::Appended& a) {
  Waiting* const w = a.write ? waiting_.find(*a.write) : nullptr;
  const std::uint32_t count = w ? std::exchange(w->count, 0) : 0;
  if (count == 0) return;
  totals_.add_result(w->selected, a.error != 0, a.base_offset);
  if (a.error != 0 && w->listed != none) seen_.written[w->listed].count = 0;
  if (a.error != 0 || a.base_offset < 0) return;
  // A consumer can receive a batch before its producer times out and resends it.
  if (const model::Attempt* const first = sequences_.first_attempt(*a.write)) w->sent = *first;
  const std::int64_t last = saturated_sum(a.base_offset, count - 1);
  join_.add_produced(key_of(a.partition), {a.base_offset, last, w->sent.at.time_ns, connection_->broker, w->sent.whole});
  if (w->listed == none) return;
  Written& listed = seen_.written[w->listed];
  listed.partition = key_of(a.partition);
  listed.first = w->sent.first;
  listed.at = w->sent.at;
  listed.whole = w->sent.whole;
  listed.base = a.base_offset;
  listed.answered_ns = context_.at.time_ns;
  const Batch& batch = *w->batch;
  listed.fate = model::fate_of({.error = a.error}, batch, a.base_offset);
  if (listed.fate == Fate::unknown)
    undecided_.push_back({w->listed, TransactionOutcomes::writer_in(a.partition.topic->ref(), a.partition.number,
                                                                    a.connection.server(), batch.producer_id,
                                                                    batch.producer_epoch)});
}

void TraceObserver::on_group_call(const GroupCall& c) {
  if (c.group.empty()) return;
  // Of KIP-848, an epoch below 0 leaves.
  const bool leaves = c.kind == GroupCall::Kind::leave || (c.group_kind != GroupKind::classic && c.generation < 0);
  clients_.note_membership(person_of(*context_.connection), c.group, context_.at, leaves);
}

// A batch comes whole, and the client skips the records before its fetch offset. Partitions are reported in the order
// of their records fields.
void TraceObserver::on_partition_fetched(const PartitionFetched& p) {
  if (trimmed_ == fetched_.size()) return;
  const PartitionKey key = key_for(p.topic, p.partition);
  const std::int64_t fetch_offset = options_.delays_only ? p.asked_offset : connection_->fetches.fetch_offset(p);
  for (; trimmed_ < fetched_.size() && fetched_[trimmed_].partition == key; ++trimmed_) {
    Fetched& f = fetched_[trimmed_];
    f.from = std::max(f.from, p.asked_offset);
    if (f.batch == none) continue;
    model::FateEvidence& evidence = batches_[f.batch].second;
    evidence.source = model::FateEvidence::Source::fetch;
    evidence.fetch_offset = fetch_offset;
  }
}

void TraceObserver::on_share_acquired(const ShareAcquired& s) {
  if (share_group_.empty()) share_group_ = clipped(s.group);
}

void TraceObserver::end_response(const ConversationInfo&, const Response&, const Error&) {
  if (!fetched_.empty()) add_fetched();
  if (!options_.delays_only)
    totals_.end_response(choice_ && choice_->by_group() ? connection_->reader : Totals::any_reader);
}

void TraceObserver::add_fetched() {
  if (!share_group_.empty()) clients_.note_membership(person_of(*context_.connection), share_group_, context_.at, false);
  if (connection_->reader == none) connection_->reader = clients_.add_reader(actor(), context_.at);
  const std::uint32_t reader = connection_->reader;
  for (const Fetched& f : fetched_) {
    if (f.from > f.to) continue;
    if (f.acquired.value_or(!f.shared) && (!choice_ || choice_->has_current())) {
      totals_.each_selected(f.partition, {f.from, f.to}, [&](std::int64_t from, std::int64_t to) {
        join_.add_fetched(f.partition, {from, to, context_.at.time_ns, connection_->broker, context_.whole}, reader);
      });
    }
    if (f.batch == none) continue;
    Read read{f.partition, f.from, f.to, reader, connection_->broker, context_.first, context_.at, context_.whole,
              f.shared, f.acquired, fate_at(f, f.from)};
    // The fate changes at most once: at the fetch offset or, if that is unknown, at the batch's last record.
    if (const Fate last = fate_at(f, f.to); last != read.fate) {
      const std::int64_t fetch_offset = batches_[f.batch].second.fetch_offset;
      read.to = (fetch_offset >= 0 ? fetch_offset : f.to) - 1;
      add_read(read);
      std::tie(read.from, read.to, read.fate) = std::tuple(read.to + 1, f.to, last);
    }
    add_read(read);
  }
}

void TraceObserver::add_read(const Read& read) {
  if (read.fate == Fate::skipped && !read.shared) return;
  const auto rest_of = [](const Read& r) {
    return std::tie(r.partition, r.actor, r.at.file, r.at.packet, r.first.packet, r.shared, r.acquired, r.fate);
  };
  if (!seen_.read.empty() && seen_.read.back().to == read.from - 1 && rest_of(seen_.read.back()) == rest_of(read)) {
    seen_.read.back().to = read.to;
  } else if (seen_.read.size() >= options_.max_read) {
    ++read_out_;
  } else {
    seen_.read.push_back(read);
    if (choice_) choice_->add(read);
  }
}

void TraceObserver::decide_transactions() {
  if (undecided_.empty()) return;
  Summary named;
  set_topic_names(model_.cluster(), &topics_, named);
  outcomes_.resolve(named.topic_names, model::placement_of(model_));
  Batch in_transaction;
  in_transaction.transactional = true;
  for (Undecided& one : undecided_) {
    Written& written = seen_.written[one.listed];
    const model::FateEvidence evidence{.transaction = outcomes_.of(std::move(one.writer), written.base, -1), .error = 0};
    written.fate = model::fate_of(evidence, in_transaction, written.base);
  }
}

bool TraceObserver::wanted(TopicNumber n) const {
  const TopicLabel& label = seen_.names.label(n);
  return wanted_topics_.matches_label(label.name, label.id);
}

void TraceObserver::finish_lists(const std::vector<std::uint32_t>& actors_of_readers) {
  TraceSeen& s = seen_;
  for (const Marked& m : marked_) {
    std::int64_t offset = m.offset;
    if (m.written != ~std::size_t{0}) {
      if (m.written >= s.written.size() || s.written[m.written].base < 0 || s.written[m.written].count == 0) continue;
      offset = saturated_sum(offset, s.written[m.written].base);
    }
    s.marked.emplace(std::pair{s.names.same(m.partition), offset}, m.mark);
  }
  std::erase_if(s.written, [&](const Written& w) { return w.base < 0 || w.count == 0 || !wanted(w.partition.topic); });
  std::erase_if(s.read, [&](const Read& r) { return !wanted(r.partition.topic); });
  for (Written& w : s.written) w.partition = s.names.same(w.partition);
  for (Read& r : s.read) {
    r.partition = s.names.same(r.partition);
    r.actor = actors_of_readers[r.actor];
  }
  std::stable_sort(s.written.begin(), s.written.end(), [&](const Written& a, const Written& b) {
    return a.partition == b.partition ? a.base < b.base : s.names.before(a.partition, b.partition);
  });
  std::stable_sort(s.read.begin(), s.read.end(), [&](const Read& a, const Read& b) {
    if (a.partition != b.partition) return s.names.before(a.partition, b.partition);
    return a.from != b.from ? a.from < b.from : earlier(a.at, b.at);
  });
}

void TraceObserver::finish(Summary& summary) {
  TraceSeen& s = seen_;
  topics_.learn_names();
  decide_transactions();
  if (has_topics_ || !options_.delays_only) s.names = labels_of(topics_);
  s.redacted = extract_mark::of_inputs(summary.run).content;
  s.grouped = options_.by != Options::By::offset;
  const std::vector<std::uint32_t> actors_of_readers = clients_.actors_of_readers();
  s.actors = std::move(clients_.actors());
  finish_lists(actors_of_readers);
  totals_.finish(s, [&](TopicNumber topic, std::uint32_t reader) {
    if (!choice_ || !choice_->by_group()) return wanted(topic);
    return wanted(topic) && reader != none && choice_->has_group(s.actors[actors_of_readers[reader]]);
  });
  s.delays = join_.finish(s.names, actors_of_readers);
  std::erase_if(s.delays, [&](const Delay& d) { return !wanted(d.topic); });
  if (choice_) choice_->apply(s);
  std::ranges::stable_sort(s.delays, {}, [&](const Delay& d) {
    const Actor& a = s.actors[d.actor];
    return std::tie(s.names.label(d.topic).shown(), a.who.client_id, a.who.address, a.group);
  });
  s.limits = {{"written batches", options_.max_written, written_out_},
              {"stretches of read records", options_.max_read, read_out_},
              {"keys and trace ids", options_.max_marked, marked_out_},
              {"clients", options_.max_actors, clients_.left_out()}};
  for (const TableLimit& limit : join_.limits()) s.limits.push_back(limit);
  if (totals_.limit().left_out > 0) s.limits.push_back(totals_.limit());
  add_model_limits(s.limits, model_);
  Shard& shard = summary.shards.back();
  (options_.delays_only ? shard.delays : shard.trace) = std::move(seen_);
}

}  // namespace kparse::analysis::trace
