// SPDX-License-Identifier: MIT
// What is recorded of the work of applications. The subject has client_id, host, one of the client's servers, and the
// group as name if the work is done for one.
#pragma once

#include "analysis/incidents/signals.h"

namespace kparse::analysis::incidents::work {

// Transactions and commits have signals of their own, because a merge finds those again.

/// Subject: also an Activity as number.
struct Outcomes {
  std::uint64_t completed = 0;
  std::int64_t attempts = 0;
  Names notes;  ///< It has `partial` if more may have been completed.
  void map(auto as) { as.counter(completed).sum(attempts).names(notes); }
};
inline constexpr const char* partial = "partial";
/// In the second signal, the attempts that were not completed are undecided.
inline constexpr SignalType<Outcomes> done{"work-done", INT64_MAX}, committed{"work-committed", INT64_MAX};

/// Attempts whose outcome the capture does not show. Subject: also an Activity as number.
inline constexpr SignalType<Occurrences> undecided{"work-undecided", INT64_MAX};

/// How the transactions of stored records ended. Until then, these records are undecided.
struct Endings {
  std::uint64_t committed = 0;
  std::int64_t aborted = 0;
  void map(auto as) { as.counter(committed).sum(aborted); }
};
inline constexpr SignalType<Endings> in_transactions{"work-in-transactions", INT64_MAX};

/// Subject: also a Failing as number.
struct FailedWork {
  std::uint64_t attempts = 0;
  std::string detail;
  void map(auto as) { as.counter(attempts).label(detail); }
};
inline constexpr SignalType<FailedWork> failed{"work-failed", INT64_MAX};

/// Attempts go on failing, and hardly anything is completed. Subject: also a Failing as number.
struct WastedWork {
  static constexpr bool named_by_group = true;
  std::uint64_t completed = 0;
  std::int64_t attempts = 0;
  void map(auto as) { as.counter(completed).sum(attempts); }
};
inline constexpr SignalType<WastedWork> wasted{"work-wasted", 0, 100};

/// The WaitSums of the server at which the client waited most. Subject: that server, and a Waiting as number.
struct SavedWaits {
  static constexpr double scale = 1e6;
  std::uint64_t busy_us = 0;
  std::int64_t age_ms2 = 0;
  Peak longest_us;
  std::string api;
  void map(auto as) { as.counter(busy_us).sum(age_ms2).maximum(longest_us).label(api); }
};
inline constexpr SignalType<SavedWaits> waited{"work-waited", INT64_MAX};

/// Records that a writer is still trying to store at the end.
inline constexpr SignalType<Occurrences> unwritten{"work-unwritten", 0};
/// The capture lacks some of the traffic of a client, or of a host if there is no client_id.
inline constexpr SignalType<Presence> incomplete{"work-incomplete", INT64_MAX};
/// The client is part of a broker. Subject: also a follower's broker id as number.
inline constexpr SignalType<Presence> internal{"work-internal", INT64_MAX};

/// Batches with an error that a retry does not usually cure. Subject: client_id, host, and the error code as number.
struct RefusedBatches {
  std::uint64_t refused = 0;
  std::int64_t stored = 0;  ///< Soon after, by a retry or after a split.
  void map(auto as) { as.counter(refused).sum(stored); }
};
inline constexpr SignalType<RefusedBatches> refused_batches{"refused-batches", INT64_MAX};

}  // namespace kparse::analysis::incidents::work
