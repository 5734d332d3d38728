// SPDX-License-Identifier: MIT
#include "checks/lint/consumers/group_payloads.h"
#include "checks/lint/engine/strictness.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_group_payload {
namespace {

class GroupPayload final : public GroupPayloadRule {
 public:
  using GroupPayloadRule::GroupPayloadRule;

  void on_group_call(const GroupCall& call) override {
    if (!call.whole || call.group_kind != GroupKind::classic) return;
    if (call.kind == GroupCall::Kind::join) {
      for (const GroupProtocol& protocol : call.protocols) check(call, Payload::subscription, protocol.metadata, false);
    } else if (call.kind == GroupCall::Kind::sync) {
      for (const GroupMember& member : call.members) check(call, Payload::assignment, member.data, false);
    }
  }

  // A member's response is all there is when the leader's connection is not in the capture.
  void on_group_answer(const GroupCall& call, const GroupAnswer& answer) override {
    if (call.kind == GroupCall::Kind::sync && answer.error == 0 && reported_.find(group_key(call)) == nullptr)
      check(call, Payload::assignment, answer.assignment, true);
    // The leader gets every member's subscription, also of those whose connections are not in the capture.
    if (call.kind == GroupCall::Kind::join && answer.error == 0 && senders_.find(group_key(call)) == nullptr)
      for (const GroupMember& member : answer.members) check(call, Payload::subscription, member.data, true);
  }

 private:
  void check(const GroupCall& call, Payload payload, Bytes bytes, bool received) {
    const ProtocolType type = protocol_type(call);
    if (type == ProtocolType::other) return;
    const Error error = error_in(payload, bytes);
    if (!error) return;
    const bool no_version = lacks_version(payload, bytes);
    if (type == ProtocolType::unknown && !no_version) return;
    const std::string_view what = payload == Payload::assignment ? "assignment" : "subscription";
    if (!received) (payload == Payload::assignment ? reported_ : senders_).get(group_key(call), room_);
    const bool ends_early = !no_version && ConsumerProtocol::only_ends_early(error);
    hit({.group = call.group, .cause = what, .harmless = ends_early && !strictness_.judges_encoder}, [&](Text& t) {
      // A response without its request names no group.
      if (!call.group.empty()) t << Quoted{call.group} << ": ";
      t << (call.group.empty() ? "The " : "the ") << what << " that " << who(conn())
        << (received ? " receives" : " sends");
      if (ends_early) {
        t << " ends before " << path(error.node) << "; members that use another library may reject it.";
        return;
      }
      t << " cannot be decoded: ";
      if (no_version) {
        t << "its two version bytes are missing.";
      } else if (error.node == no_node) {
        t << "it does not begin with a version.";
      } else {
        t << "field " << path(error.node) << " is invalid or cut short.";
      }
    });
  }

  const Strictness& strictness_ = desk_.shared<Strictness>();
  ExpiringRoom room_{*this, "groups"};
  Bounded<std::string, bool> reported_;  ///< Groups whose leader was seen to send such an assignment.
  Bounded<std::string, bool> senders_;   ///< Groups of which a member was seen to send such a subscription.
};

}  // namespace

KPARSE_RULE(
    GroupPayload, WithContent{Needs::message}, .id = "KP-GROUP-PAYLOAD", .severity = Severity::error,
    .scope = RuleScope::group,
    .condition =
        "In a classic group with protocol type \"consumer\", a subscription in a JoinGroup request or response, or an "
        "assignment in SyncGroup, does not decode as a version followed by Kafka's consumer protocol. Empty bytes are "
        "accepted. If the protocol "
        "type was not captured, only missing version bytes are reported. A message that lacks only fields after its "
        "topics "
        "or partitions is info, except in kparse decode and the check functions.",
    .why = "The broker passes these bytes on unchecked. Members that use another library fail or consume nothing.",
    .fix = "Fix or update the library that wrote the bytes. The group leader writes all assignments.",
    .example =
        "g: the assignment that 10.0.0.1:50000 (\"t1\") sends cannot be decoded: its two version bytes are missing.",
    .sources = "ConsumerProtocol");

}  // namespace kparse::lint::kp_group_payload
