// SPDX-License-Identifier: MIT
#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "lint/keys.h"
#include "lint/rule.h"
#include "lint/subject.h"

namespace kparse::lint::kp_fetch_too_small {
namespace {

struct FetchLimit {
  PartitionKey key;
  std::int64_t offset = -1;
  std::int32_t max_bytes = -1;
};

class FetchTooSmall final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::produce) | these(Hook::end_records); }

  void on_fetch_asked(const FetchAsked& f) override {
    room_in_request_.leave_out(f.left_out);
    if (!f.whole || f.named.empty()) return;
    const Conn& c = conn();
    State& s = states_[c];
    std::vector<FetchLimit> limits;
    limits.reserve(f.named.size());
    for (const FetchTarget& target : f.named) {
      const FetchLimit& l =
          limits.emplace_back(FetchLimit{partition_key(target.topic, target.partition), target.offset, target.max_bytes});
      const Small* const small = s.small.find(l.key);
      if (!small || frames().request->frame.first.time_ns < small->at.time_ns) continue;
      if (l.offset == small->limit.offset && l.max_bytes <= small->limit.max_bytes) say(c, *small);
      s.small.erase(l.key);
    }
    if (s.asked.size() >= 4096) s.asked.erase(s.asked.begin());
    s.asked[f.serial] = {std::move(limits)};
  }

  void on_records(const RecordsSeen& seen) override {
    if (seen.via == Via::fetch && !seen.records.empty())
      data_before_ = std::exchange(with_data_, desk_.responses()) == desk_.responses();
  }
  void on_partial(const RecordsSeen& seen, std::uint64_t, std::uint64_t need) override {
    need_ = need;
    // The filler of a down-converted answer has the offset -1.
    filler_ = seen.records.size() >= 8 && load_be<std::int64_t>(seen.records.data()) == -1;
  }

  void end_records(const RecordsSeen& seen, std::int32_t batches) override {
    const std::uint64_t need = std::exchange(need_, 0);
    const Response* const r = frames().response;
    if (seen.via != Via::fetch || batches != 0 || need == 0 || filler_ || !r || !r->matched) return;
    if (r->version >= 3 && data_before_) return;  // only the first is sure to come whole: KIP-74
    State* const s = states_.find(conn());
    const auto asked = s ? s->asked.find(r->serial) : decltype(s->asked.end()){};
    if (!s || asked == s->asked.end()) return;
    std::vector<FetchLimit>& partitions = asked->second.partitions;
    if (!std::exchange(asked->second.sorted, true)) std::ranges::sort(partitions, before);
    const FetchLimit wanted{.key = partition_key(seen.topic, seen.partition)};
    const auto limit = std::ranges::lower_bound(partitions, wanted, before);
    if (limit == partitions.end() || limit->key != wanted.key) return;
    if (limit->max_bytes < 0 || need <= static_cast<std::uint64_t>(limit->max_bytes)) return;
    if (Small* const small = s->small.get(wanted.key, room_))
      *small = {
          .limit = *limit, .partition = seen.partition, .need = need, .topic = topic(seen.topic), .at = r->frame.first};
  }

  void end_response(const Conn& c, const Response& r, const Error&) override {
    if (State* const s = states_.find(c)) s->asked.erase(r.serial);
  }

  void on_close(const Conn& c, const Stamp&) override {
    if (State* const s = states_.find(c))
      for (const auto& [key, small] : s->small) say(c, small);
  }

 private:
  struct Small {
    FetchLimit limit;
    std::int32_t partition = -1;
    std::uint64_t need = 0;
    std::string topic;
    Stamp at;
  };
  struct Named {
    std::vector<FetchLimit> partitions;
    bool sorted = false;  ///< hardly any answer needs that
  };
  struct State {
    std::map<std::uint64_t, Named> asked;  ///< by serial
    Bounded<PartitionKey, Small, KeyHash> small;
  };

  static bool before(const FetchLimit& a, const FetchLimit& b) noexcept {
    return std::tie(a.key.topic, a.key.partition) < std::tie(b.key.topic, b.key.partition);
  }

  void say(const Conn& c, const Small& s) {
    hit({.topic = s.topic, .partition = s.partition, .api = "Fetch", .conn = &c, .at = &s.at}, [&](Text& t) {
      t << Partition{s.topic, s.partition} << ": the record at offset " << s.limit.offset << " needs " << s.need
        << " bytes, but the fetch allows only " << s.limit.max_bytes << ".";
    });
  }

  Room room_in_request_{*this, "a Fetch request's partitions", FetchAsked::max_listed};
  Room room_{*this, "a connection's partitions"};
  PerConnection<State> states_{model()};
  std::uint64_t need_ = 0;
  std::uint64_t with_data_ = 0;  ///< the newest response that had records
  bool filler_ = false, data_before_ = false;
};

}  // namespace

KPARSE_RULE(FetchTooSmall, .id = "KP-FETCH-TOO-SMALL", .severity = Severity::error, .scope = RuleScope::frame,
            .condition =
                "A Fetch response has only the start of a batch or message for a partition, because it is larger than "
                "the request's limit for that partition. The consumer then repeats the fetch with the same offset and "
                "limit, or stops fetching. Padding in down-converted responses does not count, nor, from version 3 "
                "on, data that follows another partition's records.",
            .why = "With old Fetch versions, the consumer can never get past this record.",
            .fix = "Raise max.partition.fetch.bytes (fetch.message.max.bytes) to at least the size in the finding.",
            .example = "orders-0: the record at offset 5 needs 83 bytes, but the fetch allows only 60.",
            .sources = "ruby-kafka#429; pykafka#102; KAFKA-2515; KIP-74");

}  // namespace kparse::lint::kp_fetch_too_small
