// SPDX-License-Identifier: MIT
#include "analysis/incidents/work/ledger.h"

#include "analysis/common/phrases.h"

namespace kparse::analysis::incidents::work {
namespace {

constexpr std::int64_t least_waste = 10 * second;      ///< An election or a rebalance is over sooner,
constexpr std::int64_t least_wasted_responses = 5;     ///< and an error handler retries less often.
constexpr std::int64_t longest_backoff = 35 * second;  ///< A request or an acquisition lock times out after 30 s.
/// A share consumer goes on past the records that fail, so its series of failures ends only when its successes exceed a
/// quarter of the failures.
constexpr std::int64_t success_divisor = 4;

std::int64_t scaled(double value) { return std::llround(std::min(value * SavedWaits::scale, 1e18)); }

}  // namespace

Account::Failures& Account::failures_of(Failing how) {
  const auto known = std::ranges::find(failures_, how, &Failures::how);
  return known != failures_.end() ? *known : failures_.emplace_back(Failures{how});
}

void Account::refetch(std::int64_t records) {
  attempt(Activity::fetched, records);
  add(failures_of(Failing::repeated).total, records);
}

void Account::fail_request(const Stamp& at, std::int16_t api_key, std::int16_t error) {
  Failures& f = failures_of(Failing::errors);
  f = {f.how, api_key, error, f.total + 1, at};
}

void Account::fail(Log& log, const model::Origin& at, Activity activity, Failing how, std::int64_t records,
                   std::int16_t api_key, std::int16_t error) {
  attempt(activity, records);
  Failures& f = failures_of(how);
  const std::int64_t completed = tallies_[index_of(group_ != nullptr ? Activity::accepted : activity)].completed;
  const std::int64_t tolerated = group_ != nullptr ? (f.total - f.total_before) / success_divisor : 0;
  if (f.responses == 0 || completed - f.completed_before > tolerated ||
      std::abs(at.at.time_ns - f.last.time_ns) > longest_backoff)
    f = {.how = how, .total = f.total, .first = at.at, .total_before = f.total, .completed_before = completed};
  if (std::exchange(f.last, at.at).time_ns != at.at.time_ns) ++f.responses;
  add(f.total, records);
  f.api_key = api_key;
  f.error = error;
  // A share consumer may take as long as its lock for each round, so there the records count.
  if ((group_ != nullptr ? (f.total - f.total_before) / 2 : f.responses) < least_wasted_responses ||
      f.last.time_ns - f.first.time_ns < least_waste)
    return;
  Subject subject = about(*at.client, server_, static_cast<std::int32_t>(how));
  if (group_ != nullptr) subject.name = group_->name;
  auto e = log.extend(wasted, std::move(subject), f.first, f.last);
  e.attempts = f.total - f.total_before;
  e.completed = static_cast<std::uint64_t>(completed - f.completed_before);
}

void Account::wait(Waiting reason, const Period& period, std::int16_t api_key) {
  const auto known = std::ranges::find(queues_, reason, &Queue::reason);
  Queue& queue = known != queues_.end() ? *known : queues_.emplace_back(Queue{reason});
  if (period.length() > queue.sums.longest_s) queue.api_key = api_key;
  queue.sums.add(period);
}

std::vector<Account::Queue> Account::all_queues() const {
  std::vector<Queue> all = queues_;
  if (timed_ && std::ranges::count(all, Waiting::broker, &Queue::reason) == 0) all.push_back({Waiting::broker});
  return all;
}

void Account::save_counts(Log& log, Subject subject, const Stamp& now) const {
  if (group_ != nullptr) {
    subject.name = group_->name;
    log.extend(signals::members, subject, now, now);
  }
  for (const Tally& tally : tallies_) {
    ++subject.number;
    if (!tally.used) continue;
    if (tally.unknown > 0) log.extend(undecided, subject, now, now)->times += static_cast<std::uint64_t>(tally.unknown);
    auto e = log.extend(done, subject, now, now);
    e.completed += static_cast<std::uint64_t>(tally.completed);
    add(e.attempts, tally.attempts);
    if (tally.partial) e.notes.add(partial);
  }
  subject.server = server_->address;
  for (const Failures& f : failures_) {
    subject.number = static_cast<std::int32_t>(f.how);
    const Stamp& last = f.last.packet != 0 ? f.last : now;
    auto e = log.extend(failed, subject, last, last);
    e.attempts += static_cast<std::uint64_t>(f.total);
    if (f.error != 0) e.detail = fmt::format("{}, {}", name_or_key(f.api_key), error_text(f.error));
  }
}

Ledger::Ledger(Model& model) : quota_(model.budget().rows(Signal::max_tracks)), accounts_(model), cache_(model) {
  model.add_limit("clients that work at a server", quota_);
}

Account* Ledger::of(const model::Connection& connection, const model::Group* group) {
  // A sidecar proxy has the host and the id of its client, whose work would count twice.
  if (connection.from == nullptr || connection.listener == nullptr || connection.info->proxy_leg) return nullptr;
  Accounts& all = accounts_[*connection.from];
  const std::pair key(connection.listener->index, group != nullptr ? group->index : UINT32_MAX);
  if (const auto known = all.find(key); known != all.end()) return &known->second;
  if (!quota_.take()) return nullptr;
  Account& added = all[key];
  added.server_ = connection.listener;
  added.group_ = group;
  return &added;
}

void Ledger::count_accounts() {
  quota_.give_back(quota_.limit());
  accounts_.each([this](const Client& /*client*/, const Accounts& all) { (void)quota_.take(all.size()); });
}

// To keep the summary small, a client's counts in each cluster go under one server, and only its worst queues are kept.
void Ledger::save(Log& log, const Stamp& now, const Copies& unfinished) const {
  if (quota_.left_out() > 0) log.extend(incomplete, Subject(), now, now);
  accounts_.each([&](const Client& client, const Accounts& all) {
    std::map<std::uint32_t, const Server*> first_servers;
    std::map<std::pair<std::uint32_t, Waiting>, std::pair<const Server*, Account::Queue>> worst;
    const auto rank = [](const auto& entry) {
      return std::pair(scaled(entry.second.sums.age_s2), entry.first->address);
    };
    for (const auto& [key, stored] : all) {
      const auto copy = unfinished.find(&stored);
      const Account& account = copy != unfinished.end() ? copy->second : stored;
      const Server* const server = account.server_;
      account.save_counts(log, about(client, first_servers.try_emplace(server->cluster, server).first->second), now);
      for (const Account::Queue& queue : account.all_queues()) {
        const std::pair entry(server, queue);
        auto& known = worst.try_emplace({server->cluster, queue.reason}, entry).first->second;
        if (rank(entry) > rank(known)) known = entry;
      }
    }
    for (const auto& [key, entry] : worst) {
      const auto& [server, queue] = entry;
      Stamp until = now;
      if (queue.sums.longest_s > 0) until.time_ns = std::min(queue.sums.until_ns, now.time_ns);
      auto e = log.extend(waited, about(client, server, static_cast<std::int32_t>(queue.reason)), until, until);
      e.age_ms2 = scaled(queue.sums.age_s2);
      e.busy_us = static_cast<std::uint64_t>(scaled(queue.sums.busy_s));
      if (queue.sums.longest_s > 0) until.time_ns = std::min(queue.sums.longest_until_ns, now.time_ns);
      e.longest_us.raise(scaled(queue.sums.longest_s), until);
      if (queue.api_key >= 0) e.api = name_or_key(queue.api_key);
    }
  });
}

}  // namespace kparse::analysis::incidents::work
