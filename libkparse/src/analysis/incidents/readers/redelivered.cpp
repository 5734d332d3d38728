// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "model/consumers/groups.h"

namespace kparse::analysis::incidents::redelivered {
namespace {

constexpr std::int64_t longest_pause = 35 * second;  ///< By default, a lock expires after 30 s.
constexpr int failing_count = 4;                     ///< By default, the fifth delivery is the last.

/// Subject: client_id, host, topic, and the group as name.
struct Deliveries {
  static constexpr bool named_by_group = true;
  std::int64_t offsets = 0;
  Peak highest_count;

  void map(auto as) { as.sum(offsets).maximum(highest_count); }
};
constexpr SignalType<Deliveries> deliveries{"redelivered", longest_pause, 100};

class Watcher final : public Tracker, public Observer {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.events().add(*this); }

  [[nodiscard]] Wants wants() const noexcept override { return Wants::share; }

  void on_share_acquired(const ShareAcquired& acquired) override {
    if (acquired.delivery_count < 2 || acquired.first_offset < 0 || acquired.last_offset < acquired.first_offset)
      return;
    Subject subject = about(*seen_.connection);
    subject.name = model::clipped(acquired.group);
    if (const model::Partition* const partition = partitions_.of(acquired.topic, acquired.partition))
      subject.topic = partition->topic->kept();
    auto e = log_.extend(deliveries, std::move(subject), seen_.now, seen_.now);
    e.offsets = saturated_sum(e.offsets, saturated_sum(acquired.last_offset - acquired.first_offset, 1));
    e.highest_count.raise(acquired.delivery_count, seen_.now);
  }

 private:
  model::Partitions& partitions_ = model_.part<model::Partitions>();
};

void list(Facts& facts, Lines& lines) {
  for (const auto& rows : bursts_by(facts.rows(deliveries), longest_pause, by_name)) {
    const auto all = joined(rows);
    const Participants who(facts, rows);
    lines.add(who, all.highest_count >= failing_count,
              format_text(
                  "{} of {} that had been delivered before went to {} in share {}, with a delivery count of up to {}.",
                  count_text(all.offsets, "offset"), who.topics_text(), who.clients_text(), who.groups_text(),
                  all.highest_count.amount),
              "The first of these responses.");
  }
}

Definition define() {
  return {format_text(
              "A ShareFetch response has records with a delivery count above 1. Those of one share group that are at "
              "most {} apart are one line.",
              threshold_text(longest_pause)),
          format_text("A delivery count of {}.", failing_count)};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{
    "redelivered",
    Basis::statement,
    list,
    define,
    {{{"The application releases records that it cannot process.", "Its acknowledgements have the type RELEASE."},
      {"The locks expire before the consumer acknowledges.",
       "The deliveries are group.share.record.lock.duration.ms apart."}}}};

}  // namespace kparse::analysis::incidents::redelivered
