// SPDX-License-Identifier: MIT
// Whether a check saw too little of the traffic to pass. Every check asks here.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "kparse/analysis/summary.h"

namespace kparse::analysis {

namespace report {
struct EncryptedShare {
  std::uint64_t connections = 0, bytes = 0;  ///< What stayed encrypted.
  std::uint64_t read_bytes = 0;              ///< Of Kafka messages.
};
[[nodiscard]] EncryptedShare encrypted_share(const Traffic& traffic);
}  // namespace report

[[nodiscard]] MessageCounts counts_of(const report::Traffic& traffic);

/// Of the bytes of the Kafka connections, the shares that the capture dropped and that its snapshot length cut off.
struct Losses {
  double dropped = 0, cut = 0;
};
/// `undelivered_bytes` are those of the lost bytes that their receiver did not get either.
[[nodiscard]] Losses losses_of(const MessageCounts& counts, std::uint64_t undelivered_bytes);
/// "about 40 %".
[[nodiscard]] std::string share_text(double share);

/// Why finding nothing proves little, or "" if enough was seen. It is also "" if no request was read, which
/// check_result() finds by itself.
[[nodiscard]] std::string blind_spot(const RunStats& run, const std::optional<MessageCounts>& counts,
                                     std::uint64_t undelivered_bytes = 0);
/// The same for the traffic that the summary's checks judged, which includes what a filter does not show.
[[nodiscard]] std::string blind_spot(const Summary& summary, std::uint64_t undelivered_bytes = 0);

/// The further reason of a check that reads record batches: the snapshot length cut many of them.
[[nodiscard]] std::string blind_spot_in_batches(const Summary& summary);

}  // namespace kparse::analysis
