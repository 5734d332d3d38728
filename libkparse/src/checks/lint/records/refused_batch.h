// SPDX-License-Identifier: MIT
// KP-TOO-LARGE, KP-TOO-LARGE-SPLIT: a batch that was refused for its size, and what the client sent next.
#pragma once

#include "checks/lint/errors/broker_messages.h"
#include "checks/lint/engine/family.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "kparse/crc.h"
#include "kparse/record_walk.h"
#include "model/error_code.h"
#include "model/cluster/partitions.h"

namespace kparse::lint {

struct SentBatches {
  std::int64_t bytes = 0, records = 0, largest = 0;  ///< of all batches that a request has for the partition; 0: cut
  std::int64_t uncompressed = 0;   ///< Their bytes without compression; 0 if there is none.
  std::uint64_t first_record = 0;  ///< See hash_of_first_record().
};

/// Of its timestamp, and the size and both ends of its key and value. Some releases of Java lose the headers in a split.
[[nodiscard]] inline std::uint64_t hash_of_first_record(const Batch& batch) noexcept {
  const Bytes records = batch.opened;
  if (batch.magic < 2) {
    // A message's CRC covers all of it.
    constexpr auto crc = detail::message_format::crc;
    if (batch.codec == Codec::none) return batch.crc;
    return records.size() >= crc.end ? crc.read(records) : 0;
  }
  auto hash = static_cast<std::uint64_t>(batch.base_timestamp);
  Record first;
  std::int64_t time = 0;
  std::int32_t delta = 0;
  if (records.empty() || !detail::read_record<false>(records.data(), records.data() + records.size(), first, time, delta))
    return hash;
  for (const Bytes part : {first.key, first.value}) {
    const std::size_t sampled = std::min<std::size_t>(part.size(), 64);
    if (sampled > 0) hash = mixed(hash, std::uint64_t{crc32c(part.first(sampled))} << 32 | crc32c(part.last(sampled)));
    hash = mixed(hash, part.size());
  }
  return hash;
}

struct RefusedBatches : SentBatches {
  std::string topic;
  model::Ref<model::Partition> partition;
  std::int16_t code = 0;
  Text quote;                    ///< Of the broker's message in the first refusal.
  Witness first;                 ///< refusal
  std::uint64_t times = 0;       ///< refused, with those that were under way
  std::uint64_t retries = 0;     ///< refused, without getting smaller
  std::int64_t next_bytes = -1;  ///< what came next; -1: nothing
  /// Requests, by connection and serial. `smaller`: one record can't be split, so what came next is another.
  std::optional<std::pair<std::uint64_t, std::uint64_t>> next, smaller;
};

class TooLargeRule : public Rule {
 public:
  TooLargeRule(Desk& d, const RuleInfo& i, const double* o) : Rule(d, i, o) {
    room_.same_as(family_.head().room_);
    if (&family_.head() == this) model().listen<&TooLargeRule::on_appended, &TooLargeRule::on_joined>(this);
  }

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::fetch); }

  void end_batch(const RecordsSeen& s, const BatchFacts& b, const Error&) override {
    if (s.via != Via::produce) return;
    if (field_.bytes == 0) field_.first_record = hash_of_first_record(b.batch);
    if (b.batch.codec != Codec::none && b.complete)
      field_.uncompressed += static_cast<std::int64_t>(b.bytes.size() - b.batch.payload.size() + b.batch.uncompressed);
    field_.bytes += static_cast<std::int64_t>(b.bytes.size());
    field_.records += b.opened ? b.records : b.batch.count;
    field_.largest = std::max(field_.largest, b.largest_record);
  }

  void end_records(const RecordsSeen& s, std::int32_t) override {
    const SentBatches sent = std::exchange(field_, {});
    const model::Write* const write = sent.bytes > 0 ? partitions_.write(s.topic, s.partition) : nullptr;
    if (!write) return;
    sent_[*write] = sent;
    const Asked& r = *exchange();
    const Key key = key_of(*write->partition);
    RefusedBatches* const refused = find(key);
    if (!refused || r.first.time_ns < refused->first.at.time_ns) return;  // sent before the refusal came
    // Two connections that were open side by side, and still are, may be those of two clients with one id.
    if (const Conn* const c = desk_.conn(refused->first.conversation);
        c && c != &conn() && !c->is_ended() && conn().opened.time_ns < refused->first.at.time_ns)
      return;
    if (sent.first_record == refused->first_record && sent.records < refused->records) {
      tell(&TooLargeRule::splits, *refused);
      if (Stamp* const at = split_.get(mixed(key.first, key.second), room_)) *at = r.first;
      refused_.erase(key);
    } else if (sent.bytes >= refused->bytes) {
      refused->next_bytes = sent.bytes;
      refused->next = {conn().number, r.serial};
    } else if (refused->records > 1) {
      // The parts of another refused batch may come first, or the same records with better compression.
      if (sent.first_record == refused->first_record) {
        refused_.erase(key);
      } else if (seconds_between(refused->first.at, r.first) >= split_seconds) {
        tell(&TooLargeRule::too_large, *refused);
        refused_.erase(key);
      }
    } else if (!refused->smaller) {
      refused->smaller = {conn().number, r.serial};
    }
  }

  // Java may send a batch of several records as it is a few times before its split succeeds.
  void on_appended(const model::Appended& a) {
    const bool large = a.error == error_code::message_too_large || a.error == error_code::record_list_too_large;
    if (!a.exchange || (!large && refused_.empty())) return;
    const Key key = key_of(a.partition);
    const std::pair request(conn().number, a.exchange->serial);
    RefusedBatches* refused = find(key);
    if (refused && refused->smaller == request) {
      // That it splits mustn't be all that is said where a record is lost in the end.
      const Stamp* const split = split_.find(mixed(key.first, key.second));
      if (large || (split && seconds_between(*split, refused->first.at) < 60)) tell(&TooLargeRule::too_large, *refused);
      refused_.erase(key);
      refused = nullptr;
    }
    if (refused) {
      refused->times += large;
      if (refused->next != request || (!large && a.error != 0)) return;
      const bool may_split = refused->records > 1 && seconds_between(refused->first.at, a.at) < split_seconds;
      if (large && ++refused->retries < (may_split ? 16 : 2)) return;
      tell(&TooLargeRule::too_large, *refused);
      refused_.erase(key);
      return;
    }
    const SentBatches* const sent = large && a.write ? sent_.find(*a.write) : nullptr;
    const bool cut = large && !sent && !a.exchange->whole;
    if (!cut && (!sent || !room_.beside(refused_.size()))) return;
    refused = &refused_[key];
    if (sent) static_cast<SentBatches&>(*refused) = *sent;
    refused->topic = topic(a.partition.topic->ref());
    refused->partition = &a.partition;
    refused->code = a.error;
    refused->quote = messages_.quote({a.error, no_node, a.partition.topic->ref(), a.partition.number, {}});
    refused->times = 1;
    refused->first = witness_of(conn(), desk_.traffic().first);
    if (cut) tell(&TooLargeRule::too_large, refused_.extract(key).mapped());
  }

  void on_finish(const Stamp&) override {
    for (const auto& [key, refused] : refused_) tell(&TooLargeRule::too_large, refused);
  }

 protected:
  virtual void too_large(const RefusedBatches&) {}
  virtual void splits(const RefusedBatches&) {}

 private:
  static constexpr double split_seconds = 5;  ///< A client that splits a batch does so within this time.

  /// By partition and client, since what comes next may come on another connection.
  using Key = std::pair<std::uint32_t, std::uint64_t>;
  [[nodiscard]] Key key_of(const model::Partition& p) const noexcept {
    return {p.index, conn().from ? conn().from->number : ~conn().number};
  }
  RefusedBatches* find(const Key& key) {
    const auto found = refused_.find(key);
    return found != refused_.end() ? &found->second : nullptr;
  }
  void on_joined(const model::PartitionsJoined& p) {
    for (auto at = refused_.lower_bound({p.merged.index, 0}); at != refused_.end() && at->first.first == p.merged.index;) {
      auto entry = refused_.extract(at++);
      entry.key().first = p.kept.index;
      entry.mapped().partition = &p.kept;
      refused_.insert(std::move(entry));
    }
  }
  void tell(void (TooLargeRule::*what)(const RefusedBatches&), const RefusedBatches& b) {
    for (TooLargeRule* rule : family_) (rule->*what)(b);
  }

  model::Partitions& partitions_ = model().part<model::Partitions>();
  Family<TooLargeRule> family_{*this, desk_, all_hooks};
  Room room_{*this, "rejected batches"};
  model::PerWrite<SentBatches> sent_{model()};
  std::map<Key, RefusedBatches> refused_;
  Bounded<std::uint64_t, Stamp> split_;
  SentBatches field_;
  BrokerMessages messages_{desk_};
};

}  // namespace kparse::lint
