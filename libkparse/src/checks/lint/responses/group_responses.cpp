// SPDX-License-Identifier: MIT
#include "checks/lint/responses/group_responses.h"

#include <algorithm>
#include <vector>

namespace kparse::lint {
namespace {

/// Events cut longer lists, so nothing follows from what these lack.
constexpr std::size_t max_listed_protocols = 256, max_listed_members = 65'536;

bool differ(std::string_view a, std::string_view b) noexcept { return !a.empty() && !b.empty() && a != b; }

class GroupExchange {
 public:
  GroupExchange(const GroupCall& request, const GroupAnswer& response, const ReportBreach& report) noexcept
      : request_(request), response_(response), report_(report) {}

  void check_join(int version) const {
    if (response_.member.empty()) return report(guarantee::member_id, "has neither an error nor a member id");
    check_same_member();
    if (response_.generation < 0)
      report(guarantee::generation, clause("has generation ", response_.generation, " without an error"));
    check_same_protocol();
    // A static member that returns gets the group's old state, which is consistent only since KIP-814.
    if (version >= 5 && version < 9 && (!request_.whole || !request_.instance.empty())) return;
    check_members();
    if (request_.whole && request_.protocols.size() < max_listed_protocols &&
        std::ranges::count(request_.protocols, response_.protocol, &GroupProtocol::name) == 0)
      report(guarantee::protocol,
             clause("selects the protocol \"", Quoted{response_.protocol}, "\", which the member did not offer"));
  }

  void check_same_protocol() const {
    if (!request_.whole) return;
    if (differ(request_.protocol_type, response_.protocol_type))
      report(guarantee::protocol, changed("protocol type", request_.protocol_type, response_.protocol_type));
    if (differ(request_.protocol, response_.protocol))
      report(guarantee::protocol, changed("protocol", request_.protocol, response_.protocol));
  }

  void check_heartbeat() const {
    const bool leaves = request_.generation < 0;
    if (!request_.whole || leaves) return;
    if (request_.member.empty() && response_.member.empty())
      report(guarantee::member_id, "has neither an error nor an id for the new member");
    check_same_member();
    if (response_.generation < request_.generation)
      report(guarantee::generation, clause("lowers the member epoch from ", request_.generation, " to ",
                                           response_.generation, " without an error"));
    if (response_.heartbeat_interval_ms <= 0)
      report(guarantee::heartbeat_interval,
             clause("has a heartbeat interval of ", response_.heartbeat_interval_ms, " ms without an error"));
  }

 private:
  void check_same_member() const {
    if (request_.whole && differ(request_.member, response_.member))
      report(guarantee::member_id, changed("member id", request_.member, response_.member));
  }

  // The leader may be empty: a classic member of a KIP-848 group has none.
  void check_members() const {
    std::vector<std::string_view> ids;
    for (const GroupMember& member : response_.members) ids.push_back(member.member);
    std::ranges::sort(ids);
    const Quoted leader{response_.leader};
    if (response_.leader != response_.member) {
      if (!ids.empty())
        report(guarantee::members, clause("gives the members to \"", Quoted{response_.member},
                                          "\", although the leader is \"", leader, "\""));
    } else if (ids.size() < max_listed_members && !std::ranges::binary_search(ids, response_.leader)) {
      report(guarantee::members, clause("makes \"", leader, "\" the leader, but ",
                                        ids.empty() ? "lists no members" : "does not list it among the members"));
    } else if (const auto twice = std::ranges::adjacent_find(ids); twice != ids.end()) {
      report(guarantee::members, clause("lists the member \"", Quoted{*twice}, "\" more than once"));
    }
  }

  static std::string changed(std::string_view what, std::string_view requested, std::string_view given) {
    return clause("has the ", what, " \"", Quoted{given}, "\", but the request has \"", Quoted{requested}, "\"");
  }
  void report(const Guarantee& broken, const std::string& text) const {
    report_(broken, {.topic = {}, .group = request_.group}, text);
  }

  const GroupCall& request_;
  const GroupAnswer& response_;
  const ReportBreach& report_;
};

}  // namespace

void check_group_response(const GroupCall& request, const GroupAnswer& response, int version,
                          const ReportBreach& report) {
  if (response.error != 0) return;
  const GroupExchange exchange(request, response, report);
  if (request.group_kind == GroupKind::consumer) exchange.check_heartbeat();
  if (request.group_kind != GroupKind::classic) return;
  if (request.kind == GroupCall::Kind::join) exchange.check_join(version);
  if (request.kind == GroupCall::Kind::sync) exchange.check_same_protocol();
}

}  // namespace kparse::lint
