// SPDX-License-Identifier: MIT
#include "analysis/incidents/requests/waits.h"

#include "analysis/common/broker_speed.h"
#include "model/network/estimates.h"
#include "model/network/proxy_notes.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::waits {
namespace {

/// The broker may hold these until their timeout, for the controller, for replicas or for remote storage.
std::int64_t timeout_of(const Exchange& request) noexcept {
  constexpr std::int16_t keys[] = {
      api_key::create_topics,     api_key::delete_topics,  api_key::delete_records,
      api_key::create_partitions, api_key::elect_leaders,  api_key::alter_partition_reassignments,
      api_key::update_features,   api_key::add_raft_voter, api_key::list_offsets};
  return request.needs == Needs::other && std::ranges::count(keys, request.api_key) > 0 ? usual_timeout : 0;
}

class Watcher final : public Tracker, public Observer {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_request, &Watcher::on_response, &Watcher::on_no_response, &Watcher::on_silence_ended,
                 &Watcher::on_closed>(this);
    model.part<model::Estimates>().listen<&Watcher::on_request, &Watcher::on_response, &Watcher::on_no_response>(this);
    model.events().add(*this);
  }

  void end_request(const ConversationInfo& /*c*/, const Request& request, const Error& error) override {
    if (error && request.frame.whole() && seen_.connection != nullptr) undecoded_[*seen_.connection] = true;
  }

  void add_unfinished(Log& copy) const override {
    servers_.each([&](const Server& server, const OfServer& state) {
      if (state.responses > 0)
        copy.extend(signals::responding, {.server = server.address, .number = server.route()}, seen_.now, seen_.now);
    });
    seen_.open().each([&](const model::Connection& c) {
      const auto awaited = c.awaited_or_estimated();
      if (awaited.empty() || !seen_.is_sure(c, *awaited.front())) return;
      const bool is_responding = c.flow(Side::server).sent.time_ns > std::max(c.free_ns, awaited.front()->sent_ns);
      if (!is_responding) add_unanswered(copy, c, *awaited.front());
    });
  }

 private:
  struct State {
    std::int64_t responses_before = 0;  ///< Of its server, when the oldest request began to wait.
    bool given_up = false;
    bool may_be_throttled = false;  ///< The previous response lacks its request, so its throttle time is not known.
  };

  struct OfServer {
    std::int64_t responses = 0;
    Period silence;                     ///< The newest one of least_overdue.
    std::set<std::uint64_t> consumers;  ///< The encrypted connections that may have a Fetch open.
  };

  void on_request(const model::Requested& r) {
    if (r.server == nullptr || r.connection.awaited_or_estimated().size() != 1) return;
    OfServer& server = servers_[*r.server];
    State& state = states_[r.connection];
    state.responses_before = server.responses;
    state.given_up = false;
    if (r.exchange.estimated && r.exchange.api_key == api_key::fetch) server.consumers.insert(r.connection.number);
  }

  void on_closed(const model::Closed& r) {
    if (r.connection.tls && r.server != nullptr) servers_[*r.server].consumers.erase(r.connection.number);
  }

  // A slow encrypted Fetch looks like a long poll, so it counts only while the whole address is silent.
  void on_silence_ended(const model::SilenceEnded& r) {
    if (seen_.now.time_ns - r.server.last_data.time_ns < least_overdue || r.server.last_data.packet == 0) return;
    OfServer& server = servers_[r.server];
    server.silence = {r.server.last_data.time_ns, seen_.now.time_ns};
    for (const std::uint64_t number : server.consumers) {
      const model::Connection* const c = seen_.find(number);
      const Exchange* const fetch = c != nullptr ? c->estimated_request : nullptr;
      if (fetch != nullptr && fetch->api_key == api_key::fetch && !c->is_ended() && seen_.is_sure(*c, *fetch))
        add(log_, *c, *fetch, seen_.now.time_ns - c->due_ns(*fetch), seen_.now, false);
    }
  }

  void on_response(const model::Responded& r) {
    if (r.server == nullptr) return;
    if (r.overdue_ns >= least_overdue && r.exchange != nullptr && r.timed) {
      const std::int64_t injected_ns = notes_.any() ? notes_.of_packet(r.first).delay_ns : 0;
      add(log_, r.connection, *r.exchange, r.overdue_ns - (r.at.time_ns - r.first.time_ns) - injected_ns, r.first,
          false);
    }
    states_[r.connection] = {.responses_before = ++servers_[*r.server].responses,
                             .may_be_throttled = r.exchange == nullptr};
  }

  // A broker handles the requests of a connection one at a time, so only the oldest one is overdue.
  void on_no_response(const model::NoResponse& r) {
    if (r.sure && !std::exchange(states_[r.connection].given_up, true)) add_unanswered(log_, r.connection, r.exchange);
  }

  void add_unanswered(Log& log, const model::Connection& c, const Exchange& request) const {
    const bool is_injected = notes_.any() && (notes_.of_connection(c.number) & model::ProxyEffects::silence) != 0;
    if (is_injected || seen_.defects.may_lack_response(c, request)) return;
    const Stamp& until = c.closer >= 0 ? c.ended[c.closer] : seen_.now;
    add(log, c, request, until.time_ns - c.due_ns(request), until, !c.is_ended());
  }

  void add(Log& log, const model::Connection& c, const Exchange& request, std::int64_t overdue_ns, const Stamp& until,
           bool open) const {
    const bool is_join = !request.estimated && waits_for_members(request.api_key);
    if (c.to == nullptr || overdue_ns < (is_join ? least_join : least_overdue) + timeout_of(request)) return;
    if (c.responses == 0 && undecoded_.find(c) != nullptr) return;  // It may be another protocol.
    if (c.client_stopped_reading(request.sent_ns)) return;          // The server could not send.
    const State* const state = states_.find(c);
    const OfServer* const server = servers_.find(*c.to);
    if (server == nullptr || (state != nullptr && state->may_be_throttled)) return;
    const std::int64_t others = state != nullptr ? server->responses - state->responses_before : 0;
    const Period wait{request.sent_ns, until.time_ns};
    const Period since_data{c.to->last_data.packet != 0 ? c.to->last_data.time_ns : until.time_ns, until.time_ns};
    const bool silent =
        !is_join && std::max(wait.overlap(server->silence), wait.overlap(since_data)) >= seconds(least_overdue);
    Subject subject = about(c);
    subject.name = name_or_key(request.api_key);
    subject.number = c.to->route();
    const auto& signal = is_join ? joins : (request.estimated ? encrypted : decoded).at(silent ? 1 : 0);
    auto e = log.extend(signal, std::move(subject), request.first, until);
    const std::int64_t waited_ns = saturated_sum(overdue_ns, request.wait_ns);
    ++e.requests;
    e.total_ns = saturated_sum(e.total_ns, waited_ns);
    e.longest_ns.raise(waited_ns, request.first);
    e.other_responses = std::max<std::int64_t>(others, 0);
    e.silent = silent;
    e.open = open;
  }

  const model::ProxyNotes& notes_ = model_.part<model::ProxyNotes>();
  model::Slot<Server, OfServer> servers_{model_};
  model::PerConnection<State> states_{model_};
  model::PerConnection<bool> undecoded_{model_};
};

}  // namespace

std::vector<RowList<Waits>> by_address(Facts& facts, const Signals& signals) {
  const auto lasts = [](const Waits& row) { return row.longest_ns >= least_overdue; };
  RowList<Waits> rows = facts.rows(signals[0], lasts);
  std::ranges::copy(facts.rows(signals[1], lasts), std::back_inserter(rows));
  return bursts_by(rows, longest_pause,
                   [](const AnyRow& row) { return std::pair(row.subject->server, row.subject->number); });
}

std::uint64_t count_silent(const RowList<Waits>& rows) {
  std::uint64_t silent = 0;
  for (const Waits* row : rows) silent += row->silent ? row->requests : 0;
  return silent;
}

std::string others_text(const RowList<Waits>& rows) {
  const auto all = joined(rows);
  const std::uint64_t silent = count_silent(rows);
  const std::string when = all.requests == 1        ? "Meanwhile"
                           : silent == all.requests ? "During each of these waits"
                           : silent > 0             ? format_text("During {} of these waits", human_count(silent))
                                                    : "During the last of these waits";
  return format_text("{}, that address sent {}.", when,
                     silent > 0 ? "no byte on any connection for " + threshold_text(least_overdue) + " or more"
                                : count_text(all.other_responses, "other response"));
}

const TrackerType tracker{
    start<Watcher>,
    Scope::server,
    {decoded[0].name, decoded[1].name, encrypted[0].name, encrypted[1].name, joins.name, signals::responding.name}};

}  // namespace kparse::analysis::incidents::waits
