// SPDX-License-Identifier: MIT
// The part of the model that collects contradictions between messages. The other parts in this folder keep what the
// capture has established about logs, transactions and groups, and compare each new message with it.
//
// Lint, the report, the proxy and the Wireshark plugin all run these checks. To avoid false findings, they allow for
// ordinary events:
// - After a leader change, a connection that the broker closed or a gap in the capture, the log start offset, last
//   stable offset and high watermark may decrease. Records that are then missing are still KP-RECORDS-LOST.
// - A record may be missing if it is below the log start offset, is a tombstone, may have a newer record with its key,
//   or belongs to a transaction that is not known to be committed.
// - Sessions and transactions may time out.
// - The logs of two servers are compared only within one cluster. A follower's offsets may lag, so only the records
//   that it delivers are compared.
// - Selections from `kparse extract` are not compared. `kparse decode` and the check functions compare a response only
//   with its request.
//
// Whatever else could make a contradiction legal is an open excuse until the capture rules it out; the check that opens
// one says how. A short time rules out nothing, since operators can lower timeouts. A topic id or a surviving batch
// rules out a recreated topic, and a leader epoch in Fetch a re-elected leader, so recent clients give more certain
// findings. Nothing in a capture can rule out tiered storage or an ACL.
//
// A request by name does not show which topic it means. But an id is never used again, so a topic that has one id
// before two messages and after them was not recreated between them. Such a violation is emitted as unproven, and
// proven once a later response has the id.
#pragma once

#include <concepts>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "checks/guarantees/guarantee.h"
#include "model/cluster/partitions.h"

namespace kparse::model {

class History;
class ProxyNotes;

/// What became of the records that were acknowledged in the capture.
struct RecordCounts {
  std::uint64_t acknowledged = 0;
  std::uint64_t seen_again = 0;  ///< A consumer has fetched their offsets, and no difference was found.
  std::uint64_t uncompared = 0;  ///< Those of `seen_again` whose contents could not be compared.
  std::uint64_t lost = 0, stored_twice = 0, changed = 0;
  std::uint64_t forgotten = 0;  ///< They were dropped for lack of room before anything else was known.
};

/// The current message contradicts an earlier one, or itself. It is reported as "The Fetch v12 response from SERVER for
/// SUBJECT `claim`, but packet N `fact`. `remark`". These texts may contain captured text, which is not escaped.
struct Violation {
  using Source = History;
  const Guarantee* guarantee = nullptr;
  Ref<Partition> partition{};  ///< The subject is this, the group or the transactional id, or several of them.
  std::string group{}, transactional_id{};
  std::string claim{};
  Stamp evidence{};  ///< The first packet of the earlier message.
  std::string fact{};
  std::string remark{};  ///< Whole sentences.
  /// Those that the check has not ruled out. While one remains, it is unproven, and its remark does not hold.
  Excuses open = 0;
  std::int64_t lost = 0, stored_twice = 0, changed = 0;  ///< For RecordCounts.
  /// Not null if a later message may prove it. History then calls what the listener has put here.
  std::function<void()>* on_proof = nullptr;
};

/// Whether the current connection leads to a Redpanda cluster.
[[nodiscard]] bool is_redpanda(const Connections& traffic) noexcept;

/// Joins texts and integers.
template <class... Parts>
[[nodiscard, gnu::cold, gnu::noinline]] std::string phrase(const Parts&... parts) {
  std::string text;
  const auto append = [&text]<class T>(const T& part) {
    if constexpr (std::integral<T>) {
      text += std::to_string(part);
    } else {
      text += part;
    }
  };
  (append(parts), ...);
  return text;
}

class History final : public Part, public Channels<Violation> {
 public:
  explicit History(Model& model);

  /// The first packet of the current message.
  [[nodiscard]] const Stamp& here() const noexcept { return traffic_.first; }
  /// Whether the current request, or that of the current response, began after this packet. Only then must the server
  /// take it into account, since messages on different connections overtake each other.
  [[nodiscard]] bool precedes(const Stamp& earlier) const noexcept {
    return traffic_.exchange != nullptr && is_before(earlier, traffic_.exchange->first) && !may_be_retransmitted();
  }
  [[nodiscard]] static bool is_before(const Stamp& a, const Stamp& b) noexcept {
    constexpr std::int64_t clock_error_ns = 5'000'000'000;  // Files may come from different hosts.
    return b.time_ns - a.time_ns > (a.file == b.file ? 0 : clock_error_ns);
  }
  /// When the capture last lacked bytes of a connection.
  [[nodiscard]] std::int64_t missed_ns() const noexcept { return missed_ns_; }

  /// Keeps the violation until end_message().
  void report(Violation violation);
  /// The current response shows that this partition's log is the one that an earlier message was about.
  void rule_out_recreation(const Partition* partition, const Stamp& since) noexcept;
  /// Whether any violation lacks only a later response with its topic's id.
  [[nodiscard]] bool awaits_ids() const noexcept { return !doubts_.empty(); }
  /// The current response has the id of this partition's topic. It counts if it is from the server that showed the
  /// violation or from the leader, since another broker may not know of a new topic yet.
  void confirm_id(const Partition& partition);
  [[nodiscard]] bool has_pending() const noexcept { return !pending_.empty() || !resolved_.empty(); }
  /// The current message is malformed, so nothing follows from it, now or later.
  void distrust();
  /// Emits the violations of the current message, unless one of their messages is distrusted or the proxy changed it.
  /// The linter calls it, since only that knows whether the message was read correctly.
  void end_message();

  RecordCounts records;
  bool is_complete = false;  ///< The user has ruled out all excuses.

 private:
  /// A violation that only a recreated topic could explain.
  struct Doubt {
    Ref<Partition> partition;
    Ref<Server> server;
    Stamp at;  ///< The end of the message that showed it.
    std::int64_t lost = 0, changed = 0;
    std::function<void()> on_proof{};
  };

  void on_missed(const BytesMissed& missed) { missed_ns_ = missed.at.time_ns; }
  [[nodiscard]] bool may_be_retransmitted() const noexcept;
  [[nodiscard]] bool is_trusted(const Stamp& message) const;

  const Connections& traffic_;
  const ProxyNotes& notes_;
  std::vector<Violation> pending_;
  std::multimap<const Partition*, Doubt> doubts_;
  std::vector<Doubt> resolved_;                                   ///< By the current message.
  std::set<std::pair<std::uint32_t, std::uint64_t>> distrusted_;  ///< Files and packets.
  std::pair<std::uint32_t, std::uint64_t> trusted_after_;         ///< The set has had no room for those up to it.
  std::int64_t missed_ns_ = never_ns;
};

}  // namespace kparse::model
