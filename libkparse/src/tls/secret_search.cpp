// SPDX-License-Identifier: MIT
#include "tls/secret_search.h"

#include <algorithm>

namespace kparse::tls {
namespace {

constexpr std::uint16_t aes_128_gcm = 0x1301, aes_256_gcm = 0x1302, chacha20 = 0x1303;
constexpr std::int64_t trials_to_derive = 3;
constexpr std::size_t bytes_per_trial = 1'500;
constexpr std::int64_t least_update_trials = 50'000, max_update_trials = 4'000'000;
constexpr std::int64_t chacha_trials = 300'000, young_chacha_trials = 20'000;
constexpr std::uint64_t young_records = 32;

const Suite& gcm_suite_of(const TlsSecret& secret) noexcept {
  return *find_suite(secret.size == 32 ? aes_128_gcm : aes_256_gcm);
}

std::int64_t trials_for(Bytes record) noexcept {
  return 1 + static_cast<std::int64_t>(record.size() / bytes_per_trial);
}

bool update(Expander& with_secret, TlsSecret& secret) noexcept {
  return with_secret.expand("traffic upd", secret.data.data(), secret.size);
}

}  // namespace

void SecretSearch::read_new_secrets(const KeyLog& log) {
  const auto& secrets = log.traffic_secrets_;
  const bool another_log =
      secrets_read_ > secrets.size() || (secrets_read_ > 0 && secrets[secrets_read_ - 1].random != last_read_);
  if (another_log) {
    candidates_ = {};
    secrets_read_ = 0;
  }
  for (; secrets_read_ < secrets.size(); ++secrets_read_) {
    const auto& [random, from_client] = secrets[secrets_read_];
    const TlsSecrets& all = *log.find(random);
    const TlsSecret& secret = from_client ? all.client_traffic : all.server_traffic;
    candidates_[from_client ? 1 : 0].push_back({random, from_client, secret, secret, {}, {}});
    last_read_ = random;
  }
}

Expander& SecretSearch::expander_for(const TlsSecret& secret) {
  std::optional<Expander>& kept = expanders_[secret.size == 32 ? 0 : 1];
  return kept ? *kept : kept.emplace(gcm_suite_of(secret).hash);
}

bool SecretSearch::spend(Job& job, std::int64_t trials) noexcept {
  if (job.trials < trials || allowance_ < trials) {
    job.trials = -1;
    return false;
  }
  job.trials -= trials;
  allowance_ -= trials;
  return true;
}

bool SecretSearch::derive_next(Candidate& candidate, Job& job) {
  Expander& expander = expander_for(candidate.next);
  TrafficKeys keys;
  if (!spend(job, trials_to_derive) || !expander.set(candidate.next.view()) ||
      !keys.derive(gcm_suite_of(candidate.next), expander))
    return false;
  candidate.gcm.push_back(keys);
  return update(expander, candidate.next);
}

std::optional<SecretSearch::Found> SecretSearch::try_gcm(Candidates candidates, std::uint32_t updates, Job& job) {
  for (Candidate& c : candidates) {
    if ((c.gcm.size() <= updates && !derive_next(c, job)) || !spend(job, trials_for(job.record))) {
      job.trials = -1;
      return std::nullopt;
    }
    const Suite& suite = gcm_suite_of(c.logged);
    const std::optional<std::uint64_t> number = solver_.number_of(suite, c.gcm[updates], job.record, job.scratch);
    if (!number) continue;
    Found found{c.random, c.from_client, &suite, c.logged, updates, *number};
    Expander& expander = expander_for(c.logged);
    for (std::uint32_t n = 0; n < updates; ++n)
      if (!expander.set(found.secret.view()) || !update(expander, found.secret)) return std::nullopt;
    return found;
  }
  return std::nullopt;
}

/// Key logs have only the first secret, and Java updates its keys after 128 GiB.
SecretSearch::Result SecretSearch::try_updates(Candidates candidates, Job& job) {
  for (std::uint32_t updates = 1; updates <= max_updates && !candidates.empty(); ++updates) {
    if (auto found = try_gcm(candidates, updates, job)) return {found};
    if (job.trials < 0) return {std::nullopt, updates <= enough_updates};
  }
  return {};
}

/// Poly1305's key depends on the nonce, so the record number can only be tried: the low ones of all secrets first.
std::optional<SecretSearch::Found> SecretSearch::try_chacha(Candidates candidates, std::uint64_t first, Job& job) {
  const Suite& suite = *find_suite(chacha20);
  std::vector<Candidate*> fitting;
  for (Candidate& c : candidates)
    if (c.logged.size == size_of(suite.hash)) fitting.push_back(&c);
  for (std::uint64_t from = 0, to = young_records; !fitting.empty(); from = to, to += to / 2) {
    for (Candidate* const c : fitting) {
      if (!c->chacha) {
        Expander& expander = expander_for(c->logged);
        TrafficKeys keys;
        if (!spend(job, trials_to_derive) || !expander.set(c->logged.view()) || !keys.derive(suite, expander))
          return std::nullopt;
        c->chacha = keys;
      }
      if (!cipher_.set(suite, *c->chacha)) return std::nullopt;
      for (std::uint64_t number = first + from; number < first + to; ++number) {
        if (!spend(job, trials_for(job.record))) return std::nullopt;
        if (cipher_.open(number, job.record, job.scratch).ok)
          return Found{c->random, c->from_client, &suite, c->logged, 0, number};
      }
    }
  }
  return std::nullopt;
}

SecretSearch::Result SecretSearch::find(const KeyLog& log, Bytes record, std::optional<bool> from_client, Depth depth,
                                        std::uint8_t* scratch) {
  if (allowance_ < trials_for(record) + trials_to_derive) return {std::nullopt, true};
  read_new_secrets(log);
  const std::int64_t allowance_before = allowance_;
  const bool client_first = from_client.value_or(true);
  const std::array<Candidates, 2> sides{candidates_[client_first ? 1 : 0], candidates_[client_first ? 0 : 1]};
  Result result;
  Job job{record, scratch, INT64_MAX};
  for (const Candidates side : sides)
    if (!result.found) result.found = try_gcm(side, 0, job);
  result.cut_short = job.trials < 0;
  for (const Candidates side : std::span(sides).first(from_client ? 1 : 2)) {
    // Most connections that get this far have no secret in the log, so each of them leaves less for the next.
    if (!result.found && depth == Depth::any_age && !side.empty()) {
      const auto derived = static_cast<std::int64_t>(side.back().gcm.size());
      const std::int64_t to_derive = std::max<std::int64_t>(0, enough_updates + 1 - derived);
      const std::int64_t needed =
          std::ssize(side) * (enough_updates * trials_for(record) + to_derive * trials_to_derive);
      job.trials = std::min(std::max(needed, least_update_trials), max_update_trials / (1 + failures_));
      const Result updated = try_updates(side, job);
      result = {updated.found, result.cut_short || updated.cut_short};
    }
    // ChaCha20 is tried only with the logged secrets, so a connection is not found after a key update.
    job.trials = (depth == Depth::any_age ? chacha_trials : young_chacha_trials) / (1 + failures_);
    if (!result.found) result.found = try_chacha(side, 0, job);
  }
  if (result.found) {
    constexpr std::int64_t failures_per_success = 8;
    allowance_ = allowance_before + failures_per_success * static_cast<std::int64_t>(secrets_read_);
  } else if (depth == Depth::any_age) {
    ++failures_;
  }
  return result;
}

SecretSearch::Result SecretSearch::find_with(const Suite& suite, const TlsSecret& logged, Bytes record, Depth depth,
                                             std::uint64_t least_number, std::uint8_t* scratch) {
  if (logged.size != size_of(suite.hash)) return {};
  const std::int64_t allowance_before = allowance_;
  Candidate only{{}, false, logged, logged, {}, {}};
  const Candidates candidates(&only, 1);
  const bool young = depth == Depth::young;
  Job job{record, scratch, young ? trials_for(record) * std::int64_t{young_records} + trials_to_derive : chacha_trials};
  Result result;
  if (suite.kind == Suite::Kind::chacha) {
    result = {try_chacha(candidates, least_number, job), !young};
  } else {
    result = {try_gcm(candidates, 0, job), job.trials < 0};
    if (!result.found && !young) result = try_updates(candidates, job);
  }
  if (result.found) allowance_ = allowance_before;
  return result;
}

}  // namespace kparse::tls
