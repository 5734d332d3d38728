// SPDX-License-Identifier: MIT
#include "analysis/report/headers/resend_matcher.h"

#include "model/error_code.h"
#include "protocol/headers/distinctive.h"

namespace kparse::analysis::report {
namespace {

/// A client may give up on a request, and send its records again, before the capture shows the end of the connection.
/// It waits at least this long, the default of retry.backoff.ms.
constexpr std::int64_t least_backoff_ns = 100'000'000;
/// An equal record with a new timestamp that comes much later than delivery.timeout.ms allows is a new record.
constexpr std::int64_t longest_retry_ns = 300'000'000'000;
/// The memory of an attempt without its records, and that of a LossyResend, in records.
constexpr std::size_t attempt_load = 2;

/// A short value without a key, such as a status, may be the same by chance.
bool identifies_itself(const Record& record) {
  return record.value.size() >= long_value_bytes || (!record.key.empty() && is_distinctive(record));
}

}  // namespace

void ResendMatcher::begin_write(const Write& write, const RecordVisit& visit) {
  while (load_ > most_records_) {
    forgotten_ += attempts_.begin()->second.awaited;
    remove(attempts_.begin());
  }
  for (auto next = attempts_.upper_bound(newest_overdue_);
       next != attempts_.end() && visit.at.time_ns - next->second.visit.at.time_ns >= least_backoff_ns; ++next) {
    newest_overdue_ = next->first;
    index(next->first, next->second);
  }
  // If a request names a partition twice, a result in the response cannot be matched with both.
  if (const auto twice = waiting_.find(write); twice != waiting_.end()) remove(attempts_.find(twice->second));
  waiting_.emplace(write, ++newest_);
  grow(attempts_.emplace_hint(attempts_.end(), newest_, Attempt{write, visit})->second, attempt_load);
}

void ResendMatcher::grow(Attempt& attempt, std::size_t load) {
  attempt.load += load;
  load_ += load;
}

std::optional<ResendMatcher::Match> ResendMatcher::add_record(const Record& record, const WrittenContent& content,
                                                              const std::vector<HeaderDigest>& headers) {
  Attempt& current = attempts_.rbegin()->second;
  Sent sent{content.hash, record.timestamp, static_cast<std::uint32_t>(current.headers.size() + headers.size()),
            !content.written_before && identifies_itself(record)};
  std::optional<Match> match = originals_.size() == 0 ? std::nullopt : take_original(current, sent);
  const std::uint64_t awaited = headers.empty() ? 0 : 1;
  if (current.load >= most_records_) {
    forgotten_ += awaited;
    return match;
  }
  current.records.push_back(sent);
  current.headers.insert(current.headers.end(), headers.begin(), headers.end());
  current.awaited += awaited;
  grow(current, 1 + headers.size() / headers_per_sighting);
  return match;
}

std::optional<ResendMatcher::Match> ResendMatcher::take_original(const Attempt& current, Sent& sent) {
  const CopyParty* const party = current.visit.party;
  const Key by_content{party, sent.content, -1, -1};
  auto found = sent.timestamp > 0 ? originals_.find(Key{party, sent.content, sent.timestamp, current.visit.partition})
                                  : originals_.end();
  const bool same_time_and_place = found != originals_.end();
  if (!same_time_and_place) found = originals_.find(by_content);
  if (found == originals_.end()) return std::nullopt;
  Original& original = found->second;
  Attempt& earlier = attempts_.at(original.attempt);
  const bool same_connection = earlier.write.connection == current.write.connection;
  // A client that gives up on a request closes its connection.
  if (!earlier.failed && same_connection) return std::nullopt;
  if (!same_time_and_place) {
    const bool same_producer = same_connection || !party->application.empty() || !party->shared_host ||
                               (sent.timestamp > 0 && sent.timestamp == original.timestamp);
    const bool soon = current.visit.at.time_ns - earlier.visit.at.time_ns <= longest_retry_ns;
    if (!original.unique || !same_producer || !soon) return std::nullopt;
  }
  Match match{earlier.visit, original.headers, original.attempt};
  sent.unique = original.unique;
  if (!original.headers.empty() && earlier.awaited > 0) --earlier.awaited;
  if (--original.count > 0) return match;
  if (original.timestamp > 0) originals_.erase(Key{party, sent.content, original.timestamp, earlier.visit.partition});
  originals_.erase(by_content);
  return match;
}

void ResendMatcher::index(std::uint64_t number, Attempt& attempt) {
  if (std::exchange(attempt.indexed, true)) return;
  auto begin = attempt.headers.begin();
  for (const Sent& sent : attempt.records) {
    const auto end = attempt.headers.begin() + sent.headers_end;
    const std::vector<HeaderDigest> headers(std::exchange(begin, end), end);
    const auto add = [&](std::int64_t timestamp, std::int32_t partition) {
      Original& original = originals_[Key{attempt.visit.party, sent.content, timestamp, partition}];
      if (original.count++ == 0) {
        original = {number, sent.timestamp, 1, sent.unique, headers};
      } else {
        original.unique = false;
        keep_common_headers(original.headers, headers);
      }
    };
    add(-1, -1);
    if (sent.timestamp > 0) add(sent.timestamp, attempt.visit.partition);
  }
}

void ResendMatcher::remove(Attempts::iterator attempt) {
  const auto& [number, old] = *attempt;
  const auto drop = [&, owner = number](const Key& key) {
    if (const auto found = originals_.find(key); found != originals_.end() && found->second.attempt == owner)
      originals_.erase(found);
  };
  if (old.indexed) {
    for (const Sent& sent : old.records) {
      drop({old.visit.party, sent.content, -1, -1});
      drop({old.visit.party, sent.content, sent.timestamp, old.visit.partition});
    }
  }
  if (!old.failed) waiting_.erase(old.write);
  load_ -= old.load;
  attempts_.erase(attempt);
}

void ResendMatcher::add_loss(const Match& match, LossyResend resend) {
  Attempt& earlier = attempts_.at(match.attempt);
  if (earlier.failed) return report_(resend);
  grow(earlier, attempt_load + resend.losses.size() / headers_per_sighting);
  earlier.unproven.push_back(std::move(resend));
}

void ResendMatcher::add_response(const Write& write, std::int16_t error) {
  const auto waiting = waiting_.find(write);
  if (waiting == waiting_.end()) return;
  const auto attempt = attempts_.find(waiting->second);
  if (error == 0 || error == error_code::duplicate_sequence_number) return remove(attempt);
  waiting_.erase(waiting);
  attempt->second.failed = true;
  // The client was still waiting for this response, so what it has sent meanwhile were other records.
  attempt->second.unproven = {};
  index(attempt->first, attempt->second);
}

void ResendMatcher::end_request(std::uint64_t connection, std::uint64_t serial, bool unconfirmed) {
  auto next = waiting_.lower_bound({connection, serial, INT32_MIN});
  while (next != waiting_.end() && next->first.connection == connection && next->first.serial == serial) {
    const auto waiting = next++;
    const auto attempt = attempts_.find(waiting->second);
    if (!unconfirmed) {
      remove(attempt);
      continue;
    }
    waiting_.erase(waiting);
    attempt->second.failed = true;
    for (const LossyResend& resend : std::exchange(attempt->second.unproven, {})) report_(resend);
    index(attempt->first, attempt->second);
  }
}

}  // namespace kparse::analysis::report
