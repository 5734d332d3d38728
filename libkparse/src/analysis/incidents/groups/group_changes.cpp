// SPDX-License-Identifier: MIT

#include "analysis/incidents/lines.h"
#include "base/support/format.h"
#include "model/consumers/groups.h"
#include "model/error_code.h"

namespace kparse::analysis::incidents::group_changes {
namespace {

constexpr std::int64_t longest_pause = 30 * second;        ///< With longer pauses, a group gets work done in between.
constexpr int least_departures = 2, least_rebalances = 3;  ///< A job that starts and exits has fewer.
constexpr int failing_departures = 3;                      ///< A restart makes each client leave once.
constexpr std::size_t max_reason_length = 200;             ///< Bounds the memory of an episode.

/// Subject: the group as name. Departures also have client_id and host.
struct Changes {
  static constexpr bool named_by_group = true;
  std::uint64_t rebalances = 0;
  std::int64_t departures = 0;
  std::string reason;  ///< The last that a client gave.

  void map(auto as) { as.counter(rebalances).sum(departures).label(reason); }
};
constexpr SignalType<Changes> changes{"group-changes", longest_pause, failing_departures};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_request, &Watcher::on_response, &Watcher::on_rebalanced>(this);
  }

 private:
  void on_request(const model::GroupRequest& r) {
    const GroupCall& call = r.call;
    if (model::leaves(call) || model::joins(call) || call.kind == GroupCall::Kind::sync) mark_rebalance(r.group, r.at);
    // An administrator removes static members by their instance ids alone.
    const bool is_removal = !call.members.empty() && call.members.front().member.empty();
    if (model::leaves(call) && !is_removal)
      add_departure(r, r.group, call.members.empty() ? call.reason : call.members.front().reason);
  }

  void on_response(const model::GroupResponse& r) {
    if (r.call.kind != GroupCall::Kind::heartbeat || r.answer.assignment_told) mark_rebalance(r.group, r.call.at);
    const bool is_unknown =
        r.answer.error == error_code::unknown_member_id || r.answer.error == error_code::fenced_member_epoch;
    if (is_unknown && !model::leaves(r.call) && r.member != nullptr && !std::exchange(removed_[*r.member], true))
      add_departure(r, r.group, "");
  }

  void on_rebalanced(const model::Rebalanced& r) {
    ++log_.extend(changes, {.name = r.group.name, .cluster = here()}, r.at, r.at)->rebalances;
  }

  void add_departure(const model::Origin& r, const model::Group& group, std::string_view reason) {
    if (r.client == nullptr || r.connection.info->proxy_leg) return;
    Subject subject = about(*r.client);
    subject.name = group.name;
    subject.cluster = here();
    auto e = log_.extend(changes, std::move(subject), r.at, r.at);
    ++e.departures;
    if (!reason.empty()) e.reason = model::clipped(reason, max_reason_length);
  }

  void mark_rebalance(const model::Group& group, const Stamp& since) {
    log_.extend(signals::rebalancing, {.name = group.name, .cluster = here()}, since, seen_.now);
  }

  model::Slot<model::Member, bool> removed_{model_};
};

void list(Facts& facts, Lines& lines) {
  for (const auto& rows : bursts_by(facts.rows(changes), longest_pause, by_name)) {
    const auto all = joined(rows);
    if (all.departures < least_departures && all.rebalances < least_rebalances) continue;
    const Participants who(facts, rows);
    std::vector<std::string> parts;
    if (all.rebalances > 0)
      parts.push_back(format_text("{} {} captured here", plural(all.rebalances, "rebalance"),
                                  all.rebalances == 1 ? "was" : "were"));
    if (all.departures > 0)
      parts.push_back(
          format_text("{} left or had been removed {}", who.clients_text(), count_text(all.departures, "time")));
    const std::string summary = format_text("In {}, {}", who.groups_text(), join_text(parts, ", and "));
    Line& line = lines.add(who, largest(rows, &Changes::departures).departures >= failing_departures, summary + '.',
                           "The first of these changes.");
    if (!all.reason.empty())
      line.evidence.push_back({all.last, format_text("The last reason that a client gave: {}", all.reason)});
  }
}

Definition define() {
  return {format_text(
              "A group has {} departures or {} rebalances, with at most {} between two such changes. A member departs "
              "when it leaves under its member id, or first learns by UNKNOWN_MEMBER_ID or FENCED_MEMBER_EPOCH that it "
              "was removed. A "
              "rebalance is a new generation, or a new highest member epoch.",
              least_departures, least_rebalances, threshold_text(longest_pause)),
          format_text("One client id on one host departs {} times.", failing_departures)};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::cluster, {changes.name, signals::rebalancing.name}};
const Kind kind{"group-changes",
                Basis::timing,
                list,
                define,
                {{{"A deployment or an autoscaler replaces the members.", "Each leaves once, and the changes end."},
                  {"A consumer exceeds max.poll.interval.ms, or crashes and restarts.",
                   "The same client leaves again and again. kparse groups shows the reason that it gave."},
                  {"A member's heartbeats do not arrive.", "It is removed after session.timeout.ms."}}}};

}  // namespace kparse::analysis::incidents::group_changes
