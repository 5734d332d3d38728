// SPDX-License-Identifier: MIT
// Checks the deliveries of a share group's newest records against their acknowledgements (KIP-932).
#include "checks/guarantees/memberships.h"
#include "kparse/api_key.h"

namespace kparse::model::coordinated {
namespace {

class ShareRecords final : public Check {
 public:
  explicit ShareRecords(Model& model)
      : Check(model),
        groups_(model.part<Groups>()),
        partitions_(model.part<Partitions>()),
        memberships_(model.part<Memberships>()) {
    for (const std::int16_t key :
         {api_key::alter_share_group_offsets, api_key::delete_share_group_offsets, api_key::delete_groups})
      coordinators_.on_requests(key, [this](const Request&) { shares_.clear(); });
  }

  [[nodiscard]] Wants wants() const noexcept override { return Wants::share; }
  void expire(std::int64_t /*before_ns*/) override { shares_.clear(); }

  // The leader may have reloaded the partition's state, which does not have the holders.
  void on_error(const ErrorSeen& /*error*/) override {
    if (traffic_.response_key == api_key::share_fetch || traffic_.response_key == api_key::share_acknowledge)
      shares_.clear();
  }

  void on_share_acquired(const ShareAcquired& acquired) override {
    Share* const share = share_of(acquired);
    if (share == nullptr) return;
    for (const Range& range : take(*share, acquired.first_offset, acquired.last_offset)) {
      const bool settled = range.type == accept || range.type == reject;
      const bool uncounted = range.type == release && acquired.delivery_count <= range.count;
      // A ShareFetch applies its acknowledgements first.
      const bool ordered = coordinators_.precedes(range.seen) || coordinators_.shares_connection(range.seen);
      if ((!settled && !uncounted) || !ordered || !still_holds(range)) continue;
      // A tool outside the capture can reset the offsets, but only of an empty group.
      const Excuses open = memberships_.has_stayed(*range.member, range.delivered) ? Excuses{0} : excuse::other_client;
      if (settled) {
        report(row::share_settled, *share->group, phrase("delivers offset ", range.first, " again"), range.seen,
               range.type == accept ? "confirmed that it was accepted" : "confirmed that it was rejected",
               share->partition, open);
      } else {
        report(row::delivery_count, *share->group,
               phrase("delivers offset ", range.first, " with the delivery count ", acquired.delivery_count),
               range.delivered, phrase("delivered it with ", range.count, " before it was released"), share->partition,
               open);
      }
    }
    const Sighting here = coordinators_.here();
    put(*share, {acquired.first_offset, acquired.last_offset, groups_.find(*share->group, acquired.member), here, here,
                 acquired.delivery_count, held});
  }

  void on_share_acknowledged(const ShareAcknowledged& seen) override {
    Share* const share = seen.type != renew ? share_of(seen) : nullptr;
    if (share == nullptr) return;
    const Member* const member = groups_.find(*share->group, seen.member);
    for (Range range : take(*share, seen.first_offset, seen.last_offset)) {
      if (!seen.answered || seen.error != 0 || range.type != held || !coordinators_.precedes(range.seen)) continue;
      if (range.member == member) {
        range.type = seen.type;
        range.seen = coordinators_.here();
        put(*share, range);
      } else if (still_holds(range) && is_untouched(range)) {
        report(row::one_holder, *share->group,
               phrase("lets the member ", in_quotes(seen.member), " acknowledge offset ", range.first), range.seen,
               "delivered it to " + in_quotes(range.member->id), share->partition);
      }
    }
  }

 private:
  static constexpr std::int8_t held = -1, accept = 1, release = 2, reject = 3, renew = 4;
  static constexpr std::size_t max_shares = 256, max_ranges = 64;

  struct Range {
    std::int64_t first = 0, last = 0;
    Ref<Member> member;
    Sighting delivered, seen;  ///< The latter has set `type`.
    std::int16_t count = 0;
    std::int8_t type = held;
  };
  struct Share {
    Ref<Group> group;
    Ref<Partition> partition;
    Ref<Server> leader;
    std::map<std::int64_t, Range> ranges;  ///< By their last offset.
  };

  template <class Event>
  Share* share_of(const Event& event) {
    if (!coordinators_.is_usable() || event.first_offset > event.last_offset) return nullptr;
    const Group* const group = groups_.find(event.group);
    const Partition* const partition = group != nullptr ? partitions_.of(event.topic, event.partition) : nullptr;
    if (partition == nullptr) return nullptr;
    const std::pair key(group->index, partition->index);
    if (shares_.size() >= max_shares && !shares_.contains(key)) return nullptr;
    Share& share = shares_[key];
    if (share.leader != traffic_.connection->to) share = {group, partition, traffic_.connection->to, {}};
    return &share;
  }

  /// Removes these offsets, and returns what was known of them.
  static std::vector<Range> take(Share& share, std::int64_t first, std::int64_t last) {
    std::vector<Range> taken;
    for (auto next = share.ranges.lower_bound(first); next != share.ranges.end() && next->second.first <= last;) {
      Range& part = taken.emplace_back(next->second);
      if (part.first < first) share.ranges.emplace(first - 1, part).first->second.last = first - 1;
      if (part.last > last) {
        next->second.first = last + 1;
      } else {
        next = share.ranges.erase(next);
      }
      part.first = std::max(part.first, first);
      part.last = std::min(part.last, last);
    }
    while (share.ranges.size() > max_ranges) share.ranges.erase(share.ranges.begin());
    return taken;
  }
  static void put(Share& share, const Range& range) {
    if (range.member != nullptr) share.ranges.emplace(range.last, range);
  }

  /// Once the member has gone quiet, a reset of the offsets is too likely even for a notice.
  [[nodiscard]] bool still_holds(const Range& range) const {
    const Connection* const on = traffic_.find(range.seen.connection);
    return on != nullptr && traffic_.is_open(*on) && range.member->state == Member::State::admitted &&
           range.member->departed_ns < range.seen.at.time_ns &&
           coordinators_.age_ns({{on->last_response_ns}}) < session_ns && coordinators_.is_steady(range.seen) &&
           coordinators_.saw_all(range.delivered);
  }
  /// Once the holder or the expiry of its lock has finished a record, any acknowledgement of it succeeds.
  [[nodiscard]] bool is_untouched(const Range& range) const noexcept {
    const Connection* const on = traffic_.find(range.seen.connection);
    return on != nullptr && History::is_before(on->last_request, range.seen.at) &&
           coordinators_.age_ns(range.seen) < one_second_ns;
  }

  const Groups& groups_;
  Partitions& partitions_;
  const Memberships& memberships_;
  std::map<std::pair<std::uint32_t, std::uint32_t>, Share> shares_;
};

}  // namespace

void follow_share_records(Model& model) { model.part<ShareRecords>(); }

}  // namespace kparse::model::coordinated
