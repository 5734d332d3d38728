// SPDX-License-Identifier: MIT
// Counts each attempt of an application as completed, failed, or of unknown outcome.
#pragma once

#include "analysis/incidents/detector.h"
#include "analysis/incidents/work/signals.h"
#include "model/consumers/groups.h"

namespace kparse::analysis::incidents::work {

/// The work of one client at one server. Shards and hosts never split such a pair, so merged figures are exact.
class Account {
 public:
  /// Shorter waits are the broker's ordinary work.
  static constexpr std::int64_t long_wait = 75 * millisecond;

  void complete(Activity activity, std::int64_t records) noexcept {
    add(attempt(activity, records).completed, records);
  }
  void leave_undecided(Activity activity, std::int64_t records) noexcept {
    add(attempt(activity, records).unknown, records);
  }
  void mark_partial(Activity activity) noexcept { attempt(activity, 0).partial = true; }
  void fail(Log& log, const model::Origin& at, Activity activity, Failing how, std::int64_t records,
            std::int16_t api_key = -1, std::int16_t error = 0);
  /// For records that follow a rewind. A reader that replays a log makes progress, so only the rewinds form a series.
  void refetch(std::int64_t records);
  void fail_request(const Stamp& at, std::int16_t api_key, std::int16_t error);

  void wait(Waiting reason, const Period& period, std::int16_t api_key = -1);
  /// A brief wait says nothing about its reason, but shows that the client uses this server.
  void wait_briefly() noexcept { timed_ = true; }

 private:
  friend class Ledger;
  struct Tally {
    std::int64_t attempts = 0, completed = 0, unknown = 0;
    bool used = false, partial = false;
  };
  struct Failures {
    Failing how;
    std::int16_t api_key = -1, error = 0;
    std::int64_t total = 0;
    Stamp last = {};
    // The newest series of failures with hardly any completed work between them.
    Stamp first = {};
    std::int64_t total_before = 0, completed_before = 0, responses = 0;
  };
  struct Queue {
    Waiting reason;
    std::int16_t api_key = -1;  ///< Of the longest wait.
    WaitSums sums = {};
  };

  static void add(std::int64_t& sum, std::int64_t records) noexcept { sum = saturated_sum(sum, records); }
  Tally& attempt(Activity activity, std::int64_t records) noexcept {
    Tally& tally = tallies_[index_of(activity)];
    tally.used = true;
    add(tally.attempts, records);
    return tally;
  }
  Failures& failures_of(Failing how);
  [[nodiscard]] std::vector<Queue> all_queues() const;
  void save_counts(Log& log, Subject subject, const Stamp& now) const;

  model::Ref<Server> server_;
  model::Ref<model::Group> group_;
  std::array<Tally, activity_names.size()> tallies_;
  std::vector<Failures> failures_;
  std::vector<Queue> queues_;
  bool timed_ = false;
};

/// All accounts. It is a part of the model, so that the trackers of requests, writes and reads share it.
class Ledger final : public model::Part {
 public:
  using Copies = std::map<const Account*, Account>;

  explicit Ledger(Model& model);

  /// Null if the client is not known, and beyond the limit.
  Account* of(const model::Connection& connection) {
    Cached& cached = cache_[connection];
    if (cached.account == nullptr || cached.client != connection.from)
      cached = {connection.from, of(connection, nullptr)};
    return cached.account;
  }
  /// For the work in a share group.
  Account* of(const model::Connection& connection, const model::Group* group);

  /// `unfinished` replaces some accounts.
  void save(Log& log, const Stamp& now, const Copies& unfinished) const;
  /// Call it after clients have expired.
  void count_accounts();

 private:
  using Accounts = std::map<std::pair<std::uint32_t, std::uint32_t>, Account>;  ///< By server and group.
  struct Cached {
    model::Ref<Client> client;
    Account* account = nullptr;
  };

  Quota quota_;
  model::Slot<Client, Accounts> accounts_;
  model::PerConnection<Cached> cache_;
};

}  // namespace kparse::analysis::incidents::work
