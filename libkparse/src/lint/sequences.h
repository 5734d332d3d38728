// SPDX-License-Identifier: MIT
// Sequence numbers of idempotent producers, as brokers check them. Source: KIP-98, KIP-360; Kafka's
// ProducerStateManager and TransactionManager.
#pragma once

#include <algorithm>
#include <array>
#include <string>

#include "kparse/api_key.h"
#include "kparse/request_map.h"
#include "kparse/schema.h"
#include "lint/family.h"
#include "lint/keys.h"
#include "lint/rule.h"
#include "lint/subject.h"

namespace kparse::lint {

struct SequenceVerdict {
  enum class What : std::uint8_t {
    fine,
    repeated,  ///< Sequence::repeated
    changed,   ///< Sequence::changed, where the broker may still have the earlier batch
    wrong,     ///< `due` was due
  };
  What what = What::fine;
  std::int32_t due = 0;
};

struct WrongSequence {
  std::string topic;
  std::int32_t partition = -1;
  std::int64_t producer = -1;
  std::int16_t epoch = -1;
  std::int32_t sequence = 0, due = 0;
  Stamp at;
};

/// A rule that follows producers. What can't be known (a gap in the capture, another broker's connections, what a
/// client does after a refusal) is fine.
class SequenceRule : public Rule {
 public:
  SequenceRule(Desk& d, const RuleInfo& i, const double* o) : Rule(d, i, o) {
    room_for_producers_.same_as(family_.head().room_for_producers_);
    room_for_ids_.same_as(family_.head().room_for_ids_);
    room_for_batches_.same_as(family_.head().room_for_batches_);
  }

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::fetch) | these(Hook::end_request); }

  void on_batch(const BatchSeen& b) override {
    const Request* const r = frames().request;
    const Batch& batch = b.batch;
    if (b.via != Via::produce || !r || batch.magic < 2 || batch.control || batch.producer_id < 0 || batch.count <= 0 ||
        batch.base_sequence < 0)
      return;
    const bool named = !b.topic.name.empty();
    // A producer counts on when its topic is made anew: the name counts.
    const Key key{named_key(b.topic, b.partition), batch.producer_id, client_hash(conn())};
    // What was sent before the id had its name.
    const Producer* const unnamed =
        named && b.topic.id ? producers_.find({partition_key(b.topic, b.partition), key.producer, key.client})
                            : nullptr;
    Producer* const p = producers_.get(key, room_for_producers_);
    if (!p) return;
    if (unnamed && p->batches == 0) {
      *p = *unnamed;
      p->loose = true;  // answers that are still due won't find it
    }
    const bool elsewhere = p->batches > 0 && p->conn != conn().number, after_refusal = p->loose;
    // Frames of a connection that was joined in the middle may be told long after they came.
    if (elsewhere && r->frame.first.time_ns < p->at_ns && !find(*p, batch)) return;
    const SequenceVerdict v = judge(*p, batch, b.sequence, named && !unnamed);
    // What went between may have gone to another leader, or been lost with a connection's end: the broker knows.
    const bool doubtful = elsewhere || after_refusal || r->frame.first.time_ns - p->at_ns > long_pause_ns;
    ++p->batches;
    Sent* s = find(*p, batch);
    const std::int32_t doubted = s && !s->done && !s->refused ? s->doubted : -1;
    const bool follows_rejection = s && s->rejected;
    if (!s) s = &p->sent[p->next_place++ % p->sent.size()];
    *s = {.base = batch.base_sequence, .count = batch.count, .order = p->batches};
    const std::pair request(conn().number, r->serial);
    if (std::exchange(request_, request) != request) batches_ = 0;
    const bool kept = room_for_batches_.beside(batches_++);  // each partition of the answer looks at all of them
    if (kept) waiting_[conn()].add(r->serial, {key, p->batches});
    p->conn = conn().number;
    p->at_ns = std::max(p->at_ns, r->frame.first.time_ns);
    const auto in_place_of = [&](std::int32_t due) {
      return WrongSequence{topic(b.topic),      b.partition, batch.producer_id, batch.producer_epoch,
                           batch.base_sequence, due,         r->frame.first};
    };
    const auto doubt = [&](std::int32_t due, std::optional<std::uint64_t> lost_so_far) {
      s->doubted = due;
      if (kept) doubts_[conn()].add(r->serial, {in_place_of(due), partition_key(b.topic, b.partition), lost_so_far});
    };
    if (v.what == SequenceVerdict::What::wrong) {
      doubtful ? doubt(v.due, losses()) : tell(in_place_of(v.due));
    } else if (v.what != SequenceVerdict::What::fine) {
      if (doubted >= 0) doubt(doubted, std::nullopt);
      if (v.what == SequenceVerdict::What::repeated && follows_rejection) return;  // not a second copy
      for (SequenceRule* rule : family_) rule->judged(b, v);
    }
  }

  void on_produce_answered(const ProduceAnswered& a) override {
    const auto* const waiting = waiting_.find(conn());
    if (!waiting) return;
    if (const auto* const doubts = doubts_.find(conn()); doubts && refused_for_good(a.error)) {
      doubts->each(a.request_serial, [&](const Doubt& d) {
        if (d.partition == partition_key(a.topic, a.partition)) tell(d.wrong);
      });
    }
    const PartitionKey partition = named_key(a.topic, a.partition);
    waiting->each(a.request_serial, [&](const auto& sent) {
      const auto& [key, order] = sent;
      if (key.partition != partition) return;
      Producer* const p = producers_.find(key);
      if (!p) return;
      if (a.error != 0) {
        p->loose = true;
        p->loose_from = p->batches;
        for (Sent& s : p->sent) {
          if (s.order != order) continue;
          s.refused = refused_for_good(a.error);
          s.rejected = !may_be_written(a.error);
        }
      } else {
        for (Sent& s : p->sent) {
          if (s.order != order) continue;
          s.done = true;
          p->acked = after(s.base, s.count);
        }
        if (order > p->loose_from) p->loose = false;
      }
    });
  }

  void on_txn_answer(const TxnCall& asked, const TxnAnswer& a) override {
    const bool gives = asked.kind == TxnCall::Kind::init || asked.kind == TxnCall::Kind::end;
    if (!gives || a.error != 0 || a.producer_id < 0) return;
    if (Init* const i =
            inits_.get(mixed(client_hash(conn()), static_cast<std::uint64_t>(a.producer_id)), room_for_ids_))
      *i = {.epoch = a.producer_epoch, .losses = losses(), .at_ns = frames().response->frame.first.time_ns};
  }

  void end_request(const Conn&, const Request& r, const Error& e) override {
    if (r.api_key == api_key::produce && (e || !r.frame.whole())) ++losses();
  }
  void end_response(const Conn& c, const Response& r, const Error&) override {
    if (auto* const waiting = waiting_.find(c)) waiting->erase(r.serial);
    if (auto* const doubts = doubts_.find(c)) doubts->erase(r.serial);
  }
  void on_unanswered(const Conn& c, const Asked& a) override {
    if (auto* const waiting = waiting_.find(c)) waiting->erase(a.serial);
  }
  void on_gap(const Conn& c, const Gap&) override { lost(c); }
  void on_resync(const Conn& c, Side, std::uint64_t) override { lost(c); }
  void on_close(const Conn& c, const Stamp&) override {
    if (const auto* const doubts = doubts_.find(c); doubts && c.is_ended()) {
      doubts->each([&](std::uint64_t, const Doubt& d) {
        if (d.losses == losses()) tell(d.wrong);
      });
    }
  }

 protected:
  virtual void judged(const BatchSeen&, const SequenceVerdict&) {}  ///< repeated or changed
  virtual void wrong(const WrongSequence&) {}

 private:
  struct Key {
    PartitionKey partition;
    std::int64_t producer = -1;
    std::uint64_t client = 0;  ///< two clusters may have given the same id
    friend bool operator==(const Key&, const Key&) = default;
  };
  struct Hash {
    std::size_t operator()(const Key& k) const noexcept {
      return mixed(KeyHash{}(k.partition), mixed(static_cast<std::uint64_t>(k.producer), k.client));
    }
  };
  struct Sent {
    std::int32_t base = -1, count = 0;
    std::uint64_t order = 0;
    std::int32_t doubted = -1;  ///< what seemed due in its place
    bool done = false;     ///< answered without an error
    bool refused = false;  ///< and was not written: its sequences are free
    bool rejected = false;  ///< The broker did not accept it, whether or not a retry can succeed.
  };
  struct Producer {
    std::int16_t epoch = -1;
    std::int32_t next = 0;
    bool loose = false;            ///< a batch was refused: what the client makes of the rest isn't known
    std::uint64_t loose_from = 0;  ///< batches sent until then
    std::uint64_t batches = 0, next_place = 0, losses = 0, server = 0;
    std::uint64_t conn = 0;      ///< of the newest batch
    std::int64_t at_ns = 0;      ///< likewise; before the first: of the producer id
    std::int32_t acked = -1;     ///< follows what was answered last
    std::array<Sent, 8> sent{};  ///< clients have at most 5 under way
  };
  struct Init {
    std::int16_t epoch = -1;
    std::uint64_t losses = 0;
    std::int64_t at_ns = 0;
  };
  struct Doubt {
    WrongSequence wrong;
    PartitionKey partition;
    std::optional<std::uint64_t> losses;  ///< none: only a refusal settles it
  };
  static constexpr std::int64_t long_pause_ns = 10'000'000'000;

  /// How often bytes of a host, or of one that shares its place, have been missing.
  std::uint64_t& losses_of(std::string_view host) noexcept { return losses_[text_hash(host) % losses_.size()]; }
  std::uint64_t& losses() noexcept { return losses_of(conn().client_host()); }
  void lost(const Conn& c) noexcept {
    ++losses();
    if (!c.kafka) ++losses_of(c.server().substr(0, c.server().rfind(':')));  // either may be the client
  }
  void tell(const WrongSequence& w) {
    for (SequenceRule* rule : family_) rule->wrong(w);
  }

  static std::int32_t after(std::int32_t base, std::int32_t count) noexcept {
    return static_cast<std::int32_t>((std::int64_t{base} + count) & 0x7fffffff);
  }
  /// From `a` forward to `b` on the circle of 2^31.
  static std::int32_t distance(std::int32_t a, std::int32_t b) noexcept {
    return static_cast<std::int32_t>((std::int64_t{b} - a) & 0x7fffffff);
  }

  static bool refused_for_good(std::int16_t code) noexcept {
    constexpr std::int16_t duplicate_sequence_number = 46;
    const auto known = std::ranges::find(errors(), code, &ErrorName::code);
    return code != 0 && known != errors().end() && !known->retriable && code != duplicate_sequence_number;
  }

  /// Errors that leave it open whether the broker has the batch, or say that it does.
  static bool may_be_written(std::int16_t code) noexcept {
    constexpr std::int16_t codes[] = {-1,   // UNKNOWN_SERVER_ERROR
                                      7,    // REQUEST_TIMED_OUT
                                      13,   // NETWORK_EXCEPTION
                                      20,   // NOT_ENOUGH_REPLICAS_AFTER_APPEND
                                      46,   // DUPLICATE_SEQUENCE_NUMBER
                                      56};  // KAFKA_STORAGE_ERROR
    return std::ranges::find(codes, code) != std::end(codes);
  }

  static Sent* find(Producer& p, const Batch& b) noexcept {
    for (Sent& s : p.sent)
      if (s.order != 0 && s.count == b.count && s.base == b.base_sequence) return &s;
    return nullptr;
  }

  SequenceVerdict judge(Producer& p, const Batch& b, Sequence sequence, bool all_seen) {
    using What = SequenceVerdict::What;
    const std::uint64_t server = std::hash<std::string_view>{}(conn().server());
    const bool first = p.epoch < 0;
    if (!first && b.producer_epoch < p.epoch) return {};  // fenced
    // Other connections of the producer, to other brokers, may be missing here; and so may what was lost.
    const bool unsure = !first && (p.losses != losses() || p.server != server);
    const bool other_server = !first && p.server != server;
    const std::int32_t due = p.next;
    const std::int32_t next = after(b.base_sequence, b.count);
    p.losses = losses();
    p.server = server;
    if (first || b.producer_epoch > p.epoch) {
      bool begins = !first && !unsure;
      if (first) {
        const Init* const i = inits_.find(mixed(client_hash(conn()), static_cast<std::uint64_t>(b.producer_id)));
        begins = all_seen && i && i->epoch == b.producer_epoch && i->losses == losses();
        if (i) p.at_ns = i->at_ns;
      }
      p.epoch = b.producer_epoch;
      p.next = next;
      p.loose = false;
      p.acked = -1;
      p.sent.fill({});
      return begins && b.base_sequence != 0 ? SequenceVerdict{What::wrong, 0} : SequenceVerdict{};
    }
    if (b.base_sequence == due) p.next = next;
    if (sequence == Sequence::repeated) return {What::repeated, due};
    if (b.base_sequence == due) return {};
    if (const Sent* const s = find(p, b)) {
      const bool harmless = s->refused || (other_server && s->done);
      return sequence == Sequence::changed && !harmless ? SequenceVerdict{What::changed, due} : SequenceVerdict{};
    }
    if (unsure || p.loose || b.base_sequence == p.acked) {
      p.next = next;
      return {};
    }
    // Behind what is remembered: a late retry.
    if (p.batches >= p.sent.size() && distance(b.base_sequence, due) < 0x40000000) {
      bool older = true;
      for (const Sent& s : p.sent) older = older && distance(b.base_sequence, s.base) < 0x40000000;
      if (older && (b.base_sequence != 0 || p.acked < 0)) return {};  // else it counts from the beginning again
    }
    p.next = next;
    return {What::wrong, due};
  }

  Family<SequenceRule> family_{*this, desk_, all_hooks};
  Room room_for_producers_{*this, "producers of a partition", 100'000};
  Room room_for_ids_{*this, "producer ids"};
  Room room_for_batches_{*this, "a request's batches", 2000};
  std::pair<std::uint64_t, std::uint64_t> request_;  ///< connection and serial of the newest
  std::size_t batches_ = 0;                          ///< of it
  Bounded<Key, Producer, Hash> producers_;
  Bounded<std::uint64_t, Init> inits_;
  PerConnection<RequestMap<std::pair<Key, std::uint64_t>>> waiting_{model()};  ///< with Sent::order
  PerConnection<RequestMap<Doubt>> doubts_{model()};
  std::array<std::uint64_t, 256> losses_{};
};

}  // namespace kparse::lint
