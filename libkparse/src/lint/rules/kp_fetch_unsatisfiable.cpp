// SPDX-License-Identifier: MIT
#include <algorithm>

#include "kparse/api_key.h"
#include "lint/keys.h"
#include "lint/rule.h"
#include "lint/subject.h"
#include "lint/telling.h"

namespace kparse::lint::kp_fetch_unsatisfiable {
namespace {

class FetchUnsatisfiable final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::produce) | these(Hook::begin_request); }

  void begin_request(const Conn& c, const Request& r) override {
    if (r.api_key == api_key::fetch && (!r.known || !r.header_whole)) sessions_.erase(c);
  }

  void on_fetch_asked(const FetchAsked& f) override {
    const Conn& c = conn();
    room_in_request_.leave_out(f.left_out);
    if (!f.whole || f.left_out > 0) return sessions_.erase(c);
    if (f.session_epoch < 0 && each_is_enough(f)) return;
    std::int64_t allowed = -1;  // -1: not known
    std::size_t fetched = f.named.size();
    if (f.session_epoch <= 0) {
      if (f.session_epoch == 0) sessions_.erase(c);
      Session full;
      for (const FetchTarget& target : f.named) put(full, target);
      if (full.whole) allowed = full.sum;
      if (f.session_epoch == 0) sessions_[c] = std::move(full);
    } else if (Session* const s = sessions_.find(c); s && s->whole) {
      for (const FetchTarget& target : f.named) put(*s, target);
      for (const PartitionRef& p : f.forgotten) take(*s, partition_key(p.topic, p.partition));
      fetched = s->limits.size();
      if (s->whole) allowed = s->sum;
    }
    if (fetched == 0 || f.min_bytes <= 0) return;
    const std::int32_t min_bytes = effective_min_bytes(f);
    if (allowed < 0 || min_bytes <= allowed) return;
    hit({}, [&](Text& t) {
      t << "Fetch from " << who(c) << " waits for at least " << min_bytes << " bytes but allows only "
        << allowed
        << ".";
    });
  }

  void on_gap(const Conn& c, const Gap& g) override {
    if (g.from == Side::client) sessions_.erase(c);
  }

 private:
  struct Session {
    Bounded<PartitionKey, std::int32_t, KeyHash> limits;
    std::int64_t sum = 0;
    bool whole = true;
  };

  /// The broker lowers min_bytes to max_bytes (KafkaApis.handleFetchRequest).
  [[nodiscard]] static std::int32_t effective_min_bytes(const FetchAsked& f) noexcept {
    return f.max_bytes < 0 ? f.min_bytes : std::min(f.min_bytes, f.max_bytes);
  }
  /// Any one partition may bring all that is asked for: then no sum is needed.
  [[nodiscard]] static bool each_is_enough(const FetchAsked& f) noexcept {
    return std::ranges::all_of(f.named, [&](const FetchTarget& t) { return t.max_bytes >= effective_min_bytes(f); });
  }
  void put(Session& s, const FetchTarget& l) {
    std::int32_t* const there = s.limits.get(partition_key(l.topic, l.partition), room_);
    s.whole = s.whole && there;
    if (!there) return;
    s.sum += std::int64_t{l.max_bytes} - *there;
    *there = l.max_bytes;
  }
  static void take(Session& s, const PartitionKey& k) {
    const std::int32_t* const there = s.limits.find(k);
    if (!there) return;
    s.sum -= *there;
    s.limits.erase(k);
  }

  Room room_in_request_{*this, "a Fetch request's partitions", FetchAsked::max_listed};
  Room room_{*this, "a fetch session's partitions", 100'000};
  PerConnection<Session> sessions_{model()};
};

}  // namespace

KPARSE_RULE(FetchUnsatisfiable, .id = "KP-FETCH-UNSATISFIABLE", .severity = Severity::error,
            .scope = RuleScope::frame,
            .condition =
                "A Fetch request for at least one partition has a min_bytes above the sum of the partition limits in "
                "the request or its fetch session. A min_bytes above max_bytes counts as max_bytes, as it does in the "
                "broker.",
            .why = "The minimum can never be reached, so every fetch waits for the full max_wait.",
            .fix = "Set fetch.min.bytes below max.partition.fetch.bytes.",
            .example = "Fetch from 10.0.0.1:50000 (\"t1\") waits for at least 4987 bytes but allows only 4096.",
            .sources = "kafka-python#73; KafkaApis");

}  // namespace kparse::lint::kp_fetch_unsatisfiable
