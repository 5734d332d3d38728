// SPDX-License-Identifier: MIT
// KP-TOO-LARGE, KP-TOO-LARGE-SPLIT: a batch that was refused for its size, and what the client sent next.
#pragma once

#include "kparse/request_map.h"
#include "lint/family.h"
#include "lint/keys.h"
#include "lint/rule.h"
#include "lint/subject.h"

namespace kparse::lint {

struct SentBatches {
  PartitionKey key;
  std::int64_t bytes = 0, records = 0, largest = 0;  ///< of all batches that a request has for the partition
};

struct RefusedBatches : SentBatches {
  std::string topic;
  std::int32_t partition = -1;
  std::int16_t code = 0;
  Witness first;                 ///< refusal
  std::uint64_t times = 0;       ///< refused, with those that were under way
  std::uint64_t retries = 0;     ///< refused, without getting smaller
  std::int64_t next_bytes = -1;  ///< what came next; -1: nothing
  /// Requests, by connection and serial. `smaller`: one record can't be split, so what came next is another.
  std::optional<std::pair<std::uint64_t, std::uint64_t>> next, smaller;
};

class TooLargeRule : public Rule {
 public:
  TooLargeRule(Desk& d, const RuleInfo& i, const double* o) : Rule(d, i, o) { room_.same_as(family_.head().room_); }

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::fetch); }

  void end_batch(const RecordsSeen& s, const BatchFacts& b, const Error&) override {
    if (s.via != Via::produce || !frames().request) return;
    if (!field_open_) field_ = {.key = partition_key(s.topic, s.partition)};
    field_open_ = true;
    field_.bytes += static_cast<std::int64_t>(b.bytes.size());
    field_.records += b.opened ? b.records : b.batch.count;
    field_.largest = std::max(field_.largest, b.largest_record);
  }

  void end_records(const RecordsSeen& s, std::int32_t) override {
    if (s.via != Via::produce || !field_open_) return;
    field_open_ = false;
    const Request& r = *frames().request;
    if (r.answer_expected) sent_[conn()].add(r.serial, field_);
    if (refused_.empty()) return;
    const PartitionKey key = of_client(field_.key);
    RefusedBatches* const refused = refused_.find(key);
    if (!refused || r.frame.first.time_ns < refused->first.at.time_ns) return;  // sent before the refusal came
    // Two connections that were open side by side, and still are, may be those of two clients with one id.
    if (const Conn* const c = desk_.conn(refused->first.conversation);
        c && c != &conn() && !c->is_ended() && conn().opened.time_ns < refused->first.at.time_ns)
      return;
    if (field_.bytes >= refused->bytes) {
      refused->next_bytes = field_.bytes;
      refused->next = {conn().number, r.serial};
    } else if (refused->records > 1) {
      if (field_.records < refused->records) {
        tell(&TooLargeRule::splits, *refused);
        if (Stamp* const at = split_.get(key, room_)) *at = r.frame.first;
      }
      refused_.erase(key);
    } else if (!refused->smaller) {
      refused->smaller = {conn().number, r.serial};
    }
  }

  // Java sends a batch of more than one record once more as it is before it splits it.
  void on_produce_answered(const ProduceAnswered& a) override {
    const bool large = a.error == 10 || a.error == 18;
    if (!large && refused_.empty()) return;
    const PartitionKey partition = partition_key(a.topic, a.partition), key = of_client(partition);
    const std::pair request(conn().number, a.request_serial);
    RefusedBatches* refused = refused_.find(key);
    if (refused && refused->smaller == request) {
      // That it splits mustn't be all that is said where a record is lost in the end.
      const Stamp* const split = split_.find(key);
      if (large || (split && seconds_between(*split, refused->first.at) < 60)) tell(&TooLargeRule::too_large, *refused);
      refused_.erase(key);
      refused = nullptr;
    }
    if (refused) {
      refused->times += large;
      if (refused->next != request || (large && ++refused->retries < 2)) return;
      tell(&TooLargeRule::too_large, *refused);
      return refused_.erase(key);
    }
    if (!large) return;
    sent_[conn()].each(a.request_serial, [&](const SentBatches& b) {
      if (refused || b.key != partition || !(refused = refused_.get(key, room_))) return;
      static_cast<SentBatches&>(*refused) = b;
      refused->topic = topic(a.topic);
      refused->partition = a.partition;
      refused->code = a.error;
      refused->times = 1;
      refused->first = witness_of(conn(), frames().response->frame.first);
    });
  }

  void end_response(const Conn& c, const Response& r, const Error&) override { forget(c, r.serial); }
  void on_unanswered(const Conn& c, const Asked& a) override { forget(c, a.serial); }
  void on_finish(const Stamp&) override {
    for (const auto& [key, refused] : refused_) tell(&TooLargeRule::too_large, refused);
  }

 protected:
  virtual void too_large(const RefusedBatches&) {}
  virtual void splits(const RefusedBatches&) {}

 private:
  /// What comes next may come on another connection.
  [[nodiscard]] PartitionKey of_client(const PartitionKey& k) const noexcept {
    return {mixed(k.topic, client_hash(conn())), k.partition};
  }
  void tell(void (TooLargeRule::*what)(const RefusedBatches&), const RefusedBatches& b) {
    for (TooLargeRule* rule : family_) (rule->*what)(b);
  }
  void forget(const Conn& c, std::uint64_t serial) {
    if (auto* const sent = sent_.find(c)) sent->erase(serial);
  }

  Family<TooLargeRule> family_{*this, desk_, all_hooks};
  Room room_{*this, "rejected batches"};
  PerConnection<RequestMap<SentBatches>> sent_{model()};
  Bounded<PartitionKey, RefusedBatches, KeyHash> refused_;
  Bounded<PartitionKey, Stamp, KeyHash> split_;
  SentBatches field_;
  bool field_open_ = false;
};

}  // namespace kparse::lint
