// SPDX-License-Identifier: MIT
#include <algorithm>
#include <array>
#include <memory>
#include <vector>

#include "kparse/crc.h"
#include "kparse/varint.h"
#include "checks/lint/errors/error_severity.h"
#include "checks/lint/responses/guarantee_rule.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/connections/refusal.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/cluster/partitions.h"
#include "model/fate/fate_evidence.h"

namespace kparse::lint::kp_dup_produce {
namespace {

constexpr RuleOption options[] = {{"dup-minutes", 5, "min",
                                   "a batch repeated later than this is not treated as a retry"}};

/// With a batch's own CRC this tells batches apart, also if that has not been verified.
Bytes beginning(Bytes payload) noexcept { return payload.first(std::min<std::size_t>(payload.size(), 1024)); }

/// Of the records of a batch with magic 2 that has been read without an error, apart from their timestamps.
std::uint64_t hash_without_times(Bytes records) noexcept {
  std::uint64_t hash = 0;
  const std::uint8_t* const end = records.data() + records.size();
  for (const std::uint8_t* at = records.data(); at != end;) {
    std::uint32_t zigzagged = 0;
    at = read_uvarint(at, end, zigzagged);
    if (!at || zigzagged / 2 < 2 || zigzagged / 2 > static_cast<std::size_t>(end - at)) break;
    const std::uint8_t* const next = at + zigzagged / 2;
    // The attributes and the timestamp delta come first.
    const std::uint8_t* const rest = std::find_if(at + 1, next - 1, [](std::uint8_t byte) { return byte < 0x80; }) + 1;
    hash = mixed(hash, crc32c(Bytes(rest, next)) | static_cast<std::uint64_t>(next - rest) << 32);
    at = next;
  }
  return hash;
}

std::uint64_t exact_hash(const Batch& b, std::int32_t partition) noexcept {
  std::uint64_t hash = b.crc_valid ? b.crc : mixed(crc32c(beginning(b.payload)), b.crc);
  for (const std::int64_t n :
       {std::int64_t{std::ssize(b.payload)}, b.base_timestamp, std::int64_t{b.count}, std::int64_t{partition}})
    hash = mixed(hash, static_cast<std::uint64_t>(n));
  return hash;
}

/// Has one place for each key, which other keys share. Its pages are allocated on use, so a small capture needs few.
template <class T, std::size_t size>
class Places {
 public:
  T& operator[](std::uint64_t key) {
    std::unique_ptr<Page>& page = pages_[index_of(key) / per_page];
    if (!page) page = std::make_unique<Page>();
    return (*page)[index_of(key) % per_page];
  }
  [[nodiscard]] bool holds(std::uint64_t key) const noexcept {
    const std::unique_ptr<Page>& page = pages_[index_of(key) / per_page];
    return page && (*page)[index_of(key) % per_page] == key;
  }

 private:
  static constexpr std::size_t per_page = size / 256;
  using Page = std::array<T, per_page>;
  static std::size_t index_of(std::uint64_t key) noexcept { return (key >> 32) % size; }

  std::array<std::unique_ptr<Page>, size / per_page> pages_;
};

/// Each batch is followed twice: as it is, and as its client's records without their timestamps.
class DupProduce final : public GuaranteeRule<AdvertisedRule> {
 public:
  DupProduce(Desk& desk, const RuleInfo& info, const double* values) : GuaranteeRule(desk, info, values) {
    model().listen<&DupProduce::on_sent, &DupProduce::on_appended, &DupProduce::on_joined>(this);
  }

  Hooks skips(Routine /*kind*/) const noexcept override { return these(Hook::end_response); }
  void advertised(const Conn& c, const Ranges& ranges) override { refusals_.advertised(c.server(), ranges); }
  void end_response(const Conn& c, const Response& r, const Error& e) override {
    AdvertisedRule::end_response(c, r, e);
    if (r.matched && r.api_key == api_key::produce) refusals_.answered(c.server(), r.api_key, r.version);
  }

  void on_unanswered(const Conn& c, const Asked& a) override { unanswered(c, a, a.first); }
  void on_close(const Conn& c, const Stamp& at) override {
    for (const Asked* request : c.outstanding.all()) unanswered(c, *request, at);
  }

  void end_batch(const RecordsSeen& field, const BatchFacts& facts, const Error&) override {
    const Batch& b = facts.batch;
    if (field.via != Via::produce || b.producer_id >= 0 || b.magic != 2 || b.draft || !facts.complete) return;
    const model::Write* const write = b.opened.empty() ? nullptr : partitions_.write(field.topic, field.partition);
    if (!write) return;
    const std::uint64_t sender = mixed(client_hash(conn()), static_cast<std::uint64_t>(field.partition));
    follow({mixed(hash_without_times(b.opened), sender), b.count, stamp_of(b)}, *write, *write->partition, *exchange());
  }

 private:
  struct Sent {
    std::uint64_t hash = 0;  ///< Of its partition number and its contents.
    std::int32_t count = 0;
    std::uint64_t stamp = 0;  ///< Not 0 if `hash` leaves the timestamps out. It then tells such batches apart.
  };
  struct Doubt {
    std::int16_t code = 0;  ///< 0: no answer
    Stamp at;
    std::int64_t sent_ns = 0;
    std::uint64_t stamp = 0;
  };
  /// The newest batch with such contents. A client sends again before it closes the connection where nothing came, and
  /// that nothing comes shows later still.
  struct Newest {
    std::uint64_t key = 0, serial = 0, stamp = 0;
    std::shared_ptr<const Witness> sender;
    Stamp at;
    bool unanswered = false;
  };
  static constexpr double least_patience = 0.1;   ///< seconds: nobody sends again so soon what may yet be answered
  static constexpr std::size_t max_newest = 1u << 14, max_written = 1u << 17;

  static std::uint64_t stamp_of(const Batch& b) noexcept {
    return mixed(b.crc, static_cast<std::uint64_t>(b.base_timestamp)) | 1;
  }
  /// Equal records with other timestamps are no sign of a retry if the client has also had them acknowledged.
  [[nodiscard]] bool may_repeat(const Sent& s, std::uint64_t other_stamp, std::uint64_t key) const noexcept {
    return s.stamp == 0 || (s.stamp != other_stamp && !written_.holds(key));
  }

  void on_joined(const model::TopicsJoined& topics) { former_[topics.kept] = topics.merged.index; }
  /// The batch's key, and the one that it had before its topic's name and id were joined.
  [[nodiscard]] std::array<std::uint64_t, 2> keys_of(const Sent& s, const model::Partition& partition) const {
    const model::Topic& kept = partition.topic->joined ? *partition.topic->joined : *partition.topic;
    const std::uint32_t* const former = former_.find(kept);
    return {mixed(s.hash, kept.index), mixed(s.hash, former ? *former : kept.index)};
  }

  void on_sent(const model::BatchSent& sent) {
    if (sent.batch.producer_id >= 0 || !sent.write || model::has_wrong_crc(sent.batch)) return;
    follow({exact_hash(sent.batch, sent.partition.number), sent.batch.count}, *sent.write, sent.partition, sent.exchange);
  }

  void follow(const Sent& s, const model::Write& write, const model::Partition& partition, const Asked& request) {
    sent_[write].push_back(s);
    const Stamp& at = request.first;
    const auto keys = keys_of(s, partition);
    if (!doubts_.empty()) check_doubts(s, partition, keys, at);
    Newest& n = newest_[keys[0]];
    if (n.key == keys[0] && n.at.time_ns > at.time_ns) return;
    auto& sender = senders_[conn()];
    if (!sender || !same_text(sender->client_id, conn().client_id))
      sender = std::make_shared<Witness>(witness_of(conn(), at));
    n.key = keys[0];
    n.serial = request.serial;
    n.stamp = s.stamp;
    n.sender = sender;
    n.at = at;
    n.unanswered = false;
  }

  [[gnu::noinline]] void check_doubts(const Sent& s, const model::Partition& partition,
                                      const std::array<std::uint64_t, 2>& keys, const Stamp& at) {
    for (const std::uint64_t key : keys) {
      const Doubt* const d = doubts_.find(key);
      if (!d || at.time_ns < d->sent_ns) continue;  // A connection may be reported only at the end of the capture.
      if (seconds_between(d->at, at) <= option(0) * 60 && may_repeat(s, d->stamp, key))
        say(partition, nullptr, s, d->code);
      doubts_.erase(key);
    }
  }

  void on_appended(const model::Appended& a) {
    if (a.error != 0 && a.write && model::may_be_written(a.error))
      settle(*a.exchange, *a.write, a.error, a.exchange->first);
    const std::vector<Sent>* const batches = a.error == 0 && a.write ? sent_.find(*a.write) : nullptr;
    if (!batches) return;
    for (const Sent& s : *batches) {
      if (s.stamp == 0) continue;
      const std::uint64_t key = keys_of(s, a.partition)[0];
      written_[key] = key;
    }
  }

  // Where the capture lacks answers, no answer proves nothing.
  void unanswered(const Conn& c, const Asked& request, const Stamp& at) {
    if (c.lost[static_cast<int>(Side::server)] || (c.responses == 0 && !c.from_syn)) return;
    // A server that closes on a version which it does not support has written nothing.
    if (ended_first(c, Side::server) && refusals_.complete() && refusals_.likely(c, request)) return;
    for (const model::Write* write : partitions_.writes_of(request)) settle(request, *write, 0, at);
  }

  void settle(const Asked& request, const model::Write& write, std::int16_t code, const Stamp& at) {
    for (const Sent& s : std::exchange(sent_[write], {})) {
      const auto [key, former] = keys_of(s, *write.partition);
      if (Doubt* const d = doubts_.get(key, room_))
        *d = {.code = code, .at = at, .sent_ns = request.first.time_ns, .stamp = s.stamp};
      Newest& n = newest_[newest_[key].key == key ? key : former];
      if (!n.sender || (n.key != key && n.key != former)) continue;
      if (n.sender->conversation == conn().number && n.serial == request.serial) {
        n.unanswered = code == 0;
      } else if (is_retry(n, request) && may_repeat(s, n.stamp, key)) {
        Witness w = *n.sender;
        w.at = n.at;
        say(*write.partition, &w, s, code);
      }
    }
  }

  // What a proxy sends on is no copy, and what several connections wait for when the capture ends neither.
  [[nodiscard]] bool is_retry(const Newest& n, const Asked& request) const {
    const double seconds = seconds_between(request.first, n.at);
    if (seconds < 0 || seconds > option(0) * 60 || without_port(n.sender->client) != conn().client_host()) return false;
    const Conn* const open = desk_.conn(n.sender->conversation);
    const bool waits = open && std::ranges::binary_search(open->outstanding.all(), n.serial, {}, &Asked::serial);
    return (seconds >= least_patience && !n.unanswered && !waits) || ended_before(conn(), n.at);
  }
  [[nodiscard]] static bool ended_before(const Conn& c, const Stamp& at) noexcept {
    for (const int d : {0, 1})
      if (c.end[d] != End::open && c.ended[d].time_ns <= at.time_ns) return true;
    return false;
  }

  void say(const model::Partition& partition, const Witness* sender, const Sent& s, std::int16_t code) {
    const std::int32_t count = s.count;
    const std::string name = topic(partition.topic->ref());
    const Place place{.topic = name, .partition = partition.number, .witness = sender, .error_code = code};
    hit(place, [&](Text& t) {
      t << (sender ? who(*sender) : who(conn())) << " produced the same ";
      if (count > 1) t << count << " ";
      t << (count == 1 ? "record" : "records") << " to " << Partition{place.topic, place.partition}
        << (s.stamp != 0 ? " again, with new timestamps, after " : " again after ");
      if (code == 0) {
        t << "getting no response.";
      } else {
        t << error_advice(code)->name << " (" << code << ").";
      }
    });
  }

  Refusals refusals_{*this};
  model::Partitions& partitions_ = model().part<model::Partitions>();
  model::Slot<model::Topic, std::uint32_t> former_{model()};
  model::PerWrite<std::vector<Sent>> sent_{model()};
  PerConnection<std::shared_ptr<const Witness>> senders_{model()};
  ExpiringRoom room_{*this, "batches with an unknown outcome", 200'000};
  Bounded<std::uint64_t, Doubt> doubts_;
  Places<Newest, max_newest> newest_;  ///< by their hash; a later one takes the place
  Places<std::uint64_t, max_written> written_;  ///< Likewise, the keys of acknowledged records without their timestamps.
};

}  // namespace

KPARSE_RULE(DupProduce, WithContent{Needs::traffic},
            .id = "KP-DUP-PRODUCE", .severity = Severity::warning,
            .scope = RuleScope::batch,
            .condition =
                "A batch without a producer id has the same partition, records, count and base timestamp as a batch "
                "in the preceding dup-minutes that got no response, or got REQUEST_TIMED_OUT (7), NETWORK_EXCEPTION "
                "(13), NOT_ENOUGH_REPLICAS_AFTER_APPEND (20), KAFKA_STORAGE_ERROR (56) or UNKNOWN_SERVER_ERROR (-1). "
                "This includes a retry that is sent while the first attempt is still pending. A batch with magic 2 "
                "from the same client also counts if only its timestamps differ, unless such records were "
                "acknowledged before. A request whose version the server does not support is no first attempt. A "
                "separate finding says when responses show that a retried batch is in the log twice, or when an "
                "idempotent producer sends a batch that may be stored again with another producer id or epoch.",
            .why = "The first attempt may have been written, so records can be duplicated and reordered.",
            .fix = "Enable idempotence (enable.idempotence=true). A producer that has it must retry a batch with the "
                   "same producer id, epoch and sequence, and after a change of epoch must fail a batch that may be "
                   "stored instead of sending it again.",
            .example = "10.0.0.1:50001 (\"t1\") produced the same 2 records to orders-0 again after getting no "
                       "response.",
            .sources = "librdkafka#1958; kafka-python#1118", .options = options);

}  // namespace kparse::lint::kp_dup_produce
