// SPDX-License-Identifier: MIT
// KP-TOO-LARGE, KP-TOO-LARGE-SPLIT: batches that were refused for their size, and whether their records come again.
#pragma once

#include <list>
#include <map>
#include <optional>
#include <vector>

#include "checks/lint/engine/family.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/errors/broker_messages.h"
#include "checks/lint/records/record_marks.h"
#include "checks/lint/text/subject.h"
#include "model/cluster/partitions.h"
#include "model/error_code.h"

namespace kparse::lint {

/// All batches that a request has for one partition.
struct SentBatches {
  std::int64_t bytes = 0;  ///< 0 if the capture lacks them.
  std::int64_t records = 0, largest = 0;
  std::int64_t uncompressed = 0;  ///< Their bytes without compression; 0 if there is none.
  RecordMark first_record, last_record;
  bool is_damaged = false;  ///< Only their size is known.
  bool is_opaque = false;   ///< Their records were not all read.
};

struct RefusedBatches : SentBatches {
  std::string topic;
  model::Ref<model::Partition> partition;
  std::int16_t code = 0;
  Text quote;                 ///< Of the broker's message in the first refusal.
  Witness first;              ///< The first refusal.
  Stamp active;               ///< The newest refusal, or the newest request that may have had a part of a split.
  std::uint64_t times = 1;    ///< How often they were refused.
  std::uint64_t retries = 0;  ///< How often they were sent again whole.
  bool has_first = false, has_last = false;  ///< That record has come again in a smaller batch.
  std::int64_t records_again = 0;            ///< Of all batches since either record came again.
  bool is_abandoned = false;                 ///< The client has gone on with other records, or closed the connection.
  bool is_in_doubt = false;                  ///< The capture may hide a split.
  /// The request whose response may decide, by connection and serial: a retry, or whatever follows a single record.
  std::optional<std::pair<std::uint64_t, std::uint64_t>> next;

  [[nodiscard]] bool is_being_split() const noexcept { return (has_first || has_last) && records_again < records; }
};

class TooLargeRule : public Rule {
 public:
  TooLargeRule(Desk& d, const RuleInfo& i, const double* o) : Rule(d, i, o) {
    room_.same_as(family_.head().room_);
    if (&family_.head() == this) model().listen<&TooLargeRule::on_appended, &TooLargeRule::on_joined>(this);
  }

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::fetch) | these(Hook::begin_request); }

  void begin_request(const Conn& c, const Request& r) override {
    if (r.api_key == api_key::produce && exchange() && !exchange()->whole) doubt(c);
  }
  void on_gap(const Conn& c, const Gap& gap) override {
    if (gap.from == Side::client) doubt(c);
  }
  void on_resync(const Conn& c, Side side, std::uint64_t) override {
    if (side == Side::client) doubt(c);
  }
  void on_close(const Conn& c, const Stamp&) override {
    if (!c.from || !c.is_ended() || c.closer == c.direction_of(Side::server)) return;
    each_of(c, [&](RefusedBatches& b) { b.is_abandoned = b.is_abandoned || b.first.conversation == c.number; });
  }

  void end_batch(const RecordsSeen& s, const BatchFacts& b, const Error&) override {
    if (s.via != Via::produce) return;
    bool is_first = field_.bytes == 0;
    if (is_first) marks_.clear();
    const bool all = !refused_.empty() && refusals_of(partitions_.write(s.topic, s.partition)) != refused_.end();
    const auto use = [&](const RecordMark& mark) {
      if (std::exchange(is_first, false)) field_.first_record = mark;
      field_.last_record = mark;
      if (all) marks_.push_back(mark);
    };
    // Redaction may give equal records different filler.
    const bool is_comparable = b.complete && !conn().info->redacted;
    if (is_comparable) {
      mark_records(b, all, use);
    } else {
      use({.time = static_cast<std::uint64_t>(b.batch.base_timestamp)});  // Java keeps it in a retry or a split.
    }
    if (b.batch.codec != Codec::none && b.complete)
      field_.uncompressed += static_cast<std::int64_t>(b.bytes.size() - b.batch.payload.size() + b.batch.uncompressed);
    field_.bytes += static_cast<std::int64_t>(b.bytes.size());
    field_.records += b.complete ? b.records : b.batch.count;
    field_.largest = std::max(field_.largest, b.largest_record);
    field_.is_damaged = field_.is_damaged || !b.batch.readable;
    field_.is_opaque = field_.is_opaque || !is_comparable;
  }

  void end_records(const RecordsSeen& s, std::int32_t) override {
    const SentBatches sent = std::exchange(field_, {});
    const model::Write* const write = sent.bytes > 0 ? partitions_.write(s.topic, s.partition) : nullptr;
    if (!write) return;
    sent_[*write] = sent;
    const auto entry = refusals_of(write);
    if (entry == refused_.end()) return;
    const Stamp& now = exchange()->first;
    Refusals& refusals = entry->second;
    bool is_resend = false;
    for (RefusedBatches& b : refusals)
      if (may_follow(b)) is_resend = compare(b, sent) || is_resend;
    refusals.remove_if([&](RefusedBatches& b) {
      if (b.records == 1 || !may_follow(b)) return false;
      if (b.has_first && b.has_last && b.records_again >= b.records) {
        if (Stamp* const at = split_.get(mixed(entry->first.first, entry->first.second), room_)) *at = now;
        tell(&TooLargeRule::splits, b);
        return true;
      }
      // The parts of another refused batch may come first.
      b.is_abandoned = !is_resend;
      if (is_resend) b.active = now;
      if (seconds_between(b.active, now) < split_seconds) return false;
      give_up(b);
      return true;
    });
    if (refusals.empty()) refused_.erase(entry);
  }

  void on_appended(const model::Appended& a) {
    const bool large = a.error == error_code::message_too_large || a.error == error_code::record_list_too_large;
    if (!a.exchange || (!large && (a.error != 0 || refused_.empty()))) return;
    const Key key = key_of(a.partition);
    const SentBatches* const sent = a.write ? sent_.find(*a.write) : nullptr;
    bool is_known = false;
    if (const auto entry = refused_.find(key); entry != refused_.end() && sent) {
      entry->second.remove_if([&](RefusedBatches& b) {
        const bool is_next = b.next == std::pair(conn().number, a.exchange->serial);
        if (b.records == 1) return is_next && end_single_record(b, key, *sent, large);
        const bool is_copy = large && sent->records == b.records && sent->first_record == b.first_record &&
                             sent->last_record == b.last_record;
        if (is_known || (!is_next && !is_copy)) return false;
        is_known = true;
        return end_retry(b, a, *sent, large);
      });
      if (entry->second.empty()) refused_.erase(entry);
    }
    if (large && !is_known && (sent || !a.exchange->whole)) add(key, a, sent ? *sent : SentBatches());
  }

  void on_finish(const Stamp& end) override {
    for (auto& [key, refusals] : refused_)
      for (RefusedBatches& b : refusals) {
        b.is_abandoned = b.is_abandoned || seconds_between(b.active, end) >= split_seconds;
        give_up(b);
      }
  }

 protected:
  virtual void too_large(const RefusedBatches&) {}
  virtual void splits(const RefusedBatches&) {}

 private:
  static constexpr double split_seconds = 5;        ///< A client that splits a batch does so within this time.
  static constexpr std::size_t most_refusals = 16;  ///< For each client and partition.

  /// By client and partition, since what comes next may come on another connection.
  using Key = std::pair<std::uint64_t, std::uint32_t>;
  using Refusals = std::list<RefusedBatches>;

  [[nodiscard]] static std::uint64_t client_of(const Conn& c) noexcept { return c.from ? c.from->number : ~c.number; }
  [[nodiscard]] Key key_of(const model::Partition& p) const noexcept { return {client_of(conn()), p.index}; }
  std::map<Key, Refusals>::iterator refusals_of(const model::Write* write) {
    return write ? refused_.find(key_of(*write->partition)) : refused_.end();
  }
  template <class F>
  void each_of(const Conn& c, const F& use) {
    const std::uint64_t client = client_of(c);
    for (auto at = refused_.lower_bound({client, 0}); at != refused_.end() && at->first.first == client; ++at)
      for (RefusedBatches& b : at->second) use(b);
  }

  /// The capture lacks something that this connection's client has sent.
  void doubt(const Conn& c) {
    if (c.from) return each_of(c, [](RefusedBatches& b) { b.is_in_doubt = true; });
    for (auto& [key, refusals] : refused_)
      for (RefusedBatches& b : refusals)
        if (without_port(b.first.client) == c.client_host()) b.is_in_doubt = true;
  }

  /// Whether the current request can be the client's reaction to the refusal.
  [[nodiscard]] bool may_follow(const RefusedBatches& b) const {
    if (exchange()->first.time_ns < b.first.at.time_ns) return false;
    // Two connections that were open side by side, and still are, may be those of two clients with one id.
    const Conn* const c = desk_.conn(b.first.conversation);
    return !c || c == &conn() || c->is_ended() || conn().opened.time_ns >= b.first.at.time_ns;
  }

  /// Notes what the current request has of the refused records. Returns whether it may have any.
  bool compare(RefusedBatches& b, const SentBatches& sent) {
    const std::pair request(conn().number, exchange()->serial);
    const bool repeats = b.is_opaque || (b.records > 1 && b.first_record.content == b.last_record.content);
    const bool has_first = has_record(marks_, b.first_record, repeats);
    const bool has_last = b.is_opaque ? has_first : has_record(marks_, b.last_record, repeats);
    if (b.records == 1) {
      if (!b.next || has_first) b.next = request;
      return has_first;
    }
    if (has_first && has_last && sent.records >= b.records) {
      ++b.retries;
      b.next = request;
      return true;
    }
    b.is_in_doubt = b.is_in_doubt || b.is_opaque || sent.is_opaque;
    const bool is_part = has_first || has_last || b.is_being_split();
    b.has_first = b.has_first || has_first;
    b.has_last = b.has_last || has_last;
    if (b.has_first || b.has_last) b.records_again += sent.records;
    return is_part;
  }

  /// The batch after a single record was refused too (`large`), or stored. Returns true.
  bool end_single_record(const RefusedBatches& b, const Key& key, const SentBatches& next, bool large) {
    // KP-ERR-REFUSED reports an isolated one, but gives way to the finding about a split.
    const Stamp* const split = split_.find(mixed(key.first, key.second));
    if (large || next.bytes >= b.bytes || (split && seconds_between(*split, b.first.at) < 60))
      tell(&TooLargeRule::too_large, b);
    return true;
  }

  /// A retry was refused too (`large`), or stored. Returns whether that settles the refusal.
  bool end_retry(RefusedBatches& b, const model::Appended& a, const SentBatches& retry, bool large) {
    if (large) {
      ++b.times;
      b.active = a.at;
      // Java may send a batch as it is a few times before its split succeeds.
      if (b.retries < (seconds_between(b.first.at, a.at) < split_seconds ? 16 : 2)) return false;
    }
    b.is_in_doubt = false;
    if (large || retry.bytes >= b.bytes) tell(&TooLargeRule::too_large, b);  // Otherwise it was compressed better.
    return true;
  }

  void add(const Key& key, const model::Appended& a, const SentBatches& sent) {
    RefusedBatches b;
    static_cast<SentBatches&>(b) = sent;
    b.topic = topic(a.partition.topic->ref());
    b.partition = &a.partition;
    b.code = a.error;
    b.quote = messages_.quote({a.error, no_node, a.partition.topic->ref(), a.partition.number, {}});
    b.first = witness_of(conn(), desk_.traffic().first);
    b.active = b.first.at;
    b.is_in_doubt = sent.bytes == 0;
    if (sent.bytes == 0 || sent.is_damaged) return tell(&TooLargeRule::too_large, b);
    if (!refused_.contains(key) && !room_.beside(refused_.size())) return;
    Refusals& refusals = refused_[key];
    refusals.push_back(std::move(b));
    if (refusals.size() <= most_refusals) return;
    give_up(refusals.front());
    refusals.pop_front();
  }

  /// Reports a refusal for which no whole split was seen.
  void give_up(RefusedBatches& b) {
    const bool is_retried = b.retries > 0 && !b.has_first && !b.has_last;
    const bool is_unsplit = is_retried || (b.is_abandoned && !b.is_opaque);
    b.is_in_doubt = b.records != 1 && (b.is_in_doubt || !is_unsplit);
    tell(&TooLargeRule::too_large, b);
  }

  void on_joined(const model::PartitionsJoined& p) {
    for (auto at = refused_.begin(); at != refused_.end();) {
      if (at->first.second != p.merged.index) {
        ++at;
        continue;
      }
      for (RefusedBatches& b : at->second) b.partition = &p.kept;
      Refusals& kept = refused_[{at->first.first, p.kept.index}];
      kept.splice(kept.end(), at->second);
      at = refused_.erase(at);
    }
  }
  void tell(void (TooLargeRule::*what)(const RefusedBatches&), const RefusedBatches& b) {
    for (TooLargeRule* rule : family_) (rule->*what)(b);
  }

  model::Partitions& partitions_ = model().part<model::Partitions>();
  Family<TooLargeRule> family_{*this, desk_, all_hooks};
  Room room_{*this, "rejected batches"};
  model::PerWrite<SentBatches> sent_{model()};
  std::map<Key, Refusals> refused_;
  Bounded<std::uint64_t, Stamp> split_;
  SentBatches field_;
  std::vector<RecordMark> marks_;  ///< Of the current field, if its client has refusals for the partition.
  BrokerMessages messages_{desk_};
};

}  // namespace kparse::lint
