// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "lint/keys.h"
#include "lint/rule.h"
#include "lint/subject.h"

namespace kparse::lint::kp_lso_stuck {
namespace {

constexpr RuleOption options[] = {
    {"lso-seconds", 60, "s", "how long the last stable offset may stay unchanged"}};
constexpr std::uint64_t least_answers = 3;

class LsoStuck final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::produce); }

  void on_fetch_asked(const FetchAsked& f) override {
    Session* const s = sessions_.find(conn());
    if (!s) return;
    for (const PartitionRef& p : f.forgotten) s->open.erase(key_of(p.topic, p.partition));
    if (f.kind != FetchAsked::Kind::incremental) sessions_.erase(conn());
  }
  void on_fetch_answered(const FetchAnswered& a) override {
    const bool in_session = a.session == FetchAnswered::Session::opened || a.session == FetchAnswered::Session::goes_on;
    if (in_session) of_session_ = desk_.responses();
  }
  void on_partition_fetched(const PartitionFetched& p) override {
    const bool stable = p.last_stable_offset < 0 || p.last_stable_offset >= p.high_watermark;
    if (stable && stuck_.empty()) return;
    const PartitionKey key = key_of(p.topic, p.partition);
    if (stable || p.error != 0) {
      if (Session* const s = sessions_.find(conn())) s->open.erase(key);
      if (p.error == 0) stuck_.erase(key);
      return;
    }
    State* const s = stuck_.get(key, room_);
    if (!s) return;
    if (s->answers == 0 || s->offset != p.last_stable_offset)
      *s = {.topic = {}, .offset = p.last_stable_offset, .since = frames().response->frame.first};
    if (s->topic.empty() || s->topic != p.topic.name) s->topic = topic(p.topic);
    s->high_watermark = p.high_watermark;
    if (of_session_ == desk_.responses()) sessions_[conn()].open.get(key, room_for_open_);
    still_there(*s, p.partition);
  }
  // An incremental answer leaves out what hasn't changed (KIP-227).
  void end_response(const Conn& c, const Response& r, const Error& e) override {
    Session* const session = r.api_key == api_key::fetch ? sessions_.find(c) : nullptr;
    if (!session) return;
    if (e || of_session_ != desk_.responses() || c.lost[0] || c.lost[1]) return sessions_.erase(c);
    // At most once a second, and 16 partitions for each answer.
    if (16 * ++session->answers < session->open.size() || seconds_between(session->looked, r.frame.first) < 1) return;
    session->answers = 0;
    session->looked = r.frame.first;
    for (const auto& [key, unused] : session->open)
      if (State* const s = stuck_.find(key); s && s->response != desk_.responses()) still_there(*s, key.partition);
  }

 private:
  struct State {
    std::string topic;
    std::int64_t offset = -1, high_watermark = -1;
    std::uint64_t answers = 0, response = 0;  ///< how many, and the newest
    Stamp since;
  };
  struct Session {
    Bounded<PartitionKey, bool, KeyHash> open;  ///< its partitions with an open transaction
    Stamp looked;
    std::size_t answers = 0;  ///< since
  };

  [[nodiscard]] PartitionKey key_of(const TopicRef& t, std::int32_t partition) const noexcept {
    return {mixed(topic_key(t), text_hash(conn().server())), partition};
  }
  void still_there(State& s, std::int32_t partition) {
    s.response = desk_.responses();
    const double seconds = seconds_between(s.since, frames().response->frame.first);
    if (++s.answers < least_answers || seconds < option(0)) return;
    const std::string cause = std::to_string(partition);
    hit({.topic = s.topic, .partition = partition, .cause = cause, .any_client = true, .peak = seconds}, [&](Text& t) {
      t << Partition{s.topic, partition} << ": last stable offset stays at " << s.offset
        << " while the high watermark is " << s.high_watermark << " (" << Decimal{seconds, 0} << " s).";
    });
  }

  Room room_for_open_{*this, "a fetch session's partitions with open transactions", 1000};
  PerConnection<Session> sessions_{model()};
  std::uint64_t of_session_ = 0;  ///< the newest answer that was, by Desk::responses()
  Room room_{*this, "partitions with open transactions", 100'000};
  Bounded<PartitionKey, State, KeyHash> stuck_;
};

}  // namespace

KPARSE_RULE(
    LsoStuck, .id = "KP-LSO-STUCK", .severity = Severity::warning, .scope = RuleScope::topic,
    .condition =
        "A partition's last stable offset is below its high watermark and stays unchanged for lso-seconds, across at "
        "least 3 Fetch responses from one broker.",
    .why = "An open transaction blocks every read_committed consumer.",
    .fix = "Find the transaction (kafka-transactions.sh find-hanging) and end it; shorten transaction.timeout.ms.",
    .example = "orders-0: last stable offset stays at 5 while the high watermark is 9 (60 s).",
    .sources = "brod#659; redpanda#6423; KIP-664", .options = options);

}  // namespace kparse::lint::kp_lso_stuck
