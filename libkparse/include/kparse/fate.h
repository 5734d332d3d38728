// SPDX-License-Identifier: MIT
// What became of one copy of a record. A record has a copy in each message and each log segment that carries it.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace kparse {

enum class Fate : std::uint8_t {
  stored,     ///< The broker acknowledged it, or it is in a log segment. Its transaction, if any, was committed.
  delivered,  ///< A Fetch or ShareFetch response gave it to an application, or to a follower.
  refused,    ///< The broker responded with an error after which the record is not in the log.
  repeated,   ///< Another copy counts in its place: an idempotent producer's other attempt, or a proxy's client's.
  aborted,    ///< It was written in a transaction that was aborted, or a read_committed consumer discards it.
  skipped,    ///< The consumer drops it: it is before the fetch offset, was not acquired, or is a control record.
  damaged,    ///< The CRC of its batch is wrong.
  unknown,    ///< The input lacks the evidence, such as the response or the end of the transaction.
};

inline constexpr std::array all_fates = {Fate::stored,  Fate::delivered, Fate::refused, Fate::repeated,
                                         Fate::aborted, Fate::skipped,   Fate::damaged, Fate::unknown};

/// The enumerator's name, which is the word in every output. It is a string literal.
[[nodiscard]] constexpr std::string_view name_of(Fate fate) noexcept {
  constexpr std::array<std::string_view, all_fates.size()> names = {"stored",  "delivered", "refused", "repeated",
                                                                    "aborted", "skipped",   "damaged", "unknown"};
  return names[static_cast<std::size_t>(fate)];
}

/// False if the copy is known to add nothing to a log and to reach no application.
[[nodiscard]] constexpr bool counts(Fate fate) noexcept {
  return fate == Fate::stored || fate == Fate::delivered || fate == Fate::unknown;
}

}  // namespace kparse
