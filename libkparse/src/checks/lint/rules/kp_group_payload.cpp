// SPDX-License-Identifier: MIT
#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/support/ascii.h"
#include "checks/diagnose/group_payload.h"
#include "checks/lint/consumers/group_payloads.h"
#include "checks/lint/text/settings.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_group_payload {
namespace {

constexpr RuleOption options[] = {
    {"strict", 0, "", "1 makes the infos errors. It is the default in kparse proxy, decode and the check functions"}};

struct NullFinder : Sink {
  void note(const Note& n) noexcept {
    if (n.rule == Note::Rule::nullNotAllowed && node == no_node) node = n.node;
  }
  NodeId node = no_node;
};

int version_of(Bytes payload) noexcept { return payload.size() < 2 ? -1 : load_be<std::int16_t>(payload.data()); }

std::size_t fingerprint(const GroupMember& member) noexcept {
  const std::hash<std::string_view> hash;
  return hash(member.member) * 31 + hash(text(member.data));
}

class GroupPayload final : public GroupPayloadRule {
 public:
  using GroupPayloadRule::GroupPayloadRule;

  void on_group_call(const GroupCall& call) override {
    if (!call.whole || call.group_kind != GroupKind::classic) return;
    follow_leader(call);
    if (call.kind == GroupCall::Kind::join) {
      for (const GroupProtocol& protocol : call.protocols)
        check_sent(call, Payload::subscription, {.data = protocol.metadata});
    } else if (call.kind == GroupCall::Kind::sync) {
      for (const GroupMember& member : call.members) check_sent(call, Payload::assignment, member);
    }
  }

  // The responses also have the bytes of members whose connections are not in the capture.
  void on_group_answer(const GroupCall& call, const GroupAnswer& answer) override {
    if (answer.error != 0 || !frames().response->frame.whole()) return;
    if (call.kind == GroupCall::Kind::sync) check_received(call, Payload::assignment, {.data = answer.assignment});
    if (call.kind != GroupCall::Kind::join || answer.members.empty()) return;
    std::vector<std::size_t> received;
    for (const GroupMember& member : answer.members) {
      check_received(call, Payload::subscription, member);
      if (diagnose::lists_topics(member.data)) received.push_back(fingerprint(member));
    }
    std::ranges::sort(received);
    subscriptions_[conn()] = std::move(received);
  }

  void on_close(const Conn& c, const Stamp& /*at*/) override {
    if (ended_first(c, Side::client)) report_leader(c, false);
  }

 private:
  /// Why Kafka's ConsumerProtocol cannot parse a payload.
  struct Flaw {
    std::string text{};         ///< Empty if it can.
    bool is_tolerated = false;  ///< Some libraries write it, and read it.
    int since_version = 0;      ///< A reader that knows only older versions does not get that far.
    Bytes undecoded = {};       ///< The payload, if a search for the encoder's mistake may say more.
  };
  /// A tolerated flaw that a leader has received, until its next request shows whether it went on.
  struct Received {
    std::string group, message;
    Stamp at;
  };

  static std::string_view name_of(Payload payload) {
    return payload == Payload::assignment ? "assignment" : "subscription";
  }

  Flaw flaw_in(const GroupCall& call, Payload payload, Bytes bytes, bool is_echo = false) {
    Flaw flaw = decoding_flaw(call, payload, bytes);
    if (flaw.text.empty()) return flaw;
    if (is_echo) return {"has the bytes of that member's subscription. As an assignment, it " + flaw.text};
    if (!diagnose::is_other_group_payload(programs_, payload, bytes)) return flaw;
    flaw.text.insert(0, payload == Payload::assignment ? "decodes exactly as a subscription. As an assignment, it "
                                                       : "decodes exactly as an assignment. As a subscription, it ");
    flaw.undecoded = {};
    return flaw;
  }

  Flaw decoding_flaw(const GroupCall& call, Payload payload, Bytes bytes) {
    const ProtocolType type = protocol_type(call);
    if (type == ProtocolType::other) return {};
    const Error error = error_in(payload, bytes);
    if (error && lacks_version(payload, bytes)) return {"cannot be decoded: its two version bytes are missing"};
    if (type == ProtocolType::unknown) return {};
    if (bytes.empty()) return {"is empty", true};
    if (ConsumerProtocol::only_ends_early(error))
      return {"ends before " + path(error.node), true, field(error.node).versions.lo};
    if (error && error.node == no_node) return {"cannot be decoded: it does not begin with a version"};
    if (error) return {"cannot be decoded: field " + path(error.node) + " is invalid or cut short", false, 0, bytes};
    const Message& message = payload == Payload::assignment ? assignment_ : subscription_;
    NullFinder null;
    (void)walk(programs_.require(message, std::min<int>(version_of(bytes), message.versions.hi)), bytes.subspan(2),
               null);
    if (null.node == no_node) return {};
    return {"has a null for " + path(null.node), true, field(null.node).versions.lo};
  }

  void check_sent(const GroupCall& call, Payload payload, const GroupMember& to) {
    const std::vector<std::size_t>* const received = subscriptions_.find(conn());
    const bool is_echo =
        payload == Payload::assignment && received != nullptr && std::ranges::binary_search(*received, fingerprint(to));
    const Flaw flaw = flaw_in(call, payload, to.data, is_echo);
    if (flaw.text.empty()) return;
    senders(payload).get(sender_key(call, to.data), room_);
    report(call.group, payload, flaw, sentence(call, payload, is_echo ? to.member : "", "sends", flaw));
  }

  void check_received(const GroupCall& call, Payload payload, const GroupMember& from) {
    const Flaw flaw = flaw_in(call, payload, from.data);
    if (flaw.text.empty()) return;
    const bool sender_seen = senders(payload).find(sender_key(call, from.data)) != nullptr;
    if (sender_seen && !is_harmless(flaw)) return;
    const bool java_fails = is_java_that_fails(call, flaw);
    // The coordinator itself gives an empty assignment to a member that the leader has left out.
    if (payload == Payload::assignment && from.data.empty() && !java_fails) return;
    const std::string message = sentence(call, payload, from.member, "receives", flaw);
    if (java_fails && flaw.is_tolerated)
      return report(call.group, payload, {}, message + " The receiver is Java's consumer, which fails on it.");
    if (!sender_seen) report(call.group, payload, flaw, message);
    if (payload == Payload::subscription && is_harmless(flaw) && writes_sound_subscriptions(call))
      leaders_[conn()] = {std::string(call.group), message, frames().response->frame.first};
  }

  /// Java names itself since Kafka 2.4, which reads version 1. It writes the newest version that it reads.
  bool is_java_that_fails(const GroupCall& call, const Flaw& flaw) const {
    if (library_of(conn().software, {}) != Library::java) return false;
    return flaw.since_version <= std::max(1, call.protocols.empty() ? 0 : version_of(call.protocols.front().metadata));
  }

  bool writes_sound_subscriptions(const GroupCall& call) {
    return call.whole && !call.protocols.empty() &&
           flaw_in(call, Payload::subscription, call.protocols.front().metadata).text.empty();
  }

  void follow_leader(const GroupCall& call) {
    const Received* const received = leaders_.find(conn());
    if (received == nullptr || received->group != call.group || call.kind == GroupCall::Kind::heartbeat) return;
    if (call.kind == GroupCall::Kind::leave) report_leader(conn(), true);
    leaders_.erase(conn());
  }

  /// A leader that only closes its connection may go on with another.
  void report_leader(const Conn& c, bool leaves) {
    const Received* const received = leaders_.find(c);
    if (received == nullptr || c.lost[0] || c.lost[1]) return;
    const Place place{.group = received->group,
                      .api = "JoinGroup",
                      .cause = name_of(Payload::subscription),
                      .at = &received->at,
                      .unproven = !leaves};
    hit(place, [&](Text& t) {
      t << received->message << " This leader writes valid ones, and "
        << (leaves ? "leaves the group without sending SyncGroup." : "closes this connection before any SyncGroup.");
    });
  }

  [[nodiscard]] bool is_harmless(const Flaw& flaw) const noexcept { return flaw.is_tolerated && option(0) == 0; }

  std::string sentence(const GroupCall& call, Payload payload, std::string_view member, std::string_view verb,
                       const Flaw& flaw) const {
    Text t;
    // A response without its request names no group.
    if (!call.group.empty()) t << Quoted{call.group} << ": ";
    t << (call.group.empty() ? "The " : "the ") << name_of(payload);
    if (!member.empty()) t << " of member " << Quoted{member};
    t << " that " << who(conn()) << " " << verb << " " << flaw.text << ".";
    if (flaw.is_tolerated && verb == "sends") t << " Java's consumer cannot parse that.";
    return std::move(t).take();
  }

  void report(std::string_view group, Payload payload, const Flaw& flaw, std::string_view message) {
    hit({.group = group, .cause = name_of(payload), .harmless = is_harmless(flaw)}, [&](Text& t) {
      t << message;
      if (flaw.undecoded.empty()) return;
      if (!diagnoser_) diagnoser_.emplace();
      const diagnose::Diagnosis diagnosis = diagnose::diagnose_group_payload(*diagnoser_, payload, flaw.undecoded);
      if (diagnosis.is_explained()) t << " Likely cause: " << diagnosis.text();
    });
  }

  std::string sender_key(const GroupCall& call, Bytes payload) const {
    return group_key(call) + std::to_string(std::hash<std::string_view>()(text(payload)));
  }
  /// The payloads with a flaw that a member was seen to send, by sender_key().
  Bounded<std::string, bool>& senders(Payload payload) { return senders_[payload == Payload::assignment ? 1 : 0]; }

  const Message& subscription_ = *find_message("ConsumerProtocolSubscription");
  const Message& assignment_ = *find_message("ConsumerProtocolAssignment");
  ProgramSet programs_{Interest::everything()};
  ExpiringRoom room_{*this, "groups"};
  Bounded<std::string, bool> senders_[2];
  PerConnection<Received> leaders_{model()};
  /// The sorted fingerprints of the subscriptions that a leader received last.
  PerConnection<std::vector<std::size_t>> subscriptions_{model()};
  std::optional<diagnose::Diagnoser> diagnoser_;
};

}  // namespace

KPARSE_RULE(
    GroupPayload, WithContent{Needs::message}, .id = "KP-GROUP-PAYLOAD", .severity = Severity::error,
    .scope = RuleScope::group,
    .condition =
        "In a classic group with protocol type \"consumer\", a subscription in JoinGroup or an assignment in SyncGroup "
        "does not decode as a version followed by Kafka's consumer protocol. If the protocol type was not captured, "
        "only missing version bytes are reported. Some libraries write and read payloads that are empty, have a "
        "forbidden null, or lack fields after their topics or partitions. Those are info, unless they reach Java's "
        "consumer, or a leader that writes valid ones and then leaves without SyncGroup.",
    .why = "The broker passes these bytes on unchecked. Java's consumer stops with an exception when it gets them.",
    .fix =
        "Fix or update the client that wrote the bytes. The group leader writes all assignments. Both payloads are "
        "an int16 version and fields that are never compact: see kparse schema ConsumerProtocolSubscription, or "
        "ConsumerProtocolAssignment.",
    .example =
        "g: the assignment that 10.0.0.1:50000 (\"t1\") sends cannot be decoded: its two version bytes are missing.",
    .sources = "ConsumerProtocol", .options = options);

}  // namespace kparse::lint::kp_group_payload
