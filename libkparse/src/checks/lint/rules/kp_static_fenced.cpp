// SPDX-License-Identifier: MIT
#include "checks/lint/errors/broker_messages.h"
#include "checks/lint/engine/rule.h"
#include "model/error_code.h"

namespace kparse::lint::kp_static_fenced {
namespace {

class StaticFenced final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_error(const ErrorSeen& e) override {
    if (e.code != error_code::fenced_instance_id) return;
    forget_older();
    if (!fenced_) quote_ = messages_.quote(e);
    fenced_ = true;
    if (group_.empty()) group_ = e.group;
  }

  void on_group_answer(const GroupCall& asked, const GroupAnswer& a) override {
    forget_older();
    if (!asked.instance.empty()) instance_ = asked.instance;
    for (const GroupMember& m : a.members)
      if (m.error == error_code::fenced_instance_id && !m.instance.empty()) instance_ = m.instance;
    group_ = asked.group;
  }
  void on_offset_commit(const OffsetCommit& o) override {
    forget_older();
    if (!o.instance.empty()) instance_ = o.instance;
    group_ = o.group;
  }

  void end_response(const Conn&, const Response&, const Error&) override {
    forget_older();
    if (!fenced_) return;
    fenced_ = false;
    hit({.group = group_, .cause = instance_}, [&](Text& t) {
      t << Quoted{group_} << ": static member " << Quoted{instance_.empty() ? "?" : std::string_view(instance_)}
        << " was fenced: its group.instance.id belongs to another member id." << quote_;
    });
  }

 private:
  void forget_older() noexcept {
    if (response_ == desk_.responses()) return;
    response_ = desk_.responses();
    fenced_ = false;
    group_.clear();
    instance_.clear();
  }

  std::uint64_t response_ = 0;  ///< that the following is of
  bool fenced_ = false;
  std::string group_, instance_;
  Text quote_;
  BrokerMessages messages_{desk_};
};

}  // namespace

KPARSE_RULE(
    StaticFenced, Needs::exchange, .id = "KP-STATIC-FENCED", .severity = Severity::error, .scope = RuleScope::group,
    .condition =
        "A response has FENCED_INSTANCE_ID (82). A static member that rejoins while no other member uses its id does "
        "not get this error.",
    .why = "A second process joined with the same group.instance.id, or the client sent a member id that it had "
           "replaced.",
    .fix = "Give each process its own group.instance.id. In the client, send the member id from the latest JoinGroup "
           "response.",
    .example = "g: static member i-1 was fenced: its group.instance.id belongs to another member id.",
    .sources = "KIP-345");

}  // namespace kparse::lint::kp_static_fenced
