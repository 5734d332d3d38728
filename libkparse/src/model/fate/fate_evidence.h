// SPDX-License-Identifier: MIT
// Decides the fate of a copy of a record. The commands and the plugin only collect the evidence.
#pragma once

#include <cstdint>
#include <optional>

#include "kparse/fate.h"  // IWYU pragma: export
#include "kparse/records.h"

namespace kparse::model {

/// What the input shows about one copy of a batch.
struct FateEvidence {
  enum class Source : std::uint8_t {
    produce,
    fetch,  ///< Also FetchSnapshot.
    share_fetch,
    segment,
    unmatched  ///< A response without its request.
  };
  enum class Transaction : std::uint8_t { unknown, committed, aborted };

  Source source = Source::produce;
  /// See Resends. It is also set on a proxy's own connections, whose copies its clients have too.
  bool repeated = false;
  Transaction transaction = Transaction::unknown;  ///< It matters only if the batch is transactional.

  std::optional<std::int16_t> error = {};  ///< Of the Produce response for this partition, if there is one.
  bool has_offset = false;                 ///< That response has a base offset, whatever its error.

  bool follower = false;           ///< The Fetch request has a replica id.
  bool listed_as_aborted = false;  ///< By the Fetch response itself. See AbortedTransactions.
  /// -1 if the request could not be read, or a lost one may have moved it. It is 0 if a session that began before the
  /// capture never names the partition: the consumer is then taken to wait at the end of the log.
  std::int64_t fetch_offset = -1;
  std::optional<bool> acquired = {};  ///< Of the record, if the ShareFetch response's list was captured.
};

[[nodiscard]] inline bool has_wrong_crc(const Batch& batch) noexcept {
  return (batch.crc_checked && !batch.crc_valid) || batch.inner_crc_bad > 0;
}

/// Whether a Produce request with this result leaves it open if its records are in the log.
[[nodiscard]] bool is_in_doubt(std::optional<std::int16_t> error, bool has_offset) noexcept;

/// `offset` is that of the record. It matters only for Source::fetch.
[[nodiscard]] Fate fate_of(const FateEvidence& evidence, const Batch& batch, std::int64_t offset) noexcept;

}  // namespace kparse::model
