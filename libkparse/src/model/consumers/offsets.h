// SPDX-License-Identifier: MIT
// The part of the model that knows committed offsets and lag.
//
// A partition's lag is its end offset minus the committed offset, and a group's lag is the sum over the partitions for
// which both are known.
// - The end offset is the high watermark from Fetch or ListOffsets, or the end of an acknowledged write if that is
//   higher.
// - The committed offset is the newest one that the coordinator accepted or returned. An offset that is committed in a
//   transaction is undone if the transaction aborts or is fenced. It is unknown if the capture has the transaction's
//   coordinator but may have missed the outcome.
// - After NOT_COORDINATOR, the group's lag is unknown until the capture shows the new coordinator.
// - If the capture may lack a newer commit or OffsetFetch response, the partition's lag is unknown until the next one.
//   A backlog that only fetches show is unknown if the reader's last response lacks bytes.
// - If a group fetches by topic id and commits by name, the history of its lag begins only when the two are paired.
//   Until then, offsets from OffsetFetch are left out if commits name the topic in the other way, because they may be
//   outdated.
// - A capture on a consumer's host does not show the topics that only other members read.
// - Share groups commit no offsets, so only the report measures their lag.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "model/cluster/partitions.h"
#include "model/consumers/missed_offsets.h"
#include "model/core/sweeps.h"
#include "model/producers/transactions.h"

namespace kparse::model {

class Offsets;

/// The group's name in a result of Offsets::label_of().
[[nodiscard]] std::string_view name_in_label(std::string_view label) noexcept;

/// How far a group has come in one partition.
struct Progress : Entity {
  static Registry& registry(Model& model);

  Ref<Group> group;
  Ref<Partition> partition;
  Ref<Client> client;      ///< The consumer that committed last.
  SeenOffset committed;    ///< Its offset is -1 if there is none.
  SeenOffset replaced;     ///< The offset before that, and when it was replaced.
  bool by_commit = false;  ///< `committed` is from a commit, and not only from OffsetFetch.
  bool outdated = true;    ///< See Offsets::is_current().
  bool unsampled = false;  ///< Its lag waits for Offsets::sample().
  std::int64_t lag = -1;   ///< -1 if it is not known. If very many groups read the partition, it may be old.
  std::uint64_t commits = 0, failed = 0;
  // While the transaction that has committed the newest offset has no outcome.
  std::shared_ptr<const Transaction> transaction;
  std::uint64_t serial = 0;  ///< See TxnWrites.
  std::int64_t if_committed = -1;
  std::optional<std::int64_t> if_aborted;  ///< Nothing if the offset before that is in doubt too.
};

/// A partition in an OffsetCommit or TxnOffsetCommit, whatever its outcome.
struct Committed : Origin {
  using Source = Offsets;
  const Progress& progress;
  const Member* member;
  const Client* consumer;  ///< The member's client, if a producer commits for it.
  const OffsetCommit& commit;
  std::int64_t previous;  ///< The committed offset when the request was sent, or -1.
};

/// An OffsetFetch response or the end of a transaction has set the committed offset.
struct OffsetSettled : Origin {
  using Source = Offsets;
  const Progress& progress;
  const TxnEnded* ending;  ///< Null for OffsetFetch.
};

/// The capture may lack a newer committed offset, so the lag is not known until the next one.
struct OffsetDoubted {
  using Source = Offsets;
  const Progress& progress;
};

/// A commit or a new end has given a partition this lag.
struct LagMeasured {
  using Source = Offsets;
  const Progress& progress;
  std::int64_t lag, group_lag;
  Stamp at;
};

class Offsets final : public Part, public Channels<Committed, OffsetSettled, OffsetDoubted, LagMeasured> {
 public:
  explicit Offsets(Model& model);

  /// Nothing if it is known for none of the group's partitions.
  [[nodiscard]] std::optional<std::int64_t> lag_of(const Group& group) const noexcept;
  /// Its name, or "billing (cluster 2)" if a group of that name in another cluster had an offset first. Among groups
  /// without offsets, that of the first cluster has the plain name.
  [[nodiscard]] std::string label_of(const Group& group) const;
  /// False if the capture may lack later commits, or the abort of the newest one.
  [[nodiscard]] bool is_current(const Progress& progress) const noexcept;
  /// Null if the group has none for this partition of the current message.
  [[nodiscard]] const Progress* find(const Group& group, const TopicRef& topic, std::int32_t number);
  [[nodiscard]] const Pool<Progress>& all() const noexcept { return progress_; }
  /// With Connections::sample_ns, lag is only right at the end of each interval, and this must be called then.
  void sample();
  /// For saved series. See OffsetDoubted.
  void doubt(std::string_view group, const TopicRef& topic, std::int32_t number);

  [[nodiscard]] Wants wants() const noexcept override { return Wants::offsets; }
  void expire(std::int64_t before_ns) override;
  void on_offset_commit(const OffsetCommit& commit) override;
  void on_offset_fetched(const OffsetFetched& fetched) override;
  void on_error(const ErrorSeen& error) override;

 private:
  friend Progress;
  /// Whether only the id of the topic is known, the number of the partition, and the index of the Progress.
  using UnpairedKey = std::tuple<bool, std::int32_t, std::uint32_t>;

  struct OfGroup {
    std::map<std::uint32_t, Progress*> current;  ///< By index: those that are not outdated.
    std::map<UnpairedKey, Progress*> unpaired;   ///< From OffsetFetch, of topics that lack a name or an id.
    std::string label;                           ///< Empty until it has an offset.
    std::int64_t lag = 0;
    std::size_t known = 0;  ///< The partitions in `lag`.
    Sweeps::Debt debt = 0;
    Ref<Server> coordinator;
    std::optional<std::int64_t> moved_ns;  ///< When the coordinator last said that it no longer is one.
  };

  struct OfPartition {
    std::map<std::uint32_t, Progress*> readers;  ///< By the group's index.
    Sweeps::Debt debt = 0;
  };

  Progress* get(std::string_view group, const TopicRef& topic, std::int32_t number, bool has_offset = true);
  void set(Progress& progress, std::int64_t offset);
  [[nodiscard]] std::string new_label(const Group& group, bool has_offset) const;
  void outdate(Progress& progress);
  void measure(Progress& progress);
  void set_transaction(Progress& progress, const TxnStep& step = {});
  void on_ended(const TxnEnded& ended);
  void doubt_unpaired(const Progress& committed);
  void confirm_coordinator(const Group& group);
  void unlink(Progress& progress);
  void on_group_response(const GroupResponse& response);
  void on_missed(const OffsetsMissed& missed);
  void on_end_moved(const EndMoved& moved);
  void on_partitions_joined(const PartitionsJoined& joined);

  const Connections& traffic_;
  Groups& groups_;
  Partitions& partitions_;
  MissedOffsets& missed_;
  const Transactions& transactions_;
  Pool<Progress> progress_;
  std::vector<Progress*> unsampled_;
  /// Monitoring tools ask every group for every partition, and must not fill the table with empty rows.
  Quota without_offset_{10'000};
  Sweeps sweeps_, doubts_;
  Slot<Group, OfGroup> by_group_;
  Slot<Partition, OfPartition> by_partition_;
  std::map<std::pair<std::uint64_t, std::uint32_t>, Progress*> in_transactions_;  ///< By serial and index.
};

}  // namespace kparse::model
