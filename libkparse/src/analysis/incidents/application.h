// SPDX-License-Identifier: MIT
// What one application got done, what failed and what is waiting.
//
// Limits of the figures:
// - The age of fetched records comes from their timestamps. If the capture lacks the consumer's previous fetch, old
//   event times can look like a wait.
// - A record that two members of a group fetch, as after a rebalance, counts as fetched twice.
// - A group's backlog leaves out the partitions that moved to a member outside the capture. Its lag is left out if a
//   commit may be missing, or if the capture shows no member. The backlog of a share group is unknown if it receives no
//   record during the capture.
// - In merged summaries of several hosts, a wait that moved from one broker to another may seem shorter than it was.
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
/// - stored: A broker acknowledged the records. An idempotent producer's retry counts once. Records with acks=0, or
///   whose outcome was not captured, are shown as "sent, outcome unknown", and only if no record is known to be
///   completed.
/// - fetched: A client received them for the first time. Transaction markers and the aborted records that it discards
///   do not count. For followers and share groups, it counts offsets.
/// - committed: The group's committed offsets advanced by this much. An operator's reset does not count.
/// - accepted: A share consumer accepted them, and the broker confirmed that.
enum class Activity : std::uint8_t { stored, fetched, committed, accepted };
inline constexpr std::array<std::string_view, 4> activity_names = {"stored", "fetched", "committed", "accepted"};

/// How an attempt has failed. The last two count requests and connections, and the others count records.
/// - refused: A write, or a share consumer's acceptance, got an error.
/// - aborted: The records were stored, but their transaction aborted.
/// - released, rejected: A share consumer released or rejected them.
/// - repeated: A broker delivered or acknowledged them again.
/// - errors: Another response had an error code that is not a normal step of the protocol.
/// - closed: A connection was refused, or closed before its work was done.
enum class Failing : std::uint8_t { refused, aborted, released, rejected, repeated, errors, closed };
inline constexpr std::array<std::string_view, 7> failing_names = {"refused",  "aborted", "released", "rejected",
                                                                  "repeated", "errors",  "closed"};

/// What a measured wait was for. Records that merely stay unread show no reason.
/// - broker: Responses were overdue, or the broker withheld records. It may itself have waited for a follower.
/// - network: Packets were lost or slow, or a transfer was slow.
/// - connection: A connection attempt got no response.
/// - throttle: A quota imposed a throttle time.
/// - rebalance: The client waited for JoinGroup and SyncGroup responses.
/// - transaction: Records were behind an open transaction.
/// - itself: The client's TCP window was full, or it paused within a request.
/// - unanswered: Responses never came.
/// - refused, aborted, repeated: Work kept being refused, aborted or delivered again.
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
