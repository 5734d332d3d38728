// SPDX-License-Identifier: MIT
// What one application got done, what failed and what is waiting. docs/applications.md defines the figures.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace kparse::analysis::incidents {

// The numbers of the next three enumerations are part of the saved format, and their names are those in JSON.

/// What completes a piece of work.
enum class Activity : std::uint8_t { stored, fetched, committed, accepted };
inline constexpr std::array<std::string_view, 4> activity_names = {"stored", "fetched", "committed", "accepted"};

/// How an attempt has failed. The last two count requests and connections, and the others count records.
enum class Failing : std::uint8_t { refused, aborted, released, rejected, repeated, errors, closed };
inline constexpr std::array<std::string_view, 7> failing_names = {"refused",  "aborted", "released", "rejected",
                                                                  "repeated", "errors",  "closed"};

enum class Waiting : std::uint8_t {
  broker,
  network,
  connection,
  throttle,
  rebalance,
  transaction,
  itself,
  unanswered,
  refused,
  aborted,
  repeated,
};
inline constexpr std::array<std::string_view, 11> waiting_names = {
    "broker", "network",    "connection", "throttle", "rebalance", "transaction",
    "itself", "unanswered", "refused",    "aborted",  "repeated"};

template <class Enum>
[[nodiscard]] constexpr std::size_t index_of(Enum value) noexcept {
  return static_cast<std::size_t>(value);
}

struct Application {
  enum class Kind : std::uint8_t { group, client, host, follower, broker };
  /// Rows are listed in this order, and then by their delay.
  enum class Rank : std::uint8_t {
    troubled,   ///< Its work fails, waits long for others, or falls further behind.
    recovered,  ///< It did, but not lately.
    late,       ///< It has a noticeable delay or a long wait, as a reader that is steadily late has.
    silent,     ///< A group of which nothing shows that its members work.
    other,
  };
  /// In records. Attempts that are neither completed nor unknown have failed.
  struct Work {
    std::uint64_t attempts = 0, completed = 0, unknown = 0;
    bool partial = false;  ///< More may have been completed.

    [[nodiscard]] std::uint64_t failed() const noexcept { return attempts - std::min(attempts, completed + unknown); }
  };

  Kind kind = Kind::client;
  Rank rank = Rank::other;
  std::string name, cluster_id;
  std::set<std::string> client_ids, hosts;

  std::array<std::optional<Work>, activity_names.size()> work;
  std::array<std::uint64_t, failing_names.size()> failed = {};
  std::string failure_detail;  ///< Such as "Produce, TOPIC_AUTHORIZATION_FAILED".
  bool incomplete = false;     ///< The capture lacks some of its traffic.

  // These two are lower bounds: a capture shows neither a client's buffers, nor what was written since an end offset.
  std::optional<std::int64_t> owed;      ///< The records that wait at the end.
  std::optional<std::int64_t> delay_ns;  ///< The mean age of its oldest waiting work.
  bool backlog_unknown = false;          ///< It is a group, and nothing shows whether its records wait.

  std::optional<Waiting> waits_for;  ///< Only if a wait for this was measured.
  std::string wait_detail;

  bool fails = false, waits_long = false;  ///< For either, the verdict names it.

  [[nodiscard]] bool is_internal() const noexcept { return kind == Kind::follower || kind == Kind::broker; }
};

}  // namespace kparse::analysis::incidents
