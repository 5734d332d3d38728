// SPDX-License-Identifier: MIT
#include "model/network/referrals.h"

#include "kparse/api_key.h"

namespace kparse::model {
namespace {

constexpr std::int64_t syn_patience_ns = 3'000'000'000;  ///< TCP has sent a SYN three times by then.
constexpr int least_syns = 3;                            ///< A capture may have each SYN twice, so two prove nothing.
constexpr std::int64_t lookup_gap_ns = 1'500'000'000;    ///< A client without its leader asks at least once a second.
/// No tool keeps asking for a coordinator without using it.
constexpr std::int64_t coordinator_gap_ns = 35'000'000'000;
constexpr std::int64_t hint_life_ns = 35'000'000'000;     ///< Later, the broker may have moved.
constexpr std::uint64_t least_lookups = 5;                ///< A client that starts asks a few times,
constexpr std::int64_t least_asking_ns = 3'000'000'000;   ///< and has connected by then.
constexpr std::int64_t first_attempt_ns = 1'000'000'000;  ///< A broker that responded this recently is still running.
constexpr std::size_t max_attempt_hosts = 32, max_guesses = 16, max_destinations = 50'000;

Reach reach_of(const Connection& c, const Stamp& now) noexcept {
  if (std::ranges::any_of(c.flows, [](const Flow& f) { return f.segments > 0 || (f.syn && f.attempts == 0); })) {
    const bool wrong_protocol = c.info->tls != nullptr && c.info->tls->why() == TlsSealed::plainClient;
    const bool closed = c.from_syn && !c.tls && !c.lost[0] && !c.lost[1] && c.closer == c.direction_of(Side::server);
    return c.responses == 0 && (wrong_protocol || closed) ? Reach::unserved : Reach::served;
  }
  const int syns = c.flows[0].attempts + c.flows[1].attempts;
  if (syns == 0) return c.responses > 0 ? Reach::served : Reach::untried;
  if (c.refused) return Reach::refused;
  return syns >= least_syns || now.time_ns - c.opened.time_ns >= syn_patience_ns ? Reach::unanswered : Reach::untried;
}

void add_attempts(Attempts& to, const Attempts& more) {
  if (to.count == 0 || more.first.time_ns < to.first.time_ns) to.first = more.first;
  if (to.count == 0 || more.last.time_ns > to.last.time_ns) to.last = more.last;
  to.reach = to.count == 0 || more.reach == Reach::unserved ? more.reach : to.reach;
  to.count += more.count;
  if (to.hosts.size() < max_attempt_hosts) to.hosts.insert(more.hosts.begin(), more.hosts.end());
}

Attempts attempt_of(const Connection& c, Reach reach) {
  return {reach, 1, c.opened, c.last, {std::string(host_of(c.client()))}};
}

}  // namespace

AddressFault fault_of(std::string_view advertised, const Connections& traffic) {
  const Connection& on = *traffic.connection;
  const std::string_view given = host_of(advertised);
  if (is_wildcard(given)) return AddressFault::wildcard;
  if (!is_loopback(given)) return AddressFault::unknown;
  // On the broker's own host, loopback leads to it. Pasted bytes have no addresses to compare.
  const std::string_view server = host_of(on.server());
  if (server == given || server == on.server() || is_loopback(server) || server == host_of(on.client()))
    return AddressFault::unknown;
  // This may be the second leg of a port forward, which the same client uses.
  for (const char* host : {"127.0.0.1", "::1"})
    if (traffic.brokers().has_traffic(endpoint(host, port_of(advertised))) && traffic.has_client(host, on.client_id))
      return AddressFault::unknown;
  return AddressFault::own_host;
}

std::string_view text_of(Reach reach) noexcept {
  if (reach == Reach::refused) return "connections there are refused";
  if (reach == Reach::unanswered) return "connection attempts there get no response";
  if (reach == Reach::unserved) return "connections there end without a Kafka response";
  return reach == Reach::untried ? "no connection to it is seen" : "connections there succeed";
}

bool is_hint(std::int16_t key) noexcept {
  return key != api_key::metadata && key != api_key::find_coordinator && key != api_key::describe_cluster;
}

Referrals::Referrals(Model& model)
    : traffic_(model.part<Connections>()),
      targets_(model),
      lists_(model),
      lookups_(model),
      hints_(model),
      failure_quota_(model.budget().rows(max_destinations)),
      reached_quota_(model.budget().rows(max_destinations)) {
  model.add_limit("unreachable servers", failure_quota_);
  model.add_limit("reachable servers", reached_quota_);
  model.listen<&Referrals::on_advertised, &Referrals::on_closed>(this);
}

void Referrals::expire(std::int64_t before_ns) {
  std::erase_if(failures_, [&](const auto& entry) { return entry.second.last.time_ns < before_ns; });
  std::erase_if(reached_, [&](const auto& entry) { return entry.second < before_ns; });
  std::erase_if(port_uses_, [&](const auto& entry) { return entry.second.seen_ns < before_ns; });
}

void Referrals::on_advertised(const Advertised& advertised) {
  const std::int16_t key = traffic_.response_key;
  if (key < 0 || traffic_.purpose != Purpose::application) return;
  const Connection& on = *traffic_.connection;
  const Listing& listing = advertised.listing;
  Target& target = targets_[listing][listing.cluster];
  const AddressFault fault = fault_of(listing.key, traffic_);
  if (target.api_key < 0 || fault > target.fault) {
    static_cast<Referral&>(target) = {witness_of(on, traffic_.first), key, listing.broker, fault, {}};
    target.source = on.to;
  }
  target.cluster_known = listing.cluster_known;
  target.last_ns = traffic_.now.time_ns;
  if (is_hint(key)) {
    if (on.from != nullptr && !target.listed) hints_[*on.from] = &listing;
    return;
  }
  target.listed = true;
  if (key != api_key::metadata) return;
  const Ref<Listing>* const hint = on.from != nullptr ? hints_.find(*on.from) : nullptr;
  if (hint != nullptr && (*hint)->broker == listing.broker && (*hint)->cluster == listing.cluster) {
    const auto hinted = targets_[**hint].find(listing.cluster);
    if (hinted != targets_[**hint].end() && target.last_ns - hinted->second.last_ns <= hint_life_ns)
      hinted->second.listed_as = listing.key;
  }
  List& list = lists_[*on.to];
  list = {listing.broker, list.whole || traffic_.whole,
          list.several || (list.broker >= 0 && list.broker != listing.broker)};
}

void Referrals::on_leader(const LeaderTold& leader) {
  if (leader.source == LeaderTold::Source::metadata) count_lookup(leader.leader, false);
}

void Referrals::on_coordinator(const CoordinatorTold& coordinator) { count_lookup(coordinator.node, true); }

[[gnu::always_inline]] inline void Referrals::count_lookup(std::int32_t broker, bool coordinator) {
  const Connection& on = *traffic_.connection;
  // Without segments, as under a filter, neither the client's work nor its other connections need be there.
  if (on.from == nullptr || (on.from->works & cluster_bits(on.to)) != 0 || !on.segments || traffic_.outcome.error != 0)
    return;
  if (!coordinator && !on.from->names_topics && !on.from->is_producer) return;
  if (on.to != nullptr && on.to->advertised && on.to->broker == broker) return;
  if (const Lookups* const known = lookups_.find(*on.from); known != nullptr && known->last == traffic_.first) return;
  const Listing* const listing = traffic_.brokers().listing_of(traffic_.cluster(), broker);
  if (listing == nullptr || match(listing->key, on.server()) == Match::yes) return;
  Lookups& asked = lookups_[*on.from];
  if (asked.cluster != traffic_.cluster()) asked = {};
  asked.cluster = traffic_.cluster();
  if (asked.count > 0 && asked.connection != on.number) asked.reconnected = true;
  if (asked.count > 0 && asked.server != on.listener) asked.several_servers = true;
  asked.for_coordinator = asked.for_coordinator || coordinator;
  const std::int64_t gap_ns = coordinator ? coordinator_gap_ns : lookup_gap_ns;
  if (asked.count == 0 || (traffic_.first.time_ns - asked.last.time_ns > gap_ns && !insists(*on.from, asked))) {
    asked.first = traffic_.first;
    asked.count = 0;
  }
  ++asked.count;
  asked.needed = listing;
  asked.last = traffic_.first;
  asked.connection = on.number;
  asked.server = on.listener;
}

// A tool that lists one topic again and again makes a new connection each time.
bool Referrals::insists(const Client& client, const Lookups& asked) noexcept {
  return asked.count >= least_lookups && asked.last.time_ns - asked.first.time_ns >= least_asking_ns &&
         (asked.for_coordinator || client.is_producer || !asked.reconnected);
}

void Referrals::add_use(PortUses& uses, const Connection& c) {
  PortUse& use = uses[{std::string(host_of(c.client())), port_of(c.server())}];
  if (use.first_server.empty()) use.first_server = c.server();
  if (c.works) use.clusters |= cluster_bits(c.to);
  use.seen_ns = c.last.time_ns;
  if (use.first_server == c.server())
    use.first_clusters = cluster_bits(c.to);
  else
    use.clusters |= use.first_clusters & cluster_bits(c.to);
}

void Referrals::on_closed(const Closed& closed) {
  const Connection& c = closed.connection;
  const Reach reach = reach_of(c, closed.at);
  if (reach == Reach::untried) return;
  if (c.responses > 0 && reached_quota_.has_room(port_uses_.size())) add_use(port_uses_, c);
  if (const auto known = reached_.find(c.server()); known != reached_.end()) {
    known->second = closed.at.time_ns;
  } else if (reach == Reach::served) {
    if (reached_quota_.has_room(reached_.size())) reached_.emplace(c.server(), closed.at.time_ns);
  } else if (failures_.contains(c.server()) || failure_quota_.has_room(failures_.size())) {
    add_attempts(failures_[std::string(c.server())], attempt_of(c, reach));
  }
  // Without a SYN or a Kafka message, either end may be the server.
  if (!c.kafka && c.responses == 0 && !c.any_syn && !reached_.contains(c.client()) &&
      reached_quota_.has_room(reached_.size()))
    reached_.emplace(c.client(), closed.at.time_ns);
}

/// The connections, open ones included, and the clients, so that each address takes logarithmic time.
struct Referrals::Index {
  std::set<std::string, std::less<>> reached;  ///< By the advertised address.
  std::map<std::string_view, Attempts> failures;
  std::map<std::string, std::vector<std::string_view>, std::less<>> failed;  ///< By the advertised address.
  std::map<std::uint16_t, std::vector<std::string_view>> failed_unlisted;    ///< A name may stand for these. By port.
  std::map<std::pair<const Listing*, std::uint32_t>, std::vector<const Client*>> stuck;
  std::map<std::pair<std::uint32_t, std::uint16_t>, std::size_t> names;  ///< How many, by cluster and port.
  std::set<std::string_view> working_hosts;
  PortUses port_uses;

  /// Whether the client's host has reached a server for which this name may stand, other than to bootstrap.
  [[nodiscard]] bool may_reach(const Client& client, std::string_view name, std::uint32_t cluster,
                               std::string_view bootstrap) const {
    const auto found = port_uses.find({client.host, port_of(name)});
    if (found == port_uses.end() || match(name, found->second.first_server) != Match::possible) return false;
    const PortUse& use = found->second;
    return ((use.clusters | (use.first_server != bootstrap ? use.first_clusters : 0)) & cluster_bit(cluster)) != 0;
  }
};

std::optional<BadAddress> Referrals::examine(const Listing& listing, std::uint32_t cluster, const Target& target,
                                             const Index& index) const {
  BadAddress bad;
  static_cast<Referral&>(bad) = target;
  bad.listing = &listing;
  if (!target.listed && !target.listed_as.empty()) bad.fault = AddressFault::other_listed;
  const List* const list = lists_.find(*target.source);
  const bool alone = list != nullptr && list->has_one();
  // That a client on the broker's host reaches loopback does not help the others.
  if (index.reached.contains(listing.key) && bad.fault != AddressFault::own_host) {
    bad.reach = Reach::served;
    return bad.fault == AddressFault::other_listed ? std::optional(bad) : std::nullopt;
  }
  const auto items = [](const auto& map, const auto& key) {
    const auto found = map.find(key);
    return found != map.end() ? found->second : decltype(found->second)();
  };
  bad.stuck = items(index.stuck, std::pair(&listing, cluster));
  std::erase_if(bad.stuck, [&](const Client* client) {
    return index.may_reach(*client, listing.key, cluster, target.given.server);
  });
  std::vector<const Client*> insisting = bad.stuck;
  std::erase_if(insisting, [&](const Client* client) { return !insists(*client, *lookups_.find(*client)); });

  if (!index.reached.contains(listing.key)) bad.tried = items(index.failed, listing.key);
  // On the port of the bootstrap server, a failure may also be that of another bootstrap address.
  const auto& may_have_tried = match(listing.key, target.given.server) == Match::no ? bad.stuck : insisting;
  for (const std::string_view address : items(index.failed_unlisted, port_of(listing.key))) {
    const Attempts& attempts = index.failures.at(address);
    if (match(listing.key, address) == Match::possible && attempts.last.time_ns >= target.given.at.time_ns &&
        std::ranges::any_of(may_have_tried, [&](const Client* client) {
          return attempts.hosts.contains(client->host) || is_loopback(host_of(address));
        }))
      bad.tried.push_back(address);
  }
  // If fewer addresses failed than there are names, they may be those of the other brokers.
  if (!bad.tried.empty() && match(listing.key, bad.tried.front()) == Match::possible &&
      bad.tried.size() < items(index.names, std::pair(cluster, port_of(listing.key))))
    return std::nullopt;
  for (const std::string_view address : bad.tried) add_attempts(bad, index.failures.at(address));
  if (bad.count > 0) {
    const bool running =
        bad.first.time_ns - first_attempt_ns <= target.last_ns && bad.last.time_ns >= target.given.at.time_ns;
    if (bad.fault == AddressFault::unknown && alone && running) bad.fault = AddressFault::only_broker;
    std::erase_if(bad.stuck, [&](const Client* client) {
      return !bad.hosts.contains(client->host) && !is_loopback(*bad.hosts.begin());
    });
    const bool matters = bad.reach != Reach::unserved || bad.fault != AddressFault::unknown || !bad.stuck.empty();
    return matters ? std::optional(bad) : std::nullopt;
  }

  // If other hosts work, the capture was taken on a broker, and lacks what the client does at the other brokers.
  std::erase_if(insisting, [&](const Client* client) {
    const bool at_client = index.working_hosts.size() == index.working_hosts.count(client->host);
    return bad.fault == AddressFault::unknown && (lookups_.find(*client)->several_servers || !(alone || at_client));
  });
  bad.stuck = insisting;
  bad.may_be_tool = !insisting.empty();
  for (const Client* client : insisting) {
    const Lookups& asked = *lookups_.find(*client);
    add_attempts(bad, {Reach::untried, asked.count, asked.first, asked.last, {client->host}});
    if (asked.for_coordinator || client->is_producer) bad.may_be_tool = false;
  }
  return bad.count > 0 || bad.fault == AddressFault::other_listed ? std::optional(bad) : std::nullopt;
}

std::vector<BadAddress> Referrals::bad_addresses() const {
  if (reached_quota_.left_out() > 0) return {};  // Any address may have been reached.
  Index index;
  index.port_uses = port_uses_;
  std::set<std::string_view> open;
  index.failures.insert(failures_.begin(), failures_.end());
  const auto add_reached = [&](std::string_view address) {
    for (const Listing* listing : traffic_.brokers().listings_for(address)) index.reached.insert(listing->key);
  };
  for (const auto& entry : reached_) add_reached(entry.first);
  traffic_.open().each([&](const Connection& c) {
    const Reach reach = reach_of(c, traffic_.now);
    if (c.responses > 0) add_use(index.port_uses, c);
    if (reach == Reach::served && open.insert(c.server()).second) add_reached(c.server());
    if (reach != Reach::served && reach != Reach::untried)
      add_attempts(index.failures[c.server()], attempt_of(c, reach));
  });
  for (const auto& [address, attempts] : index.failures) {
    if (reached_.contains(address) || open.contains(address)) continue;
    const std::vector<const Listing*> listings = traffic_.brokers().listings_for(address);
    for (const Listing* listing : listings) index.failed[listing->key].push_back(address);
    if (auto& guesses = index.failed_unlisted[port_of(address)]; listings.empty() && guesses.size() < max_guesses)
      guesses.push_back(address);
  }
  lookups_.each([&](const Client& client, const Lookups& asked) {
    if ((client.works & cluster_bits(asked.server)) == 0) index.stuck[{asked.needed, asked.cluster}].push_back(&client);
  });
  traffic_.clients().each([&](const Client& client) {
    if (client.works != 0) index.working_hosts.insert(client.host);
  });
  targets_.each([&](const Listing& listing, const Targets& targets) {
    if (is_numeric(host_of(listing.key))) return;
    for (const auto& entry : targets) ++index.names[{entry.first, port_of(listing.key)}];
  });
  std::vector<BadAddress> all;
  targets_.each([&](const Listing& listing, const Targets& targets) {
    for (const auto& [cluster, target] : targets)
      if (std::optional<BadAddress> bad = examine(listing, cluster, target, index)) all.push_back(std::move(*bad));
  });
  return all;
}

}  // namespace kparse::model
