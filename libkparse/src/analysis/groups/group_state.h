// SPDX-License-Identifier: MIT
// One group while its calls are read.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "analysis/common/people.h"
#include "analysis/common/topic_labels.h"
#include "kparse/analysis/groups.h"
#include "base/support/quota.h"
#include "model/consumers/assignments.h"

namespace kparse::analysis::groups {

/// How much may still be kept, of all groups together.
struct Budget {
  Quota events{100'000}, members{50'000}, people{50'000}, commits{100'000}, partitions{2'000'000}, rows{200'000},
      bytes{16u << 20}, texts{500'000};
};

/// Who speaks, and where.
struct Speaker {
  Person person;
  Stamp first, at;    ///< of the frame at hand
};

class GroupState {
 public:
  GroupState(std::string name, Budget& budget, model::Topics& topics);

  void call(const GroupCall&, const Speaker&);
  void answer(const GroupCall&, const GroupAnswer&, const Speaker&);
  void unanswered(const std::string& call, const std::string& member, const Speaker&);
  void departed(const model::Departed&, const Speaker&);
  void commit(const OffsetCommit&, const PartitionKey&, const Speaker&);
  void described(const model::GroupDescription&, const Speaker&);
  void described_member(const model::Member&, const model::Owner&, const Speaker&);
  void listed(const model::AssignmentListed&, const Stamp& at);
  void add_owned(const model::Member&, const PartitionKey&);
  void add_progress(const model::Progress&, bool current);
  void forget_assignment(std::string_view id, const Speaker&);  ///< after a response that lacks bytes
  void acquired(const ShareAcquired&, const Speaker&);
  void acknowledged(const ShareAcknowledged&, const Speaker&);
  void coordinator(std::string_view server) {
    if (group_.coordinators.size() < 64) group_.coordinators.emplace(server);
  }

  /// After the last event. A copy that is finished for a snapshot must not spend the budget of the original.
  /// `still_holds` says whether a member's newest assignment does.
  Group finish(Budget& budget, const std::function<bool(const Member&)>& still_holds);

 private:
  /// A generation of the classic protocol.
  struct Generation {
    std::int32_t number = -1;
    // The group stands still from when the first of its members joins again; of a new group, from the first at all.
    Stamp begin, begin_again, first_sync, last_sync, last_sync_first;
    bool begin_known = false, begin_again_known = false;
    std::string leader, protocol;
    std::map<std::uint32_t, Assignment> plan;       ///< by member, as they heard it or as the leader made it
    std::vector<std::uint32_t> members;             ///< as the leader was told; empty: not known
    std::set<std::uint32_t> joined, synced, later;  ///< later: again, after all had their part
    std::set<std::uint32_t> listed, awaited;        ///< `members`, and those of them that are not in `synced`
    std::map<std::string, std::size_t> instances;   ///< The place of each static member in `members`.
    bool complete = false;                          ///< all of them have been told
    bool patched = false;                           ///< one of them only after it had gone and come back
  };

  std::uint32_t person(const Speaker&);
  std::uint32_t member(std::string_view id, std::string_view instance, const Speaker*, const Stamp& at);
  /// The same static member under two ids.
  [[nodiscard]] bool same_member(std::uint32_t a, std::uint32_t b) const {
    return a && b && !group_.members[a - 1].instance.empty() &&
           group_.members[a - 1].instance == group_.members[b - 1].instance;
  }
  Member* row(std::uint32_t number) noexcept { return number ? &group_.members[number - 1] : nullptr; }
  Event* add(What, const Speaker&, std::uint32_t member, std::int32_t generation);
  void fault(const GroupCall&, const GroupAnswer&, const Speaker&, std::uint32_t member);
  Assignment assignment_of(const GroupAnswer&, bool raw);
  std::string kept_text(std::string_view);
  void kind(GroupKind);
  /// Gives a member what it is to do; fills what is new and what it lost.
  void assign(std::uint32_t member, const Assignment&, Event*, const Stamp& at);
  void forget_listed(std::uint32_t member);
  void apply_listed(const std::function<bool(const Member&)>& still_holds);

  void classic_answer(const GroupCall&, const GroupAnswer&, const Speaker&);
  void joined(const GroupCall&, const GroupAnswer&, const Speaker&);
  void synced(const GroupCall&, const GroupAnswer&, const Speaker&);
  void refused_leave(const GroupCall&, const GroupAnswer&, const Speaker&);
  void list(std::uint32_t member);
  void list_or_replace(std::uint32_t member);
  void close_generation();
  /// Partitions that don't move go on being read all the while (KIP-429).
  [[nodiscard]] bool cooperative() const;
  void heartbeat_call(const GroupCall&, const Speaker&);
  void heartbeat_answer(const GroupCall&, const GroupAnswer&, const Speaker&);

  void release_partitions(std::uint32_t member, const Partitions& owned, const Stamp& at);
  /// Replaces a member's topics or statuses. If they do not fit the budget, it has none, and the result is false.
  bool replace_texts(std::set<std::string>& kept, std::set<std::string> texts);
  // Partitions without an owner (KIP-848, KIP-1071).
  void owner(const PartitionKey&, std::uint32_t member, const Stamp& at);

  Group group_;
  Budget* budget_;
  model::Topics& topics_;
  std::map<std::string, std::uint32_t, std::less<>> by_id_;
  std::map<std::string, std::uint32_t> by_person_;
  /// By member, if newer than its own responses. Kept apart, since events compare what the member itself received.
  std::map<std::uint32_t, Assignment> listed_;
  Generation now_;
  std::map<PartitionKey, std::uint32_t> before_;  ///< owners in the generation before
  std::set<std::uint32_t> before_members_;
  bool old_streams_ = false;    ///< a member of Kafka Streams from before 2.4
  bool before_known_ = false;
  struct Owner {
    std::uint32_t now = 0, last = 0;  ///< now 0: nobody since `since`
    std::int64_t since = 0;
  };
  std::map<PartitionKey, Owner> owners_;
  /// By member, what it holds but is no longer assigned. An entry is removed when the assignment changes.
  std::map<std::uint32_t, std::vector<PartitionKey>> revoked_;
  std::vector<std::pair<std::int64_t, std::int64_t>> ownerless_;  ///< from, to: on the way from one member to another
  std::map<std::tuple<std::uint32_t, std::string_view, std::int16_t>, std::size_t> faults_;  ///< event of that fault
};

}  // namespace kparse::analysis::groups
