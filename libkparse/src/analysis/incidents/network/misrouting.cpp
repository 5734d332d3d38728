// SPDX-License-Identifier: MIT
// requests-refused: a client is sent to a broker again and again, and the server that it reaches denies being that
// broker, the partition's leader or the group's coordinator. It explains the incident of those errors, if there is one.
#include "analysis/common/phrases.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/network/addresses.h"
#include "model/cluster/leader_denials.h"
#include "model/cluster/node_facts.h"
#include "model/cluster/routing.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis::incidents::misrouting {
namespace {

constexpr int least_denials = 4;     ///< A new leader or coordinator refuses a few requests while it takes over.
constexpr int least_id_denials = 2;  ///< After the first, a client gets new addresses, which cures a stale one.

/// Subject: server, client_id, host, the advertised address as name if it is known, and the broker id as number.
struct Denials {
  std::uint64_t times = 0;
  std::int16_t error = -1;
  std::string api;  ///< The one that named the broker.
  void map(auto as) { as.ranked_counter(times).newest(error).label(api); }
};
constexpr SignalType<Denials> of_role{"role-denied", 35 * second, least_denials};
constexpr SignalType<Denials> of_id{"id-denied", 35 * second, least_id_denials};

/// The server was the right one, and has now taken over. Subject: server, and the broker id as number.
constexpr SignalType<Presence> takeovers{"role-taken", of_role.join_ns};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log)
      : Tracker(model, log),
        leaders_(
            model, [this](const auto& r, const auto& /*partition*/, const auto& run) { on_refusal(r, run); },
            [this](const auto& r, const auto& /*partition*/, const auto& run) {
              if (!run.names_itself) on_takeover(r, run.leader, run.refusals);
            }) {
    model.listen<&Watcher::on_checked, &Watcher::on_coordinator_denied>(this);
  }

 private:
  void on_refusal(const model::Origin& r, const model::Denial& run) {
    if (run.refusals >= least_denials && run.last_ns - run.first.at.time_ns >= usual_retry)
      add(of_role, r, run.first.at, run.leader, error_code::not_leader_or_follower,
          run.names_itself ? run.api_key : api_key::metadata);
  }

  void on_takeover(const model::Origin& r, std::int32_t broker, std::uint64_t denials) {
    if (denials >= least_denials && r.server != nullptr)
      log_.extend(takeovers, {.server = r.server->address, .number = broker}, r.at, r.at);
  }

  void on_coordinator_denied(const model::CoordinatorDenied& r) {
    if (r.took_over) return on_takeover(r, r.broker, r.times);
    if (r.times >= least_denials && r.at.time_ns - r.first.time_ns >= usual_retry)
      add(of_role, r, r.first, r.broker, error_code::not_coordinator, api_key::find_coordinator);
  }

  void on_checked(const model::NodeChecked& r) {
    if (!r.confirmed) add(of_id, r, r.at, r.node, error_code::rebootstrap_required, api_key::metadata);
  }

  void add(const SignalType<Denials>& type, const model::Origin& r, const Stamp& since, std::int32_t broker,
           std::int16_t error, std::int16_t key) {
    if (r.client == nullptr || r.server == nullptr) return;
    Subject subject = about(*r.client, r.server, broker);
    if (const model::Listing* const listing = seen_.brokers().listing_of(r.server->cluster, broker))
      subject.name = listing->key;
    auto e = log_.extend(type, std::move(subject), since, r.at);
    ++e.times;
    e.error = error;
    e.api = name_or_key(key);
  }

  model::LeaderDenials<> leaders_;
};

/// `stated`: the server has denied being that broker.
void describe(const Facts& facts, const Row<Denials>& denials, bool stated, Candidate& incident) {
  const Subject& at = *denials.subject;
  const std::optional<std::int32_t> actual = facts.server(at.server).broker;
  incident.fault = Fault::misrouted;
  incident.culprit = {.topic = incident.culprit.topic};  // The client only goes where it was sent.
  incident.tolerable = false;
  incident.reason = Proof::error_code;
  if (denials.api == "Produce" || denials.api == "Fetch") {
    incident.summary += fmt::format(
        " The leader hint (currentLeader) of those responses names broker {} itself, so the client keeps returning to "
        "{}.",
        at.number, at.server);
    incident.next =
        "Correct the leader hints (KIP-951) of that broker or its proxy, and check that advertised.listeners leads to "
        "that broker.";
    incident.proof = Proof::contradiction;
    return;
  }
  const bool other = actual && *actual != at.number;
  const char* const denial = stated                                         ? "says that it is another broker"
                             : denials.error == error_code::not_coordinator ? "denies being the coordinator"
                                                                            : "denies being the leader";
  incident.summary += fmt::format(" {} keeps sending the client to broker {}{}, but the server at {} {}.", denials.api,
                                  at.number, at.name.empty() ? "" : " at " + at.name, at.server,
                                  other ? fmt::format("is broker {}", *actual) : denial);
  incident.next = fmt::format(
      "Check that the advertised.listeners of broker {} are its own, and that no load balancer, port forward or DNS "
      "entry leads them to another broker.",
      at.number);
  incident.prove_if(stated, Proof::error_code,
                    "The capture does not rule out an old connection, or a broker that has yet to take over.");
}

}  // namespace

void explain(Facts& facts, std::vector<Candidate>& all) {
  auto suspects = facts.suspects(of_role);
  std::erase_if(suspects, [&](const auto* row) {
    return std::ranges::any_of(facts.rows(takeovers), [&](const auto* later) {
      return later->subject->server == row->subject->server && later->subject->number == row->subject->number &&
             later->last.time_ns >= row->last.time_ns;
    });
  });
  std::ranges::copy(facts.suspects(of_id, [](const auto& row) { return row.times >= least_id_denials; }),
                    std::back_inserter(suspects));
  for (const auto& rows : bursts_by(suspects, of_role.join_ns, [](const auto& row) {
         return std::pair(row.subject->server, row.subject->number);
       })) {
    if (joined(rows).length() < seconds(usual_retry)) continue;
    const auto& main = largest(rows, &Denials::times);
    const bool stated = std::ranges::count(rows, error_code::rebootstrap_required, &Denials::error) > 0;
    const auto known = std::ranges::find_if(all, [&](const Candidate& c) {
      return c.errors.contains(main.error) && c.servers.contains(main.subject->server) &&
             c.period().touches(main.period());
    });
    Candidate own = about_clients(facts, "requests-refused", rows);
    if (known != all.end()) {
      known->affected.insert(known->affected.end(), own.affected.begin(), own.affected.end());
      if (known->fault != Fault::misrouted) describe(facts, main, stated, *known);
      continue;
    }
    own.errors = {main.error};
    own.ongoing = facts.near_end(own.end_ns, short_lull);
    own.summary = fmt::format("Requests of {} failed with {}.", clients_text(own), error_text(main.error));
    own.evidence = {{main.first, "The first response with this error."}, {main.last, "The last one."}};
    describe(facts, main, stated, all.emplace_back(std::move(own)));
  }
}

// A merge keeps `of_id`, since it has no bodies to find that again.
const Detector detector{start<Watcher>, nullptr, Fault::none, Scope::server, {of_role.name, takeovers.name}};

}  // namespace kparse::analysis::incidents::misrouting
