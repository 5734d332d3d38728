// SPDX-License-Identifier: MIT
// Enters the waits and the errors of all requests in the ledger, and saves the ledger.
#include "analysis/common/broker_speed.h"
#include "analysis/incidents/clients/errors.h"
#include "analysis/incidents/network/slow_transfers.h"
#include "analysis/incidents/work/ledger.h"
#include "model/consumers/assignments.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::request_work {
namespace {

using work::Account;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_failed, &Watcher::on_response, &Watcher::on_no_response, &Watcher::on_lost,
                 &Watcher::on_closed, &Watcher::on_described>(this);
  }

  void expire(std::int64_t /*before_ns*/) override { ledger_.count_accounts(); }

  void add_unfinished(Log& copy) const override {
    work::Ledger::Copies unfinished;
    seen_.open().each([&](const model::Connection& c) {
      describe_client(copy, c);
      const Account* const account = c.outstanding.empty() ? nullptr : ledger_.of(c);
      for (const Exchange* request : c.outstanding.awaited())
        if (account != nullptr && seen_.is_sure(c, *request))
          add_unanswered(copy, unfinished.try_emplace(account, *account).first->second, c, *request);
    });
    ledger_.save(copy, seen_.now, unfinished);
  }

 private:
  void on_failed(const model::Failed& f) {
    if (error_ != 0 || f.exchange == nullptr || !is_failure(f.code, f.exchange->api_key, producers_)) return;
    // Refused records are counted as such.
    if (partitions_.writes_of(*f.exchange).empty() || model::may_be_written(f.code)) error_ = f.code;
  }

  void on_response(const model::Responded& r) {
    const std::int16_t error = std::exchange(error_, 0);
    Account* const account = r.exchange != nullptr ? ledger_.of(r.connection) : nullptr;
    if (account == nullptr) return;
    if (error != 0) account->fail_request(r.at, r.api_key, error);
    if (!r.decoded || !r.exchange->known) undecoded_[r.connection] = true;
    if (r.throttle_ms > 0) {
      const Period pause = instant(r.at.time_ns).widened(0, r.throttle_ms * millisecond);
      account->wait(Waiting::throttle, pause, r.api_key);
      throttled_until_[r.connection] = pause.to;
    }
    if (!r.timed && !r.interrupted) return;
    // A write also waits behind the earlier requests of its connection. Other requests may be behind a long poll, but
    // the allowed wait ends when the response begins.
    const Period wait = r.api_key == api_key::produce
                            ? Period{r.exchange->first.time_ns, seen_.at.time_ns}
                            : Period{std::min(seen_.at.time_ns - r.overdue_ns, r.first.time_ns), seen_.at.time_ns};
    if (wait.to - wait.from < Account::long_wait) return account->wait_briefly();
    const std::int64_t overdue_ns = wait.to - std::max(wait.from, r.exchange->sent_ns);
    const auto split = model::split_time(r.connection, *r.exchange, {r.first.time_ns, seen_.at.time_ns, overdue_ns});
    account->wait(reason_for(r.connection, r.api_key, wait, split, Waiting::broker), wait, r.api_key);
  }

  void on_no_response(const model::NoResponse& r) {
    if (Account* const account = r.sure ? ledger_.of(r.connection) : nullptr)
      add_unanswered(log_, *account, r.connection, r.exchange);
  }

  void add_unanswered(Log& log, Account& account, const model::Connection& c, const Exchange& request) const {
    const Period wait{c.due_ns(request), c.closer >= 0 ? c.ended[c.closer].time_ns : seen_.now.time_ns};
    if (wait.to - wait.from < one_poll) return;
    const auto split = model::split_wait(c, request, wait.from, wait.to);
    account.wait(reason_for(c, request.api_key, wait, split, Waiting::unanswered), wait, request.api_key);
    if (c.is_ended()) return;
    for (const model::Write* write : partitions_.writes_of(request))
      log.extend(work::unwritten, about(*c.from, c.to), seen_.now, seen_.now)->times +=
          static_cast<std::uint64_t>(write->records);
  }

  [[nodiscard]] Waiting reason_for(const model::Connection& c, std::int16_t key, const Period& wait,
                                   const model::TimeSplit& split, Waiting otherwise) const {
    const std::int64_t half_ns = (wait.to - wait.from) / 2;
    if (const std::int64_t* const until_ns = throttled_until_.find(c);
        until_ns != nullptr && *until_ns > wait.from + half_ns)
      return Waiting::throttle;
    if (c.client_stopped_reading(wait.from)) return Waiting::itself;
    if (const Waiting party = slow_transfers::waiting_for(split.bottleneck()); party != Waiting::broker) return party;
    return waits_for_members(key) ? Waiting::rebalance : otherwise;
  }

  void on_lost(const model::SegmentLost& lost) {
    if (Account* const account = ledger_.of(lost.connection))
      account->wait(Waiting::network, instant(lost.at.time_ns).widened(lost.delay_ns, 0));
  }

  void on_closed(const model::Closed& closed) { describe_client(log_, closed.connection); }

  void describe_client(Log& log, const model::Connection& c) const {
    if (!c.followed && !seen_.brokers().is_kafka(c.server())) return;
    const bool one_way = (c.requests > 0 && !c.server_seen) || (c.requests == 0 && c.responses > 1);
    const bool lacking = c.lost[0] || c.lost[1] || one_way || c.estimated_exchange || undecoded_.find(c) != nullptr;
    const bool of_broker = c.from != nullptr && c.purpose != Purpose::application;
    if (!lacking && !of_broker) return;
    Subject subject{
        .server = std::string(c.server()), .client_id = c.client_id, .host = std::string(host_of(c.client()))};
    if (lacking) log.extend(work::incomplete, subject, seen_.now, seen_.now);
    if (c.purpose == Purpose::replication) subject.number = c.replica_id;
    if (of_broker) log.extend(work::internal, subject, seen_.now, seen_.now);
  }

  void on_described(const model::MemberDescribed& member) {
    log_.extend(signals::members,
                {.server = std::string(member.connection.server()),
                 .client_id = std::string(member.client_id),
                 .host = std::string(member.host),
                 .name = member.group.name},
                member.at, member.at);
  }

  work::Ledger& ledger_ = model_.part<work::Ledger>();
  const model::Partitions& partitions_ = model_.part<model::Partitions>();
  const model::Producers& producers_ = model_.part<model::Producers>();
  model::PerConnection<std::int64_t> throttled_until_{model_};
  model::PerConnection<bool> undecoded_{model_};
  std::int16_t error_ = 0;  ///< The first failure in the current response.
};

}  // namespace

const Detector detector{start<Watcher>, nullptr};

}  // namespace kparse::analysis::incidents::request_work
