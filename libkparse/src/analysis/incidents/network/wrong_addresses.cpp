// SPDX-License-Identifier: MIT
// unreachable: a response sends a client to an address, and nobody ever gets through there. If the broker may just be
// down, the incident of that outage only mentions the address. model/network/referrals.cpp has the thresholds, also for
// lint.
// The addresses come from Metadata, FindCoordinator, DescribeCluster, Produce and Fetch responses. A host name is
// suspected to be unresolvable, with low confidence, if a client keeps asking for its leader or coordinator and never
// tries to connect. A tool that polls one topic's metadata every second looks the same. The name is missed if the
// client works with other brokers, or gives up at once.
#include "analysis/common/phrases.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/network/addresses.h"
#include "model/network/referrals.h"

namespace kparse::analysis::incidents::wrong_addresses {
namespace {

constexpr std::int64_t connect_timeout = 35 * second;  ///< Clients give up an attempt, and make the next, by then.

using model::AddressFault, model::Reach;

/// The first response with such an address. Subject: its server, the address as name, and the broker id as number.
struct Given {
  std::int64_t api_key = -1;
  AddressFault fault = AddressFault::unknown;
  Names listed_as;  ///< What Metadata has instead.
  void map(auto as) {
    as.newest(api_key).label(fault, {"", "wildcard", "own host", "only broker", "other listed"}).names(listed_as);
  }
};
constexpr SignalType<Given> given{"address-given", INT64_MAX};

/// Subject: as above, with the client_id and host of a client that is sent there.
struct Tries {
  Reach reach = Reach::untried;
  enum Work : std::int64_t { unknown = -1, stuck, may_be_tool } work = unknown;
  Names addresses;  ///< Those in the packets.
  void map(auto as) { as.label(reach, {"", "refused", "unanswered", "unserved"}).newest(work).names(addresses); }
};
constexpr SignalType<Tries> tried{"address-tried", INT64_MAX};

class Watcher final : public Tracker {
 public:
  using Tracker::Tracker;

  void add_unfinished(Log& copy) const override {
    for (const model::BadAddress& bad : referrals_.bad_addresses()) {
      if (bad.count == 0) continue;  // It has done no harm.
      Subject subject{.server = bad.given.server, .name = bad.listing->key, .number = bad.broker};
      auto source = copy.extend(given, subject, bad.given.at, bad.given.at);
      source.api_key = bad.api_key;
      source.fault = bad.fault;
      source.listed_as.add(bad.listed_as);
      const auto add = [&](const std::string& client_id, const std::string& host, Tries::Work work) {
        std::tie(subject.client_id, subject.host) = std::tie(client_id, host);
        auto e = copy.extend(tried, subject, bad.first, bad.last);
        e.reach = bad.reach;
        e.work = work;
        for (const std::string_view address : bad.tried) e.addresses.add(std::string(address));
      };
      for (const Client* client : bad.stuck)
        add(client->id, client->host, bad.may_be_tool ? Tries::may_be_tool : Tries::stuck);
      if (!bad.stuck.empty()) continue;
      for (const std::string& host : bad.hosts) {
        const std::string first_host(host_of(bad.given.client));
        const bool same = host == first_host || is_loopback(host);
        add(same ? bad.given.client_id : "", same ? first_host : host, Tries::unknown);
      }
    }
  }

 private:
  const model::Referrals& referrals_ = model_.part<model::Referrals>();
};

struct Case {
  const Row<Given>* source;
  RowList<Tries> tries;
};

using Ids = std::set<std::pair<std::string_view, std::string_view>>;

/// By client id and host. Each of several merged summaries knows only the work that it has itself.
Ids working_clients(const Summary& summary) {
  Ids all;
  if (!summary.traffic || summary.run.merged.parts <= 1) return all;
  for (const auto& [key, client] : summary.traffic->clients.by_key) {
    if (std::ranges::all_of(client.calls.by_api(), [](const auto& api) { return model::is_preparation(api.first); }))
      continue;
    for (const std::string& host : client.hosts.items()) all.emplace(client.identity.name.id, host);
  }
  return all;
}

/// By the advertised address.
std::vector<Case> cases_of(Facts& facts) {
  std::map<std::string_view, Case> by_name;
  for (const auto* row : facts.rows(given)) by_name.try_emplace(row->subject->name, Case{row, {}});
  const Ids working = working_clients(facts.summary());
  for (const auto* row : facts.rows(tried)) {
    if (row->reach == Reach::untried && working.contains({row->subject->client_id, row->subject->host})) continue;
    if (const auto known = by_name.find(row->subject->name); known != by_name.end()) known->second.tries.push_back(row);
  }
  std::vector<Case> all;
  for (auto& entry : by_name)
    if (!entry.second.tries.empty()) all.push_back(std::move(entry.second));
  return all;
}

bool has_responded(Facts& facts, const std::string& address) {
  return std::ranges::any_of(facts.rows(signals::responding),
                             [&](const auto* row) { return row->subject->server == address; });
}

bool runs_elsewhere(Facts& facts, const Culprit& target, const Period& period) {
  const Period middle = period.widened(-one_poll, -one_poll);
  return target.broker && middle.length() > 0 &&
         std::ranges::any_of(facts.rows(signals::responding), [&](const auto* row) {
           return row->period().touches(middle) && facts.same_broker(target, facts.server(*row->subject));
         });
}

/// "Metadata advertises broker 1 at kafka:9092"
std::string source_text(const Row<Given>& source) {
  const auto key = static_cast<std::int16_t>(source.api_key);
  return fmt::format("{} advertises broker {} at {}",
                     model::is_hint(key)
                         ? fmt::format("The leader hint (nodeEndpoints) of a {} response", name_or_key(key))
                         : name_or_key(key),
                     source.subject->number, source.subject->name);
}

std::string fault_text(const Row<Given>& source) {
  const std::string& server = source.subject->server;
  if (source.fault == AddressFault::wildcard) return " That address names no host.";
  if (source.fault == AddressFault::own_host)
    return fmt::format(" That is the client's own host, while the response came from {}.", server);
  if (source.fault == AddressFault::only_broker)
    return fmt::format(" The broker was running: it responded at {}.", server);
  if (source.fault == AddressFault::other_listed)
    return fmt::format(" Metadata gives {} for that broker.", only(source.listed_as.items()));
  return {};
}

Candidate describe(const Facts& facts, const Case& bad, std::size_t others, bool certain) {
  const Row<Given>& source = *bad.source;
  const auto all = joined(bad.tries);
  const bool untried = all.reach == Reach::untried;
  Candidate incident = about_clients(facts, "unreachable", bad.tries);
  incident.fault = Fault::wrong_address;
  incident.ongoing = source.fault != AddressFault::other_listed &&
                     facts.near_end(all.last.time_ns, all.reach == Reach::unanswered ? connect_timeout : short_lull);
  incident.summary = fmt::format("{}, which {} did not reach: {}.{}", source_text(source), clients_text(incident),
                                 model::text_of(all.reach), fault_text(source));
  if (certain && source.fault == AddressFault::unknown) incident.summary += " The broker responded at another address.";
  if (untried) incident.summary += " The client kept asking for the address, and did no work.";
  if (others > 0) incident.summary += fmt::format(" The same holds for {}.", plural(others, "other broker"));
  incident.servers = all.addresses.items();
  const auto& own = bad.tries.front()->addresses.items();
  const std::string& advertised = source.subject->name;
  const bool numeric = model::is_numeric(host_of(advertised));
  incident.culprit = {.broker = source.subject->number, .address = numeric ? advertised : ""};
  if (!own.empty()) incident.culprit.address = *own.begin();
  if (!own.empty() && model::match(advertised, *own.begin()) != model::Match::yes)
    incident.summary += fmt::format(" The attempts went to {}.", *own.begin());
  incident.evidence = {
      {source.first, "The response with that address."},
      untried ? Evidence{all.last, "The client still asks."} : Evidence{all.first, "The first attempt to connect."}};
  incident.prove_if(certain && all.work != Tries::may_be_tool, Proof::contradiction,
                    all.work == Tries::may_be_tool ? "A tool that watches the topic's metadata looks the same."
                    : untried                      ? "A capture filter may hide the attempts to connect."
                                                   : "The capture does not show whether the broker was running.");
  incident.reason = incident.proof;
  incident.next =
      fmt::format("Check that the client can {}reach that address from advertised.listeners. It did reach {}.",
                  numeric || !untried ? "" : "resolve and ", source.subject->server);
  if (source.fault == AddressFault::other_listed)
    incident.next =
        "Make nodeEndpoints (KIP-951) agree with Metadata: a proxy must rewrite both, or be in advertised.listeners.";
  incident.causes_others = certain || all.work == Tries::stuck;
  return incident;
}

bool is_about_connecting(const Candidate& c) {
  return (Fault::broker_down | Fault::dead_path | Fault::failed_connections).has(c.fault);
}

/// Adds the address to the incidents that are about it. Returns whether there are any.
bool mention(const Row<Given>& source, const Names& addresses, std::vector<Candidate>& all) {
  bool any = false;
  for (Candidate& c : all) {
    if (!is_about_connecting(c) ||
        std::ranges::none_of(addresses.items(), [&](const std::string& a) { return c.servers.contains(a); }))
      continue;
    any = true;
    if (c.absorbed.has(Fault::wrong_address)) continue;
    c.absorbed = c.absorbed | Fault::wrong_address;
    c.summary += fmt::format(" {}, and no connection to it succeeded during the capture.", source_text(source));
    c.next += " If the broker is running, check that clients can reach its advertised.listeners.";
    c.evidence.push_back({source.first, "The response with that address."});
  }
  return any;
}

}  // namespace

bool is_wrong(Facts& facts, const std::string& address, const Period& period) {
  return !has_responded(facts, address) && runs_elsewhere(facts, facts.server(address), period);
}

void explain(Facts& facts, std::vector<Candidate>& all) {
  std::vector<Case> cases = cases_of(facts);
  facts.keep_largest(cases, [](const Case& bad) { return bad.tries.size(); });
  // One wrong setting is usually that of all brokers.
  std::map<std::tuple<std::string_view, AddressFault, Reach, bool>, std::pair<Case, std::size_t>> alike;
  std::set<std::string> wrong;
  for (const Case& bad : cases) {
    const auto tries = joined(bad.tries);
    const std::set<std::string>& addresses = tries.addresses.items();
    // Another of the merged summaries may have what this one lacks.
    if (std::ranges::any_of(addresses, [&](const std::string& a) { return has_responded(facts, a); }) ||
        (bad.source->fault != AddressFault::own_host && has_responded(facts, bad.source->subject->name)))
      continue;
    const bool certain =
        bad.source->fault != AddressFault::unknown || std::ranges::any_of(addresses, [&](const std::string& a) {
          return runs_elsewhere(facts, {.broker = bad.source->subject->number, .address = a}, tries.period());
        });
    if (!certain && (mention(*bad.source, tries.addresses, all) || tries.work == Tries::unknown)) continue;
    wrong.insert(addresses.begin(), addresses.end());
    const auto [entry, added] =
        alike.try_emplace({bad.source->subject->server, bad.source->fault, tries.reach, certain}, bad, 0);
    if (added) continue;
    auto& [first, others] = entry->second;
    first.tries.insert(first.tries.end(), bad.tries.begin(), bad.tries.end());
    ++others;
  }
  std::erase_if(all, [&](const Candidate& c) {
    const std::set<std::string>& failed = c.refusing.empty() ? c.servers : c.refusing;
    return is_about_connecting(c) && !failed.empty() && std::ranges::includes(wrong, failed);
  });
  for (const auto& [kind, bad] : alike) all.push_back(describe(facts, bad.first, bad.second, std::get<bool>(kind)));
}

const Detector detector{start<Watcher>, nullptr, Fault::none, Scope::server, {given.name, tried.name}};

}  // namespace kparse::analysis::incidents::wrong_addresses
