// SPDX-License-Identifier: MIT
// Enters what consumers and followers fetch in the ledger, and what share consumers make of it (KIP-932).
#include "analysis/incidents/work/ledger.h"
#include "model/consumers/readers.h"

namespace kparse::analysis::incidents::read_work {
namespace {

using work::Account;

constexpr std::int8_t accept = 1, release = 2, reject = 3, renew = 4;

std::int64_t size_of(const auto& range) {
  if (range.first_offset < 0 || range.last_offset < range.first_offset) return 0;
  return std::min<std::int64_t>(range.last_offset - range.first_offset, INT32_MAX) + 1;
}

class Watcher final : public Tracker, public Observer {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_served, &Watcher::on_nothing, &Watcher::on_closed>(this);
    model.events().add(*this);
  }

  [[nodiscard]] Wants wants() const noexcept override { return Wants::share; }

  void on_share_acquired(const ShareAcquired& acquired) override {
    Account* const account = account_in(acquired.group);
    if (account == nullptr) return;
    account->complete(Activity::accepted, 0);
    if (held_.find(*seen_.connection) == nullptr)
      held_[*seen_.connection] = {seen_.connection->from, account, seen_.now.time_ns};
    if (acquired.delivery_count <= 1) return account->complete(Activity::fetched, size_of(acquired));
    account->fail(log_, seen_.origin(), Activity::fetched, Failing::repeated, size_of(acquired));
  }

  void on_share_acknowledged(const ShareAcknowledged& a) override {
    if (a.type != renew) end_hold(*seen_.connection, a.at);
    Account* const account = a.type >= accept && a.type <= reject ? account_in(a.group) : nullptr;
    if (account == nullptr) return;
    if (a.type != accept)
      return account->fail(log_, seen_.origin(), Activity::accepted,
                           a.type == release ? Failing::released : Failing::rejected, size_of(a));
    if (a.error != 0)
      return account->fail(log_, seen_.origin(), Activity::accepted, Failing::refused, size_of(a), seen_.response_key,
                           a.error);
    if (!a.answered || !seen_.whole) return account->leave_undecided(Activity::accepted, size_of(a));
    account->complete(Activity::accepted, size_of(a));
  }

 private:
  /// Records that a share consumer has acquired, and not yet acknowledged.
  struct Held {
    model::Ref<Client> client;  ///< It owns the account.
    Account* account = nullptr;
    std::int64_t since_ns = 0;
  };

  /// The newest partition of a connection in which a response has left readable records.
  struct Owed {
    model::Ref<model::Partition> partition;
    std::int64_t offset = -1, since_ns = INT64_MAX;
  };

  // A fetch session omits a partition whose records it withholds.
  void on_nothing(const model::NothingFetched& r) {
    Owed* const owed = owed_.find(r.connection);
    if (owed == nullptr) return;
    const model::Reader* const reader = readers_.find(owed->partition->topic->ref(), owed->partition->number);
    if (reader == nullptr || reader->position != owed->offset || reader->behind() == 0 || reader->max_bytes <= 0 ||
        reader->connection != r.connection.number || !readers_.confirmation_of(*reader))
      return owed_.erase(r.connection);
    // Records that arrived during this request's wait are not late.
    const std::int64_t since_ns = std::exchange(owed->since_ns, std::min(owed->since_ns, r.at.time_ns));
    if (Account* const account = since_ns != INT64_MAX ? ledger_.of(r.connection) : nullptr)
      account->wait(Waiting::broker, {since_ns, r.at.time_ns}, api_key::fetch);
  }

  void end_hold(const model::Connection& c, const Stamp& at) {
    const Held* const held = held_.find(c);
    if (held == nullptr) return;
    if (!c.lost[0] && !c.lost[1]) held->account->wait(Waiting::itself, {held->since_ns, at.time_ns});
    held_.erase(c);
  }
  void on_closed(const model::Closed& r) {
    end_hold(r.connection, r.connection.closer >= 0 ? r.connection.ended[r.connection.closer] : r.at);
  }

  Account* account_in(std::string_view name) {
    const model::Group* const group = groups_.of(name);
    return group != nullptr ? ledger_.of(*seen_.connection, group) : nullptr;
  }

  void on_served(const model::ReaderServed& r) {
    Account* const account = r.connection.purpose != Purpose::controller ? ledger_.of(r.connection) : nullptr;
    if (account == nullptr) return;
    if (r.next < r.reader.end && !r.reader.follower) {
      Owed& owed = owed_[r.connection];
      if (owed.partition != r.reader.partition || owed.offset != r.next)
        owed = {r.reader.partition, r.next, r.result.record_bytes > 0 ? r.at.time_ns : INT64_MAX};
    }
    const auto& [records, first_time, exact] = r.delivery;
    // A response that is cut may never have reached the client.
    if (!seen_.whole) return account->leave_undecided(Activity::fetched, records);
    account->complete(Activity::fetched, first_time);
    if (!exact) account->mark_partial(Activity::fetched);
    if (records <= first_time) return;
    if (!r.rewound) return account->refetch(records - first_time);
    account->fail(log_, r, Activity::fetched, Failing::repeated, records - first_time);
  }

  work::Ledger& ledger_ = model_.part<work::Ledger>();
  model::PerConnection<Held> held_{model_};
  model::PerConnection<Owed> owed_{model_};
  model::Readers& readers_ = model_.part<model::Readers>();
  model::Groups& groups_ = model_.part<model::Groups>();
};

}  // namespace

const Detector detector{start<Watcher>, nullptr};

}  // namespace kparse::analysis::incidents::read_work
