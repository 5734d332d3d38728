// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "model/producers/holds.h"

namespace kparse::lint::kp_lso_stuck {
namespace {

constexpr RuleOption options[] = {
    {"lso-seconds", 60, "s", "how long the last stable offset may stay unchanged"}};
constexpr std::uint64_t least_answers = 3;

class LsoStuck final : public Rule {
 public:
  LsoStuck(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&LsoStuck::on_hold>(this);
  }

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::produce); }

  void on_fetch_asked(const FetchAsked& f) override {
    Session* const s = sessions_.find(conn());
    if (!s) return;
    for (const PartitionRef& p : f.forgotten) forget(*s, p.topic, p.partition);
    if (f.kind != FetchAsked::Kind::incremental) sessions_.erase(conn());
  }
  void on_fetch_answered(const FetchAnswered& a) override {
    const bool in_session = a.session == FetchAnswered::Session::opened || a.session == FetchAnswered::Session::goes_on;
    if (in_session) of_session_ = desk_.responses();
  }
  void on_error(const ErrorSeen& e) override {
    if (Session* const s = sessions_.find(conn()); s && e.partition >= 0) forget(*s, e.topic, e.partition);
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
    std::erase_if(session->open, [this](const auto& entry) {
      const auto& [known, offset] = entry.second;
      const model::Partition* const partition = partitions_.of(known->topic->ref(), known->number);
      const model::Hold* const hold = partition ? holds_.find(*partition, offset) : nullptr;
      if (!hold || hold->state == model::Hold::State::released) return true;
      still_there(*hold);
      return false;
    });
  }

 private:
  struct Responses {
    std::uint64_t count = 0, newest = 0;
  };
  struct Session {
    /// Its partitions with an open transaction and their last stable offsets, by index.
    std::map<std::uint32_t, std::pair<model::Ref<model::Partition>, std::int64_t>> open;
    Stamp looked;
    std::size_t answers = 0;  ///< since
  };

  void forget(Session& session, const TopicRef& t, std::int32_t number) {
    if (const model::Partition* const partition = partitions_.of(t, number)) session.open.erase(partition->index);
  }
  void on_hold(const model::HoldSeen& seen) {
    still_there(seen.hold);
    if (of_session_ != desk_.responses()) return;
    auto& open = sessions_[conn()].open;
    if (open.contains(seen.hold.partition->index) || room_for_open_.beside(open.size()))
      open[seen.hold.partition->index] = {seen.hold.partition, seen.hold.offset};
  }
  void still_there(const model::Hold& hold) {
    Responses& responses = responses_[hold];
    if (std::exchange(responses.newest, desk_.responses()) == desk_.responses()) return;
    const double seconds = seconds_between(hold.first, desk_.traffic().first);
    if (++responses.count < least_answers || seconds < option(0)) return;
    const std::int32_t partition = hold.partition->number;
    const std::string name = topic(hold.partition->topic->ref()), cause = std::to_string(partition);
    hit({.topic = name, .partition = partition, .cause = cause, .any_client = true, .peak = seconds}, [&](Text& t) {
      t << Partition{name, partition} << ": last stable offset stays at " << hold.offset
        << " while the high watermark is " << hold.high_watermark << " (" << Decimal{seconds, 0} << " s).";
    });
  }

  model::Partitions& partitions_ = model().part<model::Partitions>();
  const model::Holds& holds_ = model().part<model::Holds>();
  Room room_for_open_{*this, "a fetch session's partitions with open transactions", 50'000};
  PerConnection<Session> sessions_{model()};
  std::uint64_t of_session_ = 0;  ///< the newest answer that was, by Desk::responses()
  model::Slot<model::Hold, Responses> responses_{model()};
};

}  // namespace

KPARSE_RULE(
    LsoStuck, Needs::traffic, .id = "KP-LSO-STUCK", .severity = Severity::warning, .scope = RuleScope::topic,
    .condition =
        "A partition's last stable offset is below its high watermark and stays unchanged for lso-seconds, across at "
        "least 3 Fetch responses.",
    .why = "An open transaction blocks every read_committed consumer.",
    .fix =
        "Check that the producer ends every transaction; kafka-transactions.sh describe-producers --topic TOPIC "
        "--partition N names it. If kafka-transactions.sh list shows its transaction as Ongoing, it ends after "
        "transaction.timeout.ms, or from Kafka 4.1 on with kafka-transactions.sh forceTerminateTransaction "
        "--transactionalId ID. Only if its coordinator has lost it, as kafka-transactions.sh find-hanging --topic "
        "TOPIC shows after 15 minutes, use kafka-transactions.sh abort --topic TOPIC --partition N --start-offset "
        "OFFSET.",
    .example = "orders-0: last stable offset stays at 5 while the high watermark is 9 (60 s).",
    .sources = "brod#659; redpanda#6423; KIP-664", .options = options);

}  // namespace kparse::lint::kp_lso_stuck
