// SPDX-License-Identifier: MIT
// Checks that committed offsets are read back. Progress has the likeliest offset, and follows every OffsetFetch
// response, whereas this needs what the coordinator has promised.
#include "checks/guarantees/memberships.h"
#include "checks/guarantees/transaction_states.h"
#include "kparse/node.h"
#include "model/network/addresses.h"

namespace kparse::model::coordinated {
namespace {

/// After other errors, such as a timeout, the commit may still be stored.
bool refuses_commit(std::int16_t error) noexcept {
  return is_fencing(error) || error == error_code::rebalance_in_progress || error == error_code::stale_member_epoch ||
         error == error_code::offset_metadata_too_large || error == error_code::invalid_commit_offset_size ||
         error == error_code::group_authorization_failed || error == error_code::topic_authorization_failed ||
         error == error_code::coordinator_load_in_progress || error == error_code::concurrent_transactions ||
         error == error_code::invalid_producer_epoch || error == error_code::producer_fenced;
}

/// Whether the capture has the requests of each member of a small classic group without static members.
bool has_all_members(const Group& group) noexcept {
  constexpr std::size_t max_members = 8;
  return group.generation > 0 && group.instances.empty() && group.listed_generation == group.generation &&
         group.members.size() <= max_members &&
         std::ranges::all_of(group.members, [](const auto& entry) { return entry.second->connection.has_value(); });
}

class Commits final : public Check {
 public:
  explicit Commits(Model& model)
      : Check(model),
        groups_(model.part<Groups>()),
        offsets_(model.part<Offsets>()),
        assignments_(model.part<Assignments>()),
        memberships_(model.part<Memberships>()),
        transactions_(model.part<TransactionStates>()),
        stored_(model),
        by_group_(model),
        ahead_(model),
        questions_(model) {
    model.listen<&Commits::on_committed, &Commits::on_fetched, &Commits::on_unanswered_request>(this);
    coordinators_.on_requests(api_key::delete_topics,
                              [this](const Request&) { topic_gone_ns_ = traffic_.now.time_ns; });
    for (const std::int16_t key : {api_key::offset_fetch, api_key::offset_delete})
      coordinators_.on_requests(key, [this](const Request& request) { on_question(request); });
    for (const std::int16_t key : {api_key::offset_fetch, api_key::offset_delete, api_key::delete_groups})
      coordinators_.on_responses(key, [this](const Response& response) { on_rows(response); });
  }

 private:
  struct Value {
    Sighting seen;
    std::int64_t offset = -1;  ///< -1 after a deletion.
    std::uint64_t metadata = 0;
    std::int32_t leader_epoch = -1;
    std::int32_t generation = -1;  ///< -1 if it is from outside the group.
    std::uint64_t owner = 0;       ///< The digest of the member id, if that member owned the partition.
    bool is_static = false, all_members = false;
  };
  struct Stored {
    Value newest;
    Value before;                ///< It counts until the marker of `fate` is written, and after an abort.
    std::shared_ptr<Fate> fate;  ///< If `newest` is from a transaction.
    SeenOffset refused;          ///< Since `newest`.
    std::int64_t producer_id = -1;
    std::int64_t unsure_until_ns = never_ns;
    std::int64_t deleted_offset = -1;
  };
  struct OfGroup {
    Ref<Partition> newest;               ///< Of its newest commit.
    std::int64_t unnamed_ns = never_ns;  ///< Of a commit by an unknown topic id, which may be that of any name.
  };
  /// A commit above the newest high watermark, which may only have been outdated.
  struct Ahead {
    Ref<Group> group;
    Ref<Server> leader;
    Sighting seen;
    std::int64_t offset = -1, end = -1;
  };
  struct Question {
    Ref<Group> group;
    bool stable = false;
    bool whole_group = false;  ///< It asks one group for all of its offsets.
  };

  void on_committed(const Committed& committed) {
    constexpr std::int64_t late_write_ns = 30 * one_second_ns;
    const OffsetCommit& commit = committed.commit;
    const Progress& progress = committed.progress;
    const Group& group = *progress.group;
    if (!coordinators_.follows(progress) || committed.connection.info->proxy_leg) return;
    Stored& stored = stored_[progress];
    stored.refused = {};
    if (refuses_commit(commit.error)) {
      stored.refused = {commit.offset, history_.here()};
      return;
    }
    if (progress.partition->topic->name.empty()) by_group_[group].unnamed_ns = traffic_.now.time_ns;
    if (!commit.answered || commit.error != 0 || !coordinators_.is_usable()) {
      stored = {};
      stored.unsure_until_ns = traffic_.now.time_ns + late_write_ns;
      return;
    }
    coordinators_.confirm(group);
    any_commit_ = true;
    by_group_[group].newest = progress.partition;
    note_ahead(committed);
    const Sighting& last = stored.newest.seen;
    const bool overlaps = last && !coordinators_.precedes(last) && !coordinators_.shares_connection(last);
    if (overlaps) stored.unsure_until_ns = std::max(stored.unsure_until_ns, traffic_.now.time_ns);
    std::shared_ptr<Fate> fate = commit.transactional ? transactions_.fate_of(commit) : nullptr;
    if (fate != stored.fate) stored.before = settled(stored, commit);
    stored.fate = std::move(fate);
    stored.producer_id = commit.producer_id;
    // OffsetCommit v0 writes to ZooKeeper.
    if (commit.first.time_ns <= stored.unsure_until_ns || commit.offset < 0 ||
        (commit.transactional ? !stored.fate : traffic_.exchange->version == 0)) {
      stored.newest = stored.before = {};
      return;
    }
    const bool by_owner =
        committed.member != nullptr && assignments_.member_with(group, *progress.partition) == committed.member;
    stored.newest = {coordinators_.here(),
                     commit.offset,
                     digest_of(commit.metadata),
                     commit.leader_epoch,
                     commit.generation,
                     by_owner ? digest_of(commit.member) : 0,
                     by_owner && !committed.member->instance.empty(),
                     has_all_members(group)};
  }

  // A producer's next transaction only begins after the markers of its previous one.
  static Value settled(const Stored& stored, const OffsetCommit& next) noexcept {
    if (!stored.fate) return stored.newest;
    if (stored.fate->state == Fate::State::aborted) return stored.before;
    return stored.fate->state == Fate::State::committed && stored.producer_id == next.producer_id ? stored.newest
                                                                                                  : Value{};
  }

  void note_ahead(const Committed& committed) {
    const Partition& partition = *committed.progress.partition;
    if (partition.high_watermark.offset < 0 || committed.commit.offset <= partition.end.offset ||
        coordinators_.age_ns({partition.high_watermark.at}) > session_ns ||
        committed.commit.offset == committed.previous)
      return;
    ahead_[partition] = {committed.progress.group,
                         partition.watermark_server,
                         {committed.commit.first, committed.connection.number},
                         committed.commit.offset,
                         partition.end.offset};
  }

  void on_fetched(const Fetched& fetched) {
    const Ahead* const found = ahead_.find(fetched.partition);
    if (found == nullptr || !coordinators_.precedes(found->seen)) return;
    const Ahead ahead = *found;
    ahead_.erase(fetched.partition);
    const std::int64_t end = fetched.result.high_watermark;
    const Connection* const committer = traffic_.find(ahead.seen.connection);
    // Another client may read from a follower that lags.
    if (fetched.result.error != 0 || end >= ahead.offset || end < ahead.end || fetched.server != ahead.leader ||
        committer == nullptr || committer->from != fetched.client || fetched.result.asked_offset < 0 ||
        !coordinators_.is_usable() || !coordinators_.saw_all(ahead.seen))
      return;
    report(row::commit_beyond_end, *ahead.group, phrase("has the high watermark ", end), ahead.seen,
           phrase("had committed offset ", ahead.offset), &fetched.partition);
  }

  void on_unanswered_request(const NoResponse& lost) {
    if (lost.exchange.api_key == api_key::offset_delete || lost.exchange.api_key == api_key::delete_groups)
      maybe_deleted_ns_ = traffic_.now.time_ns;
  }

  void on_question(const Request& request) {
    if (!any_commit_) return;
    Question& question = questions_[*traffic_.exchange];
    int names = 0;
    coordinators_.read(request, [&](const FieldValue& value) {
      if (field(value.node).mark == Mark::group) question.group = groups_.find(text(value.bytes));
      if (value.node == node::offset_fetch_request::require_stable) question.stable = value.number != 0;
      const Mark mark = field(value.node).mark;
      names += mark == Mark::group || mark == Mark::topic || mark == Mark::topic_id ? 1 : 0;
    });
    question.whole_group = names == 1;
  }

  // In all three responses, an error code ends each entry. Events lack the deletions and the leader epoch.
  void on_rows(const Response& response) {
    const Question question = questions_[*traffic_.exchange];
    const bool fetches = response.api_key == api_key::offset_fetch;
    if (!any_commit_ || (fetches && response.version == 0)) return;
    const Group* group = question.group;
    const Progress* absent = fetches && question.whole_group ? newest_of(group) : nullptr;
    PartitionRef entry;
    Value read;
    coordinators_.read(response, [&](const FieldValue& value) {
      const Mark mark = field(value.node).mark;
      const std::string_view name = field(value.node).name;
      if (mark == Mark::group) group = groups_.find(text(value.bytes));
      if (mark == Mark::topic) entry.topic = {text(value.bytes)};
      if (mark == Mark::topic_id) entry.topic = {{}, value.bytes.data()};
      if (mark == Mark::partition) entry.partition = static_cast<std::int32_t>(value.number);
      if (name == "committedOffset") read.offset = value.number;
      if (name == "committedLeaderEpoch") read.leader_epoch = static_cast<std::int32_t>(value.number);
      if (name == "metadata") read.metadata = digest_of(kept_name(text(value.bytes)));
      if (mark != Mark::error) return;
      const std::int32_t number = std::exchange(entry.partition, -1);
      if (group == nullptr) return;
      const Progress* const progress = value.number == 0 ? offsets_.find(*group, entry.topic, number) : nullptr;
      if (!fetches) return on_deleted(*group, progress, value.number);
      if (progress != nullptr) on_read(*progress, read, question.stable);
      if (progress == absent) absent = nullptr;
    });
    // A request with an empty list of topics rightly gets none.
    if (absent != nullptr && traffic_.outcome.error == 0 && !entry.topic.name.empty()) on_absent(*absent);
  }

  const Progress* newest_of(const Group* group) {
    const OfGroup* const state = group != nullptr ? by_group_.find(*group) : nullptr;
    if (state == nullptr || state->newest == nullptr || state->newest->topic->name.empty()) return nullptr;
    return offsets_.find(*group, state->newest->topic->ref(), state->newest->number);
  }

  void on_absent(const Progress& progress) {
    const Stored* const stored = stored_.find(progress);
    if (stored == nullptr || stored->fate || stored->newest.offset < 0 ||
        !coordinators_.precedes(stored->newest.seen) || !is_surprising(progress, {}, stored->newest))
      return;
    history_.report({.guarantee = &row::committed_offset,
                     .partition = progress.partition,
                     .group = progress.group->name,
                     .claim = "leaves it out of the group's offsets",
                     .evidence = stored->newest.seen.at,
                     .fact = phrase("confirmed the commit of offset ", stored->newest.offset),
                     .open = excuse::hidden | excuse::other_client});
  }

  void on_deleted(const Group& group, const Progress* progress, std::int64_t error) {
    if (error == error_code::non_empty_group || error == error_code::group_subscribed_to_topic) return;
    maybe_deleted_ns_ = traffic_.now.time_ns;
    if (error != 0) return;
    coordinators_.confirm(group);
    const auto remove = [&](const Progress& of, Stored& stored) {
      if (of.group != &group) return;
      const bool ordered = !stored.fate && coordinators_.precedes(stored.newest.seen);
      stored.deleted_offset = stored.newest.offset;
      stored.newest = {ordered ? coordinators_.here() : Sighting{}};
      stored.before = {};
      stored.fate.reset();
    };
    if (traffic_.response_key == api_key::delete_groups) return stored_.each(remove);
    if (Stored* const stored = progress != nullptr ? stored_.find(*progress) : nullptr) remove(*progress, *stored);
  }

  void on_read(const Progress& progress, const Value& read, bool stable) {
    using State = Fate::State;
    Stored* const stored = stored_.find(progress);
    if (stored == nullptr || !coordinators_.precedes(stored->newest.seen) ||
        !coordinators_.has_kept(*progress.group, stored->newest.seen))
      return;
    if (!stored->fate) return compare(progress, read, stored->newest, stable);
    Fate& fate = *stored->fate;
    const bool is_new = read.offset == stored->newest.offset;
    const bool leaked = is_new && stored->before.seen && read.offset != stored->before.offset &&
                        is_surprising(progress, read, stored->before);
    if (fate.state == State::committed) {
      // The marker follows the EndTxn response.
      if (stable || is_new || (stored->before.seen && read.offset != stored->before.offset))
        compare(progress, read, stored->newest, stable);
    } else if (fate.state == State::open && (stable || leaked)) {
      const std::string name = partition_name({progress.partition->topic->ref(), progress.partition->number});
      if (stable && read.offset < 0 && may_be_deleted(stored->newest)) return;
      fate.beyond_abort = leaked;
      fate.denial = std::make_unique<Suspicion>(
          Suspicion{&row::transactional_offset, coordinators_.here(),
                    leaked ? phrase("returned its offset ", read.offset, " for ", name, " while it was open")
                           : phrase("returned an offset for ", name, " despite requireStable while it had one pending"),
                    leaked ? excuse::other_client : Excuses{0}});
    } else if (fate.state == State::aborted && leaked) {
      report(row::transactional_offset, *progress.group, phrase("has offset ", read.offset), fate.ended,
             "aborted the transaction with that offset", progress.partition, excuse::other_client);
      stored->before = {};
    } else if (fate.state == State::aborted && stored->before.seen) {
      compare(progress, read, stored->before, stable);
    }
  }

  void compare(const Progress& progress, const Value& read, Value& known, bool stable) {
    constexpr int version_with_epoch = 5;
    std::string claim, fact;
    Sighting evidence = known.seen;
    const SeenOffset& refused = stored_[progress].refused;
    if (read.offset != known.offset && read.offset >= 0 && read.offset == refused.offset) {
      claim = phrase("has offset ", read.offset);
      fact = "refused its commit";
      evidence = {refused.at};
    } else if (read.offset != known.offset) {
      claim = read.offset == -1 ? "has no offset" : phrase("has offset ", read.offset);
      fact = known.offset < 0 ? "confirmed its deletion" : phrase("confirmed the commit of offset ", known.offset);
    } else if (known.offset >= 0 && read.metadata != known.metadata && !traffic_.connection->info->redacted) {
      claim = phrase("has offset ", read.offset);
      fact = "confirmed its commit with other metadata";
    } else if (known.leader_epoch >= 0 && read.leader_epoch != known.leader_epoch &&
               traffic_.exchange->version >= version_with_epoch) {
      claim = phrase("has offset ", read.offset, " with leader epoch ", read.leader_epoch);
      fact = phrase("confirmed its commit with leader epoch ", known.leader_epoch);
    } else {
      if (stable) renew(progress, known);
      return;
    }
    if (is_surprising(progress, read, known))
      report(row::committed_offset, *progress.group, std::move(claim), evidence, std::move(fact), progress.partition,
             excuse::other_client);
    known = {};
  }

  /// The value was still there under the partition's present owner.
  void renew(const Progress& progress, Value& known) const {
    const Member* const owner = assignments_.member_with(*progress.group, *progress.partition);
    if (owner == nullptr || owner->connection != traffic_.connection->number || !memberships_.is_alive(*owner)) return;
    known.owner = digest_of(owner->id);
    known.is_static = !owner->instance.empty();
    known.generation = owner->generation;
    known.all_members = has_all_members(*progress.group);
  }

  /// Offsets expire after a minute at the earliest, and are deleted some time after their topic.
  [[nodiscard]] bool may_be_deleted(const Value& known) const noexcept {
    return coordinators_.age_ns(known.seen) > minute_ns || maybe_deleted_ns_ >= known.seen.at.time_ns ||
           topic_gone_ns_ + minute_ns >= known.seen.at.time_ns;
  }

  /// Whether nobody can have owned the partition between the member that committed and its present owner.
  [[nodiscard]] bool has_all_owners(const Progress& progress, const Value& known) const {
    const Member* const owner =
        known.owner != 0 ? assignments_.member_with(*progress.group, *progress.partition) : nullptr;
    if (owner == nullptr || !memberships_.is_alive(*owner) || !coordinators_.is_steady(known.seen)) return false;
    // Static members replace each other without a new generation.
    const bool same = digest_of(owner->id) == known.owner && owner->departed_ns < known.seen.at.time_ns;
    if (!same && (known.is_static || !owner->instance.empty())) return false;
    return owner->generation >= known.generation && std::int64_t{owner->generation} - known.generation <= 1;
  }

  /// Whether it is unlikely that a client outside the capture has changed the offset.
  [[nodiscard]] bool is_surprising(const Progress& progress, const Value& read, const Value& known) const {
    const Group& group = *progress.group;
    const OfGroup* const state = by_group_.find(group);
    if ((state != nullptr && state->unnamed_ns > known.seen.at.time_ns) || (read.offset < 0 && may_be_deleted(known)) ||
        !coordinators_.has_kept(group, known.seen) || !coordinators_.saw_all(known.seen) ||
        coordinators_.offsets_may_change())
      return false;
    const std::int64_t age_ns = coordinators_.age_ns(known.seen);
    const bool outside = known.generation < 0 && group.members.empty();
    // A tool cannot commit for a group with members, and other members rarely do for this partition.
    if (has_all_owners(progress, known)) return true;
    // Other members would neither remove an offset nor restore a deleted one. Only a tool does.
    const Stored* const stored = stored_.find(progress);
    if (read.offset < 0 || (known.offset < 0 && stored != nullptr && read.offset == stored->deleted_offset))
      return true;
    // A server on the client's own host is mostly under test, and has no other clients.
    if (age_ns > (is_loopback(host_of(traffic_.connection->server())) ? minute_ns : one_second_ns)) return false;
    // Members on other hosts move offsets forward all the time. An empty group takes one generation.
    const bool alone =
        outside || (known.all_members && has_all_members(group) && group.generation - 2 <= known.generation);
    return alone || read.offset < known.offset;
  }

  static constexpr std::int64_t minute_ns = 60 * one_second_ns;

  const Groups& groups_;
  Offsets& offsets_;
  const Assignments& assignments_;
  const Memberships& memberships_;
  TransactionStates& transactions_;
  Slot<Progress, Stored> stored_;
  Slot<Group, OfGroup> by_group_;
  Slot<Partition, Ahead> ahead_;
  PerRequest<Question> questions_;
  bool any_commit_ = false;
  std::int64_t maybe_deleted_ns_ = never_ns, topic_gone_ns_ = never_ns;
};

}  // namespace

void follow_commits(Model& model) { model.part<Commits>(); }

}  // namespace kparse::model::coordinated
