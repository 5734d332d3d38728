// SPDX-License-Identifier: MIT
// Checks what a coordinator says about who is in a group, and with which generation or epoch.
//
// A member can be removed at any time without a packet that shows it. So a response that denies a membership is only
// reported once the coordinator accepts that member again, without a join in between.
#pragma once

#include <memory>

#include "checks/guarantees/coordinators.h"
#include "model/consumers/assignments.h"

namespace kparse::model::coordinated {

class Memberships final : public Check {
 public:
  /// What a response denies of a member. If that changes, the response may only have been ahead.
  enum class Denied : std::uint8_t { membership, generation, assignment, ownership };

  struct Standing {
    Sighting since, confirmed;  ///< The first and the newest success since it last asked to join.
    Sighting given;             ///< Of `generation`.
    std::int32_t generation = -1;
    std::int32_t interval_ms = -1;  ///< Between heartbeats. The classic protocol does not tell it.
    GroupKind kind = GroupKind::classic;
    bool has_leader = false;  ///< False for a classic member of a KIP-848 group, whose generation is its own epoch.
    bool left = false;        ///< `denial` is the response to its leave.
    Denied denied = Denied::membership;
    std::unique_ptr<Suspicion> denial;
  };

  explicit Memberships(Model& model);

  [[nodiscard]] const Standing* of(const Member& member) const noexcept { return standings_.find(member); }
  /// Whether the current server has accepted the member so recently that its session cannot have expired.
  [[nodiscard]] bool is_alive(const Member& member) const noexcept;
  /// Whether its heartbeats show that it has been in its group from then until now, whatever the session timeout.
  [[nodiscard]] bool has_stayed(const Member& member, const Sighting& since) const noexcept;
  /// The current response denies something of this member, as `fact` says.
  void deny(const Member& member, Denied what, const Guarantee& broken, std::string_view fact, Excuses open = 0);

 private:
  void deny_members(const Group& group, const Guarantee& broken, std::string_view fact);
  void settle_denial(const Member& member, Standing& standing, std::int32_t generation, bool assigns);
  void check_accepted(const Member& member, Standing& standing, std::int32_t generation);
  void on_request(const GroupRequest& request);
  void on_response(const GroupResponse& response);
  void on_departed(const Departed& departed);
  void on_committed(const Committed& committed);
  void on_described(const GroupDescribed& described);
  void on_deleted(const Response& response);
  void on_listed(const Response& response);
  [[nodiscard]] bool has_same_rights(const Member& member) const noexcept;

  const Groups& groups_;
  Slot<Member, Standing> standings_;
  PerRequest<bool> filtered_;  ///< A ListGroups request has a filter.
};

}  // namespace kparse::model::coordinated
