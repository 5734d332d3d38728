// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "base/support/sort_rows.h"
#include "model/producers/sequences.h"

namespace kparse::analysis::incidents::hot_partition {
namespace {

constexpr std::int64_t least_window = second;         ///< Partitions are compared in windows that hold several batches
constexpr std::int64_t least_records = 30;            ///< and enough records for a ratio.
constexpr std::int64_t longest_window = 10 * second;  ///< A topic that needs longer is too quiet to be hot.
constexpr int least_skew = 4;        ///< Times the mean of the other partitions. Hashing few keys gives less.
constexpr int most_hot_divisor = 4;  ///< At most a quarter of the partitions is hot, so that the rest is a baseline.
constexpr std::int64_t least_time = 8 * second;  ///< A sticky partitioner usually moves on sooner,
constexpr int least_windows = 4;                 ///< and one large batch can dominate a window or two.
constexpr int failing_percent = 90, failing_partitions = 4, failing_rate = 20;  ///< Less may be chance, or harmless.

/// Subject: topic, the partition as number, and as name how its records were seen, "produced" or "fetched".
struct Skew {
  static constexpr bool numbered_by_partition = true;
  std::uint64_t topic_records = 0;
  std::int64_t records = 0, partitions = -1;  ///< The hot partition's records, and the topic's partitions.
  Peak windows;
  std::string producer_host;
  Names producer_id;  ///< Of the main producer.
  void map(auto as) {
    as.counter(topic_records).sum(records).newest(partitions).maximum(windows).label(producer_host).names(producer_id);
  }
};
constexpr SignalType<Skew> skewed{"skewed", 3 * second, 1'000};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_stored, &Watcher::on_fetched, &Watcher::on_joined>(this);
  }

 private:
  struct Partition {
    std::int32_t number = 0;
    std::int64_t records = 0;          ///< In the current window.
    model::Ref<Client> producer = {};  ///< The one with most of the records, if any has (Boyer-Moore majority vote).
    std::int64_t lead = 0;
    std::int64_t total = 0;
    std::int64_t total_when_hot = 0, topic_total_when_hot = 0;  ///< At the end of its newest hot window.
    Stamp first = {};                                           ///< Of its first record in the current window.
  };
  struct Topic {
    std::map<std::int32_t, Partition> partitions;
    std::vector<Partition*> active;  ///< In the current window.
    Stamp window;
    std::int64_t newest_ns = 0;
    std::int64_t records = 0, total = 0;  ///< In the current window, and in all.
    TopicKept name;
  };

  void on_stored(const model::Stored& b) {
    add(produced_[*b.partition.topic], b.partition, "produced", b.records, b.client);
  }

  // Followers and consumers see how far partitions grow, also those that are written to elsewhere.
  void on_fetched(const model::Fetched& f) {
    if (f.result.error == 0 && f.exchange != nullptr && f.exchange->purpose != Purpose::controller)
      add(fetched_[*f.partition.topic], f.partition, "fetched", f.growth, nullptr);
  }

  void on_joined(const model::TopicsJoined& joined) {
    for (auto* topics : {&produced_, &fetched_})
      if (topics->find(joined.kept) == nullptr) (*topics)[joined.kept] = std::move((*topics)[joined.merged]);
  }

  void add(Topic& topic, const model::Partition& partition, std::string_view source, std::int64_t records,
           const Client* producer) {
    Partition& p = topic.partitions.try_emplace(partition.number, Partition{.number = partition.number}).first->second;
    if (records == 0) return;
    // With sampled series, a window is a whole number of their intervals.
    const std::int64_t age = seen_.now.time_ns - topic.window.time_ns, longest = longest_window + 2 * seen_.sample_ns;
    const bool complete = age >= least_window - seen_.sample_ns && topic.records >= least_records &&
                          !seen_.in_one_sample(topic.newest_ns, seen_.now.time_ns);
    topic.newest_ns = seen_.now.time_ns;
    if (topic.active.empty() || age > longest || complete) {
      if (!topic.active.empty() && age <= longest) compare_window(topic, source);
      for (Partition* active : topic.active) active->records = active->lead = 0;
      topic.active.clear();
      topic.records = 0;
      topic.window = seen_.now;
      topic.name = partition.topic->kept();
    }
    if (p.records == 0) {
      topic.active.push_back(&p);
      p.first = seen_.now;
    }
    p.records = saturated_sum(p.records, records);
    topic.records = saturated_sum(topic.records, records);
    p.total = saturated_sum(p.total, records);
    topic.total = saturated_sum(topic.total, records);
    if (producer == nullptr) return;
    p.lead += p.producer == producer ? records : -records;
    if (p.lead >= 0) return;
    p.producer = producer;
    p.lead = -p.lead;
  }

  void compare_window(Topic& topic, std::string_view source) {
    sort_rows(topic.active, std::greater(), [](const Partition* p) { return std::pair(p->records, p->number); });
    const std::size_t all = topic.partitions.size();
    std::size_t hot = 0;
    auto rest = static_cast<double>(topic.records);
    for (std::size_t n = 1;
         n <= std::min(topic.active.size(), std::max<std::size_t>(all / most_hot_divisor, 1)) && n < all; ++n) {
      const auto records = static_cast<double>(topic.active[n - 1]->records);
      rest -= records;
      if (2 * records >= least_records && records >= least_skew * rest / static_cast<double>(all - n)) hot = n;
    }
    for (std::size_t i = 0; i < hot; ++i) add_window(topic, *topic.active[i], source);
  }

  void add_window(const Topic& topic, Partition& top, std::string_view source) {
    auto e =
        log_.extend(skewed, {.name = std::string(source), .topic = topic.name, .number = top.number, .cluster = here()},
                    topic.window, seen_.now);
    const bool is_first = e.topic_records == 0;
    if (is_first) e.first = top.first;  // The window may have begun seconds before the skew.
    // The figures include the windows between the hot ones.
    e.records = saturated_sum(e.records, is_first ? top.records : top.total - top.total_when_hot);
    e.topic_records += static_cast<std::uint64_t>(is_first ? topic.records : topic.total - top.topic_total_when_hot);
    top.total_when_hot = top.total;
    top.topic_total_when_hot = topic.total;
    e.partitions = static_cast<std::int64_t>(topic.partitions.size());
    e.windows.raise(e.windows + 1, seen_.now);
    if (top.producer == nullptr) return;
    e.producer_host = top.producer->host;
    e.producer_id = Names(1);
    e.producer_id.add(top.producer->id);
  }

  model::Slot<model::Topic, Topic> produced_{model_}, fetched_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto lasts = [](const Row<Skew>& row) {
    const bool has_most = 2 * static_cast<double>(row.records) > static_cast<double>(row.topic_records);
    return row.windows >= least_windows && length_ns(row) >= least_time && has_most;
  };
  const auto key = [&](const AnyRow& row) { return partition_text(facts, *row.subject); };
  std::map<std::string, std::set<std::int32_t>> hot;  // A sticky partitioner fills one after the other.
  for (const AnyRow* row : facts.rows(skewed, lasts))
    hot[facts.topic(*row->subject).shown()].insert(row->subject->number);
  for (const auto& rows : bursts_by(facts.rows(skewed, lasts), 0, key)) {
    // Writes and high watermarks may show the same records.
    const auto& row =
        largest(rows, [](const Skew* skew) { return std::pair(!skew->producer_host.empty(), skew->records); });
    Participants who(facts, {&row});
    if (!row.producer_host.empty()) {
      who.hosts.insert(row.producer_host);
      who.clients.insert(model::client_label(only(row.producer_id.items()), row.producer_host));
    }
    const auto records = static_cast<double>(row.records);
    const bool is_extreme = 100 * records >= failing_percent * static_cast<double>(row.topic_records) &&
                            row.partitions >= failing_partitions && records >= failing_rate * row.length();
    lines
        .add(who, is_extreme && hot[who.topics_text()].size() == 1,
             format_text("{} got {} of the {} that were added to the {} of its topic seen here.", who.partitions_text(),
                         human_share(static_cast<std::uint64_t>(row.records), row.topic_records),
                         plural(row.topic_records, "record"), count_text(row.partitions, "partition")),
             "The first of its records.")
        .parties.shared = true;
  }
}

Definition define() {
  return {
      format_text("The records that are written to a topic, and apart from them the growth of its high watermarks, are "
                  "counted in "
                  "windows of at least {} and {} records. In {} windows over {}, at most {} apart, a partition gets {} "
                  "times the mean of the others. It gets most of the records of that whole time.",
                  threshold_text(least_window), least_records, least_windows, threshold_text(least_time),
                  threshold_text(skewed.join_ns), least_skew),
      format_text(
          "It gets {} % of the records of {} or more partitions, and {} records a second. No other partition of the"
          " topic has such a line.",
          failing_percent, failing_partitions, failing_rate)};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::cluster, {skewed.name}};
const Kind kind{"hot-partition",
                Basis::timing,
                list,
                define,
                {{{"One key is very common.", "Count the keys with kparse records."},
                  {"The producer chooses the partition itself, or its keys are constant.",
                   "All records of one client go there."}}}};

}  // namespace kparse::analysis::incidents::hot_partition
