// SPDX-License-Identifier: MIT
// A row in a table of Kafka's guarantees.
//
// To add a guarantee, write its check, and a row in log_guarantees.h or coordinator_guarantees.h. The row lists its
// legal explanations with unless(), and the check puts those that it could not rule out into Violation::open.
//
// Saved summaries lack the history that the checks need, so `merge` cannot check guarantees across them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace kparse::model {

/// Legal explanations of a contradiction, as a set of bits. Each needs a setting, a client or a broker that a capture
/// may lack.
using Excuses = std::uint16_t;
namespace excuse {
inline constexpr Excuses recreated = 1, reelected = 2, cleaned = 4, remote = 8, expired = 16, forced_abort = 32,
                         other_client = 64, hidden = 128, diskless = 256, loading = 512, raced = 1024;
}
/// Such as "the topic was deleted and created again, or the log was cleaned".
[[nodiscard]] std::string excuses_text(Excuses excuses);

struct Guarantee {
  /// It says who has broken the guarantee, and so which lint rule reports it.
  enum class Kind : std::uint8_t { server, client, loss, duplicate };

  std::string_view cause;  ///< Baselines store it.
  std::string_view text;
  std::string_view source;  ///< In Apache Kafka.
  bool needs_request = false;
  std::string_view redpanda{};  ///< When Redpanda departs from it on purpose, if it does.
  Kind kind = Kind::server;
  Excuses excuses = 0;  ///< Those that a check must rule out.

  [[nodiscard]] constexpr Guarantee unless(Excuses legal) const noexcept {
    Guarantee row = *this;
    row.excuses = legal;
    return row;
  }
};

}  // namespace kparse::model
