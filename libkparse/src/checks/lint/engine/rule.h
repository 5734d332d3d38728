// SPDX-License-Identifier: MIT
// A rule: one class in one file of rules/, that overrides the events it looks at and says hit() when it found something.
//
// To add a rule:
// 1. Copy rules/kp_slow.cpp. This header explains the events, Place, and Needs, which decides where the rule runs.
// 2. Add a fixture to tests/checks/lint/fixtures. Its craft script `hit` must produce the rule's example message, and
//    `miss` must not trigger the rule. `also` lists other rules that may fire, and `options` lowers thresholds.
// 3. List the finding's cause in tests/checks/lint/causes.txt.
// 4. If the rule works on every message, list it in checks/build.cmake. Otherwise it is compiled with -O1.
// 5. Run these commands, and review the differences:
//      kparse rules --format markdown > docs/rules.md
//      python3 tests/checks/lint/reviewed.py KPARSE CAPTURES --update
//
// A rule takes its facts from the model and keeps its state there. It must not blame anyone for what an incomplete
// capture lacks. Its message is one sentence, and never has a secret. Pass captured names through Quoted, and all other
// captured bytes through Content or HexContent, which reports leave out.
//
// In advice, use the Java client's setting names, and add librdkafka's to text/settings.cpp. Add any Kafka command that
// you advise to tests/checks/lint/advice/real_advice.py.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <unordered_map>
#include <utility>
#include <vector>

#include "kparse/decode.h"
#include "kparse/lint.h"
#include "checks/lint/engine/connection.h"
#include "checks/lint/passes/facts.h"
#include "checks/lint/engine/room.h"
#include "checks/lint/engine/routine.h"
#include "checks/lint/engine/text.h"
#include "model/core/witness.h"

namespace kparse::lint {

/// The frame at hand, while its events are told. Between begin_* and end_*.
struct Frames {
  const Request* request = nullptr;     ///< one of these two
  const Response* response = nullptr;
  const Asked* asked = nullptr;         ///< of a response: its request, if it was seen
  std::span<const PartitionData> parts; ///< in end_*, where the fast path has read them (else null): saves a walk
  std::uint32_t partitions = 0;         ///< on_partition so far
  bool has_records = false;             ///< on_records came for the partition at hand
  bool transactional = false;           ///< it has named a transactional id
};

/// Where something was found. What isn't given is taken from the connection and frame at hand.
struct Place {
  std::string_view topic{};
  std::int32_t partition = -1;
  std::string_view group{};
  std::string_view api{};
  /// Findings with the same rule, client (address and client id), topic, group and `cause` are one. Choose it so that
  /// what a person would mend separately stays separate: an API, an error code, a field.
  std::string_view cause{};
  const Conn* conn = nullptr;
  const Stamp* at = nullptr;            ///< the packet; else where the frame begins
  const Witness* witness = nullptr;     ///< in place of `conn` and `at`
  std::uint64_t count = 1;
  /// Not about one client: `cause` alone tells findings apart (a broker, a topic, the capture).
  bool any_client = false;
  /// Its message has a number that has grown: it takes the place of what was said of the same before.
  bool renewed = false;
  /// That number, where the worst is to be told: as `renewed` if it is the greatest so far.
  double peak = 0;
  /// In place of RuleInfo::instead, where it depends on the case.
  const std::span<const std::string_view>* instead = nullptr;
  /// Finding::cause, if not `cause`. Baselines store it, so it must contain no message text and nothing that changes
  /// between captures of the same problem (addresses, member ids, connection numbers).
  std::optional<std::string_view> stable_cause{};
  std::int16_t error_code = 0;          ///< The Kafka error code that the message names.
  bool harmless = false;                ///< Report it as an info, whatever the rule's severity.
  bool injected = false;                ///< See Finding::injected. The Desk sets it.
  bool unproven = false;                ///< See Finding::unproven.
  bool proves = false;                  ///< It replaces an occurrence that was reported as unproven.
  const Stamp* evidence = nullptr;      ///< For a model::Violation: the message that this one contradicts.
};

class Diagnoses;
class Trust;

/// What the Linter does for its rules.
class Desk {
 public:
  explicit Desk(model::Model& m) : model_(m), traffic_(m.part<model::Connections>()), habits_(m) {}
  virtual ~Desk() = default;

  [[nodiscard]] model::Model& model() const noexcept { return model_; }
  [[nodiscard]] const model::Connections& traffic() const noexcept { return traffic_; }
  [[nodiscard]] Habits& habits(const Conn& c) { return habits_[c]; }
  /// Counts it, unless a rule of `instead` has spoken of the frame at hand (or, of a response, of its request). True
  /// when it is the first of its kind, or renewed: it wants a message, say(). In the end findings also go that have one
  /// of `instead` for the same conversation, or the same client, and the same topic and group where both have one.
  virtual bool found(const RuleInfo&, int number, const Place&) = 0;
  virtual void say(Text&&) = 0;
  /// Did this rule (by id) find something in the frame at hand, or (for a response) in its request?
  [[nodiscard]] virtual bool said_here(std::string_view id) const = 0;

  [[nodiscard]] Diagnoses& diagnoses() const noexcept { return *diagnoses_; }
  [[nodiscard]] Trust& trust() const noexcept { return *trust_; }
  [[nodiscard]] const Frames& frames() const noexcept { return frames_; }
  [[nodiscard]] const Conn* conn() const noexcept { return finishing_ ? nullptr : traffic_.connection; }  ///< nullptr in on_finish
  [[nodiscard]] const Conn* conn(std::uint64_t number) const noexcept { return traffic_.find(number); }   ///< one that is still open
  [[nodiscard]] const Cluster& cluster() const noexcept { return model_.cluster(); }
  [[nodiscard]] virtual const LintOptions& options() const noexcept = 0;
  /// A name for people: the topic's, else its id in base64url, "?" for none.
  [[nodiscard]] virtual std::string name_of(const TopicRef&) const = 0;
  /// By --compacted, or a cleanup.policy that was seen.
  [[nodiscard]] virtual bool compacted(std::string_view topic) const = 0;

  /// Of all connections, with the one at hand: tells whether what a rule has kept is of this one.
  [[nodiscard]] std::uint64_t responses() const noexcept { return responses_; }
  /// The rest of the frame at hand isn't routine.
  void not_routine() noexcept { routine_ = Routine::no; }
  /// What was routine may have become wrong: no connection's next request or response is.
  void look_anew() noexcept { ++epoch_; }

  /// The one T of all rules that ask for it, when they are made. Without LintOptions::short_cuts each has its own.
  template <class T>
  [[nodiscard]] T& shared() {
    static char kind;
    for (const auto& [of, thing] : shared_)
      if (of == &kind && options().short_cuts) return *static_cast<T*>(thing.get());
    return *static_cast<T*>(shared_.emplace_back(&kind, std::make_shared<T>()).second.get());
  }
  /// Of all tables, the rules' own too.
  [[nodiscard]] const std::vector<const Room*>& rooms() const noexcept { return rooms_; }

 protected:
  Frames frames_;
  Diagnoses* diagnoses_ = nullptr;
  Trust* trust_ = nullptr;
  model::Model& model_;
  const model::Connections& traffic_;
  PerConnection<Habits> habits_;
  bool finishing_ = false;
  Routine routine_ = Routine::no;  ///< of the frame at hand
  std::uint64_t responses_ = 0, epoch_ = 0;

 private:
  friend class Room;
  std::vector<const Room*> rooms_;
  std::vector<std::pair<const char*, std::shared_ptr<void>>> shared_;
};

/// The events. Which of them a rule overrides is found out when it is compiled: a rule isn't called for the others.
/// Whether the connection at hand is known: desk.conn().
class Rule {
 public:
  Rule(Desk& desk, const RuleInfo& info, const double* options) : desk_(desk), info_(info), options_(options) {}
  virtual ~Rule() = default;
  Rule(const Rule&) = delete;
  Rule& operator=(const Rule&) = delete;

  /// The hooks that needn't come for what is routine (routine.h). They may all the same. Asked once for each kind.
  [[nodiscard]] virtual Hooks skips(Routine) const noexcept { return no_hooks; }
  /// For slots, and for listening to records in a constructor.
  [[nodiscard]] model::Model& model() const noexcept { return desk_.model(); }
  /// Of a Family: these hooks never come.
  void leave_to_head(Hooks h) noexcept { left_to_head_ = h; }
  [[nodiscard]] Hooks left_to_head() const noexcept { return left_to_head_; }
  /// Its place in the catalogue; before any event.
  void set_number(int n) noexcept { number_ = n; }
  [[nodiscard]] RuleBits bit() const noexcept { return RuleBits{1} << (number_ & 63); }

  // As in Observer (kparse/events.h).
  virtual void begin_request(const Conn&, const Request&) {}
  virtual void end_request(const Conn&, const Request&, const Error&) {}
  virtual void begin_response(const Conn&, const Response&) {}
  virtual void end_response(const Conn&, const Response&, const Error&) {}
  virtual void on_error(const ErrorSeen&) {}
  virtual void on_acks(std::int16_t) {}
  virtual void on_records(const RecordsSeen&) {}
  virtual void on_produce_answered(const ProduceAnswered&) {}
  virtual void on_partition(const PartitionSeen&) {}
  virtual void on_topic_id(const TopicIdSeen&) {}
  virtual void on_broker(const BrokerSeen&) {}
  virtual void on_principal(const PrincipalSeen&) {}
  virtual void on_throttle(std::int32_t /*ms*/) {}
  virtual void on_unanswered(const Conn&, const Asked&) {}
  virtual void on_sasl(const Conn&, const SaslToken&) {}
  virtual void on_gap(const Conn&, const Gap&) {}
  virtual void on_resync(const Conn&, Side, std::uint64_t /*skipped*/) {}
  virtual void on_other(const Conn&, Side, std::string_view /*what*/, const Stamp&) {}
  virtual void on_not_a_frame(const Conn&, const NotAFrame&) {}   ///< connection.h of kparse
  virtual void on_close(const Conn&, const Stamp&) {}    ///< of every TCP connection, Kafka or not
  virtual void on_group_call(const GroupCall&) {}
  virtual void on_group_answer(const GroupCall&, const GroupAnswer&) {}
  virtual void on_offset_commit(const OffsetCommit&) {}
  virtual void on_fetch_asked(const FetchAsked&) {}
  virtual void on_fetch_answered(const FetchAnswered&) {}
  virtual void on_txn_answer(const TxnCall&, const TxnAnswer&) {}
  virtual void on_leader(const LeaderTold&) {}
  virtual void on_coordinator(const CoordinatorTold&) {}
  virtual void on_versions(const VersionsTold&) {}

  virtual void on_header_tags(Bytes /*from their count on*/) {
  }  ///< of a frame's header, unless just a 0; before begin_*

  // Of bodies: all fields are walked where a rule overrides one of these. Before end_*.
  virtual void on_note(const Note&, Bytes /*body*/) {}                      ///< walk.h; bad UTF-8 too
  virtual void on_unknown_tag(NodeId /*its struct*/, std::uint32_t /*tag*/, Bytes /*value*/, Bytes /*body*/) {}
  virtual void on_overlong(NodeId, Bytes /*encoding*/, Bytes /*body*/) {}   ///< a length or count with needless bytes

  // Of records: they are opened where a rule overrides one of these. For each records field, after on_records.
  virtual void begin_batch(const RecordsSeen&, const Batch&) {}
  virtual bool wants_header(std::string_view /*name*/) { return false; }    ///< asked once for each distinct name
  virtual void on_header(const RecordsSeen&, const Batch&, const HeaderSeen&) {}   ///< only where wanted
  virtual void end_record(const RecordsSeen&, const Batch&, const Record&) {}      ///< after a record with a header that it wanted
  /// Asked after such a record. True: of those next in the batch that are alike, their number will do. Alike: the same
  /// header names, none null or repeated, a traceparent as valid or invalid; a value of RecordSummary::short_value or more.
  [[nodiscard]] virtual bool counts_alike(const RecordsSeen&) const noexcept { return false; }
  virtual void on_alike(const RecordsSeen&, std::uint64_t /*records*/) {}   ///< in place of on_header and end_record
  virtual void on_null_header(const RecordsSeen&, const Batch&, const HeaderSeen&) {}   ///< its value is null
  virtual void on_repeated_header(const RecordsSeen&, const Batch&, const HeaderSeen&, std::int32_t /*so far in this record*/) {}
  virtual void end_batch(const RecordsSeen&, const BatchFacts&, const Error&) {}
  virtual void end_bad_batch(const RecordsSeen&, const BatchFacts&, const Error&) {}      ///< with an error or a wrong CRC
  virtual void end_packed_batch(const RecordsSeen&, const BatchFacts&, const Error&) {}   ///< one that says it has a codec
  virtual void on_partial(const RecordsSeen&, std::uint64_t /*bytes*/, std::uint64_t /*need*/) {}   ///< RecordSink::partial
  virtual void end_records(const RecordsSeen&, std::int32_t /*batches, whole ones*/) {}

  /// After the last event: for what only the whole tells. `end`: the capture's last packet.
  virtual void on_finish(const Stamp& /*end*/) {}
  /// With LintOptions::streams, once a second for each connection that awaits a response. A hit() here goes only
  /// to FindingListener::on_overdue().
  virtual void on_waiting(const Conn&, const Stamp& /*now*/) {}

 protected:
  /// `message` (a function of Text&) is called for the first of its kind only, unless renewed (Place). True: it was.
  template <class F>
  [[gnu::cold, gnu::noinline]] bool hit(const Place& place, F&& message) {
    if (!desk_.found(info_, number_, place)) return false;
    Text text;
    message(text);
    desk_.say(std::move(text));
    return true;
  }
  /// The connection's next begin_request or begin_response comes even if it is routine.
  void attend(const Conn& c, Next n) const { desk_.habits(c).attending[static_cast<std::size_t>(n)] |= bit(); }
  void attend_frames(const Conn& c) const {
    attend(c, Next::request);
    attend(c, Next::response);
  }
  [[nodiscard]] double option(std::size_t n) const noexcept { return options_[n]; }   ///< in the order of RuleInfo
  [[nodiscard]] std::string topic(const TopicRef& t) const { return desk_.name_of(t); }
  [[nodiscard]] const model::Brokers& brokers() const noexcept { return desk_.traffic().brokers(); }
  [[nodiscard]] const Conn& conn() const noexcept { return *desk_.conn(); }
  /// The current request, or that of the current response. Null if it was not seen.
  [[nodiscard]] const Asked* exchange() const noexcept { return desk_.traffic().exchange; }
  [[nodiscard]] const Frames& frames() const noexcept { return desk_.frames(); }

  Desk& desk_;
  const RuleInfo& info_;

 private:
  friend class Room;
  const double* options_;
  int number_ = 0;
  Hooks left_to_head_ = no_hooks;
};

/// "Fetch", or "API 93" for one that isn't in the tables.
[[nodiscard]] std::string api_text(const Api*, std::int16_t api_key);

/// A table that takes what there is room for: what comes later finds no place (nullptr) and is counted.
template <class Key, class T, class Hash = std::hash<Key>>
class Bounded {
 public:
  [[nodiscard]] T* find(const Key& k) {
    if (table_.empty()) return nullptr;
    const auto at = table_.find(k);
    if (at == table_.end()) return nullptr;
    idle_.use(k);
    return &at->second;
  }
  [[nodiscard]] bool contains(const Key& k) const { return table_.contains(k); }
  [[nodiscard]] bool empty() const noexcept { return table_.empty(); }
  [[nodiscard]] std::size_t size() const noexcept { return table_.size(); }
  T* get(const Key& k, Room& room) {
    if (T* const there = find(k)) return there;
    idle_.expire(room, table_.size(), [this](const auto& used) {
      std::erase_if(table_, [&used](const auto& entry) { return !used.contains(entry.first); });
    });
    if (!room.beside(table_.size())) return nullptr;
    idle_.use(k);
    return &table_[k];
  }
  void erase(const Key& k) {
    idle_.erase(k);
    table_.erase(k);
  }
  auto begin() { return table_.begin(); }
  auto end() { return table_.end(); }

 private:
  std::unordered_map<Key, T, Hash> table_;
  IdleKeys<Key, Hash> idle_;
};

// How a rule gets into the catalogue: KPARSE_RULE at the end of its file, in a namespace of the file's name.

template <class F>
struct ClassOf;
template <class C, class R, class... A>
struct ClassOf<R (C::*)(A...)> {
  using type = C;
};

/// Bit n: the class overrides hook n.
template <class R>
constexpr std::uint64_t hooks_of() {
  std::uint64_t mask = 0;
#define KPARSE_HOOK(name)                                                  \
  if constexpr (requires { &R::name; })                                    \
    if (!std::is_same_v<typename ClassOf<decltype(&R::name)>::type, Rule>) \
      mask |= std::uint64_t{1} << static_cast<unsigned>(Hook::name);
#include "checks/lint/engine/hooks.inc"
#undef KPARSE_HOOK
  return mask;
}

/// The least input from which a rule can report without guessing. Each value includes those before it.
enum class Needs : std::uint8_t {
  message,   ///< One request, response or set of record batches, as the check functions get it.
  exchange,  ///< A request with its response, as `kparse decode` gets them.
  traffic,   ///< Further messages, their times or their connection, as the Wireshark plugin gets them.
  packets,   ///< TCP segments, TLS records, or how a connection began and ended.
};

/// The Needs of a rule that also depends on bytes which `kparse extract --redact` replaces: keys, values, header
/// values, secrets, compressed data, and whatever is not understood.
struct WithContent {
  Needs needs;
  constexpr operator Needs() const noexcept { return needs; }  // NOLINT(google-explicit-constructor)
};

struct RuleEntry {
  RuleInfo info;
  Needs needs;
  std::uint64_t hooks;
  std::unique_ptr<Rule> (*make)(Desk&, const RuleInfo&, const double* options);
  bool needs_content = false;
};

template <class R>
std::unique_ptr<Rule> make_rule(Desk& desk, const RuleInfo& info, const double* options) {
  return std::unique_ptr<Rule>(new R(desk, info, options));  // A std::unique_ptr for each R is slow to compile.
}

#define KPARSE_RULE(Class, needs, ...)                                                                              \
  extern const RuleEntry rule_entry;                                                                                \
  const RuleEntry rule_entry {                                                                                      \
    RuleInfo{__VA_ARGS__}, needs, hooks_of<Class>(), &make_rule<Class>, std::is_same_v<decltype(needs), WithContent> \
  }

}  // namespace kparse::lint
