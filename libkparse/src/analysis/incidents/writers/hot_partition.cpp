// SPDX-License-Identifier: MIT
// hot-partition: one partition gets far more records than the others of its topic. Many topics are skewed by design, so
// the topic must also be busier than usual, or have been balanced, or have a consumer that lags on that partition.
// If the capture has no other time to compare with, an extreme skew is enough.
#include "analysis/incidents/detector.h"
#include "model/producers/sequences.h"

namespace kparse::analysis::incidents::hot_partition {
namespace {

constexpr std::int64_t least_window = second;         ///< Partitions are compared in windows that hold several batches
constexpr std::int64_t least_records = 30;            ///< and enough records for a ratio.
constexpr std::int64_t longest_window = 10 * second;  ///< A topic that needs longer is too quiet to be hot.
constexpr int least_skew = 4;           ///< Times the mean of the other partitions. Hashing few keys gives less.
constexpr int most_hot_divisor = 4;     ///< At most a quarter of the partitions is hot, so that the rest is a baseline.
constexpr double least_length_s = 8;    ///< A sticky partitioner usually moves on sooner,
constexpr int least_windows = 4;        ///< and one large batch can dominate a window or two.
constexpr double least_baseline_s = 5;  ///< Less traffic at other times gives no usual rate.
constexpr double least_rise = 1.5;      ///< The rate of a steady topic varies by less than this factor.
constexpr int balanced_divisor = 5;     ///< A topic that was skewed for less than a fifth of the time was balanced.
constexpr double least_shift = 2.5;     ///< Times its usual share. Chance gives a partition of such a topic less.
constexpr int many_records = 100;       ///< Fewer records, in a shift or as lag, are read in one poll.
constexpr double least_lag_s = 8;       ///< A consumer that keeps up still lags by its commit interval, 5 s by default.
constexpr double dominant_share = 0.7;  ///< Without a usual rate, the skew must be extreme,
constexpr int dominant_partitions = 4;  ///< among enough partitions to rule out chance,
constexpr double dominant_rate = 20;    ///< with enough records a second to matter.
constexpr double least_lossy_share = 0.5;  ///< Below this share, the capture's own losses may explain the skew.

/// Subject: topic, the partition as number, and name as in signals::written.
struct Skew {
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
    Stamp first = {};  ///< Of its first record in the current window.
  };
  struct Topic {
    std::map<std::int32_t, Partition> partitions;
    std::vector<Partition*> active;  ///< In the current window.
    Stamp window;
    std::int64_t newest_ns = 0;
    std::int64_t records = 0;
    TrackOf<signals::Writes> written;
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
    if (!topic.written) {
      topic.name = partition.topic->kept();
      topic.written =
          log_.track(signals::written, {.name = std::string(source), .topic = topic.name, .cluster = here()});
    }
    // With sampled series, a window is a whole number of their intervals.
    Stamp since = seen_.now;
    since.time_ns -= seen_.sample_ns;
    auto written = log_.extend(topic.written, since, seen_.now);
    written.records = saturated_sum(written.records, records);
    const std::int64_t age = seen_.now.time_ns - topic.window.time_ns, longest = longest_window + 2 * seen_.sample_ns;
    const bool complete = age >= least_window - seen_.sample_ns && topic.records >= least_records &&
                          !seen_.in_one_sample(topic.newest_ns, seen_.now.time_ns);
    topic.newest_ns = seen_.now.time_ns;
    if (topic.active.empty() || age > longest || complete) {
      if (!topic.active.empty() && age <= longest) judge_window(topic, source);
      for (Partition* active : topic.active) active->records = active->lead = 0;
      topic.active.clear();
      topic.records = 0;
      topic.window = seen_.now;
    }
    if (p.records == 0) {
      topic.active.push_back(&p);
      p.first = seen_.now;
    }
    p.records = saturated_sum(p.records, records);
    topic.records = saturated_sum(topic.records, records);
    if (producer == nullptr) return;
    p.lead += p.producer == producer ? records : -records;
    if (p.lead >= 0) return;
    p.producer = producer;
    p.lead = -p.lead;
  }

  void judge_window(Topic& topic, std::string_view source) {
    std::ranges::sort(topic.active, std::greater(),
                      [](const Partition* p) { return std::pair(p->records, p->number); });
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

  void add_window(const Topic& topic, const Partition& top, std::string_view source) {
    auto e =
        log_.extend(skewed, {.name = std::string(source), .topic = topic.name, .number = top.number, .cluster = here()},
                    topic.window, seen_.now);
    if (e.topic_records == 0) e.first = top.first;  // The window may have begun seconds before the skew.
    e.records = saturated_sum(e.records, top.records);
    e.topic_records += static_cast<std::uint64_t>(topic.records);
    e.partitions = static_cast<std::int64_t>(topic.partitions.size());
    e.windows.raise(e.windows + 1, seen_.now);
    if (top.producer == nullptr) return;
    e.producer_host = top.producer->host;
    e.producer_id = Names(1);
    e.producer_id.add(top.producer->id);
  }

  model::Slot<model::Topic, Topic> produced_{model_}, fetched_{model_};
};

/// How the topic did at other times.
struct Baseline {
  double seconds = 0, rate = 0;
  double skewed = 0;  ///< The seconds in which one of its partitions was hot.
  int times_hot = 1;  ///< How often the same partition was hot, this time included.
  double rivals = 0;  ///< The records that other partitions got while they were hot.

  [[nodiscard]] bool known() const noexcept { return seconds >= least_baseline_s && rate > 0; }
};

Baseline baseline_of(Facts& facts, const Row<Skew>& hot) {
  const auto same_view = [&](const auto& row) {
    return row.subject->topic == hot.subject->topic && row.subject->name == hot.subject->name;
  };
  Baseline baseline{.seconds = -hot.length()};
  double records = -static_cast<double>(hot.topic_records);
  for (const auto* row : facts.rows(signals::written, same_view)) {
    records += static_cast<double>(row->records);
    baseline.seconds += row->length();
  }
  if (baseline.seconds > 0) baseline.rate = records / baseline.seconds;
  for (const auto* row : facts.rows(skewed, same_view)) {
    if (hot.covers_half_of(*row)) continue;
    baseline.skewed += row->length();
    if (row->subject->number != hot.subject->number) baseline.rivals += static_cast<double>(row->records);
    if (row->subject->number == hot.subject->number && row->length() >= least_length_s) ++baseline.times_hot;
  }
  return baseline;
}

/// Producers and consumers show the same partition, and may name its topic differently.
bool same_partition(const Facts& facts, const Row<Skew>& a, const Row<Skew>& b) {
  const TopicLabel x = facts.topic(*a.subject), y = facts.topic(*b.subject);
  return a.subject->number == b.subject->number &&
         (x.shown() == y.shown() || (a.subject->name != b.subject->name && (x.name.empty() || y.name.empty())));
}

void describe(Facts& facts, const RowList<Skew>& rows, std::vector<Candidate>& found) {
  constexpr double nearly_all = 0.9;  // Producers and consumers show one skew at slightly different times.
  const double longest = joined(rows).length();
  const auto& hot = largest(rows, [&](const auto* row) {
    return std::tuple(!facts.topic(*row->subject).name.empty(), row->length() >= nearly_all * longest, row->partitions,
                      !row->producer_host.empty());
  });
  const TopicLabel topic = facts.topic(*hot.subject);
  const std::int32_t partition = hot.subject->number;
  const double rate = static_cast<double>(hot.records) / hot.length();
  const Baseline usual = baseline_of(facts, hot);
  const double rise = usual.known() ? static_cast<double>(hot.topic_records) / hot.length() / usual.rate : 0;
  // The keys have changed: the topic was balanced, and now this partition has far more than its usual share.
  const bool shifted =
      usual.known() && usual.skewed < usual.seconds / balanced_divisor && hot.records >= many_records &&
      rate >= least_shift * usual.rate / static_cast<double>(std::max<std::int64_t>(hot.partitions, 1));
  const timeline::PartitionLag* const lag = facts.worst_lag(hot.period(), [&](const timeline::PartitionLag& l) {
    return facts.partition_of(l) == fmt::format("{}-{}", topic.shown(), partition);
  });
  const bool lagging =
      lag != nullptr && lag->peak >= many_records && static_cast<double>(lag->peak) >= least_lag_s * rate;
  // Without a usual rate, only the other partitions can show it: they get records too, but few.
  const double share =
      static_cast<double>(hot.records) / static_cast<double>(std::max<std::uint64_t>(hot.topic_records, 1));
  const bool dominant = !usual.known() && !topic.name.empty() && hot.partitions >= dominant_partitions &&
                        rate >= dominant_rate && share >= dominant_share && share < 1;
  const bool as_usual =
      usual.known() && rate < least_rise * usual.rate / static_cast<double>(std::max<std::int64_t>(hot.partitions, 1));
  // A sticky partitioner fills one partition after the other, and some topics always have one key.
  const bool taking_turns = usual.rivals >= static_cast<double>(hot.records) / 2;
  if (topic.name.starts_with("__") || as_usual ||
      (taking_turns && (rise < least_rise || usual.skewed > usual.seconds / 2)) ||
      (rise < least_rise && !shifted && !lagging && !dominant))
    return;

  Candidate incident = candidate(facts, "hot-partition", {&hot});
  incident.ongoing = facts.near_end(hot.last.time_ns, skewed.join_ns);
  incident.waited = rise < least_rise && !shifted;  // Its share may be large only because the others get little.
  incident.culprit = {.topic = topic.shown(), .partition = partition};
  for (const auto* row : rows) {
    if (row->producer_host.empty() || row->producer_id.items().empty()) continue;
    incident.culprit.address = row->producer_host;
    incident.culprit.client_id = *row->producer_id.items().begin();
  }
  incident.summary = fmt::format(
      "{}-{} was hot: it got {:.0f} % of the topic's captured records ({} partitions seen), {:.0f} per second{}.",
      topic.shown(), partition, 100 * share, hot.partitions, rate,
      incident.culprit.address.empty()
          ? ""
          : ", mostly from " + client_name(incident.culprit.client_id, incident.culprit.address));
  if (rise >= least_rise) incident.summary += fmt::format(" The topic got {:.1f} times its usual rate.", rise);
  incident.evidence = {{hot.first, "The skew begins."},
                       {hot.last, incident.ongoing ? "The skew continues." : "The skew ends."}};
  if (lag != nullptr) {
    const std::string& member = lag->client_id.empty() ? lag->group : lag->client_id;
    incident.summary +=
        fmt::format(" {} fell {} behind on it.", member, plural(static_cast<std::uint64_t>(lag->peak), "offset"));
    incident.evidence.push_back({lag->at, fmt::format("The peak of group {}'s lag.", lag->group)});
    incident.affected = {member};
  }
  incident.next = fmt::format("List its records (kparse records --topic {} -p {}).", topic.shown(), partition);
  // Skip an unnamed topic that no client writes or reads: it is likely one of Kafka's own.
  const auto reads_it = [&](const auto* row) { return row->subject->topic == hot.subject->topic; };
  if (topic.name.empty() && incident.culprit.address.empty() &&
      std::ranges::none_of(facts.rows(signals::receiving), reads_it))
    return;
  const bool unusual = usual.times_hot < least_repeats && !taking_turns && (rise >= least_rise || shifted);
  incident.prove_if(unusual && !topic.name.empty(), Proof::count,
                    topic.name.empty()
                        ? "The topic has no name here (see --topic-ids), and Kafka's own are skewed by design."
                        : "The capture does not show that this skew is unusual for the topic.");
  if (share < least_lossy_share && (facts.drops_packets() || facts.cuts_packets())) return;
  const auto same = [&](const Candidate& other) {
    return other.cause == incident.cause && other.culprit == incident.culprit;
  };
  if (usual.times_hot < least_repeats || std::ranges::none_of(found, same)) found.push_back(std::move(incident));
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const auto suspects = facts.suspects(
      skewed, [](const auto& row) { return row.length() >= least_length_s && row.windows >= least_windows; });
  for (const auto& rows : bursts(suspects, 0, [&](const auto&a, const auto&b) { return same_partition(facts, a, b); }))
    describe(facts, rows, found);
}

}  // namespace

const Detector detector{
    start<Watcher>, judge, Fault::hot_partition, Scope::cluster, {skewed.name, signals::written.name}};

}  // namespace kparse::analysis::incidents::hot_partition
