// SPDX-License-Identifier: MIT
// hot-partition: one partition gets far more records than the others of its topic, and more than it did before.
#include <algorithm>
#include <map>
#include <vector>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/saturate.h"
#include "model/partitions.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace hot_partition_detail {
namespace {

/// Subject: topic, number, name (as in signals::written). total: the partition's records. count: the topic's. value:
/// the topic's partitions. peak: windows. note: the host of the main producer. clients: its client id.
constexpr SignalType skewed{"skewed", 3 * second, 1'000};
constexpr std::int64_t least_window = second, longest_window = 10 * second;
constexpr std::int64_t least_records = 30;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_sent, &Watcher::on_fetched, &Watcher::on_joined);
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
    Slot written;
    TopicKept name;
  };

  void on_sent(const model::BatchSent& b) {
    if (b.sequence != Sequence::repeated)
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
      topic.written = log_.slot(signals::written, {.name = std::string(source), .topic = topic.name});
    }
    // With sampled series, a window is a whole number of their intervals.
    Stamp since = seen_.now;
    since.time_ns -= seen_.sample_ns;
    Episode& written = log_.extend(topic.written, since, seen_.now);
    written.total = saturated_sum(written.total, records);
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

  /// Up to a quarter of the partitions can be hot together.
  void judge_window(Topic& topic, std::string_view source) {
    std::ranges::sort(topic.active, std::greater(),
                      [](const Partition* p) { return std::pair(p->records, p->number); });
    const std::size_t all = topic.partitions.size();
    std::size_t hot = 0;
    auto rest = static_cast<double>(topic.records);
    for (std::size_t n = 1; n <= std::min(topic.active.size(), std::max<std::size_t>(all / 4, 1)) && n < all; ++n) {
      const auto records = static_cast<double>(topic.active[n - 1]->records);
      rest -= records;
      if (2 * records >= least_records && records >= 4 * rest / static_cast<double>(all - n)) hot = n;
    }
    for (std::size_t i = 0; i < hot; ++i) add_window(topic, *topic.active[i], source);
  }

  void add_window(const Topic& topic, const Partition& top, std::string_view source) {
    Episode& e = log_.extend(skewed, {.name = std::string(source), .topic = topic.name, .number = top.number},
                             topic.window, seen_.now);
    if (e.count == 0) e.first = top.first;  // The window may have begun seconds before the skew.
    e.total = saturated_sum(e.total, top.records);
    e.count += static_cast<std::uint64_t>(topic.records);
    e.value = static_cast<std::int64_t>(topic.partitions.size());
    raise_peak(e, e.peak + 1, seen_.now);
    if (top.producer == nullptr) return;
    e.note = top.producer->host;
    e.clients = SmallSet<std::string>(1);
    e.clients.add(top.producer->id);
  }

  model::Slot<model::Topic, Topic> produced_{model_}, fetched_{model_};
};

/// How the topic did at other times.
struct Baseline {
  double seconds = 0, rate = 0;
  double skewed = 0;  ///< The seconds in which one of its partitions was hot.
  int repeats = 0;    ///< How often the same partition was hot.
  double rivals = 0;  ///< The records that other partitions got while they were hot.

  [[nodiscard]] bool known() const noexcept { return seconds >= 5 && rate > 0; }
};

Baseline baseline_of(Facts& facts, const Row& hot) {
  const auto same_view = [&](const Row& row) {
    return row.subject->topic == hot.subject->topic && row.subject->name == hot.subject->name;
  };
  Baseline baseline{.seconds = -hot.period().length()};
  double records = -static_cast<double>(hot.count);
  for (const Row* row : facts.rows(signals::written, same_view)) {
    records += static_cast<double>(row->total);
    baseline.seconds += row->period().length();
  }
  if (baseline.seconds > 0) baseline.rate = records / baseline.seconds;
  for (const Row* row : facts.rows(skewed, same_view)) {
    if (row->period().overlap(hot.period()) >= row->period().length() / 2) continue;
    baseline.skewed += row->period().length();
    if (row->subject->number != hot.subject->number) baseline.rivals += static_cast<double>(row->total);
    if (row->subject->number == hot.subject->number && row->period().length() >= 8) ++baseline.repeats;
  }
  return baseline;
}

/// Producers and consumers show the same partition, and may name its topic differently.
bool same_partition(const Facts& facts, const Row& a, const Row& b) {
  const TopicLabel x = facts.topic(*a.subject), y = facts.topic(*b.subject);
  return a.subject->number == b.subject->number &&
         (x.shown() == y.shown() || (a.subject->name != b.subject->name && (x.name.empty() || y.name.empty())));
}

void describe(Facts& facts, const RowList& rows, std::vector<Candidate>& found) {
  const double longest = joined(rows).period().length();
  const Row& hot = **std::ranges::max_element(rows, {}, [&](const Row* row) {
    return std::tuple(!facts.topic(*row->subject).name.empty(), row->period().length() >= 0.9 * longest, row->value,
                      !row->note.empty());
  });
  const TopicLabel topic = facts.topic(*hot.subject);
  const std::int32_t partition = hot.subject->number;
  const double rate = static_cast<double>(hot.total) / hot.period().length();
  const Baseline usual = baseline_of(facts, hot);
  const double rise = usual.known() ? static_cast<double>(hot.count) / hot.period().length() / usual.rate : 0;
  // The keys have changed: the topic was balanced, and now this partition has far more than its usual share.
  const bool shifted = usual.known() && usual.skewed < usual.seconds / 5 && hot.total >= 100 &&
                       rate >= 2.5 * usual.rate / static_cast<double>(std::max<std::int64_t>(hot.value, 1));
  const timeline::PartitionLag* const lag = facts.worst_lag(hot.period(), [&](const timeline::PartitionLag& l) {
    return facts.partition_of(l) == fmt::format("{}-{}", topic.shown(), partition);
  });
  // A consumer that keeps up still lags by its commit interval, which is 5 s by default.
  const bool lagging = lag != nullptr && lag->peak >= 100 && static_cast<double>(lag->peak) >= 8 * rate;
  // Without a past, only its peers can show it: they have keys too, but a small part of the records.
  const double share = static_cast<double>(hot.total) / static_cast<double>(std::max<std::uint64_t>(hot.count, 1));
  const bool dominant =
      !usual.known() && !topic.name.empty() && hot.value >= 4 && rate >= 20 && share >= 0.7 && share < 1;
  // A sticky partitioner fills one partition after the other, and some topics always have one key.
  const bool taking_turns = usual.rivals >= static_cast<double>(hot.total) / 2;
  if (topic.name.starts_with("__") || (taking_turns && (rise < 1.5 || usual.skewed > usual.seconds / 2)) ||
      (rise < 1.5 && !shifted && !lagging && !dominant))
    return;

  Candidate incident = candidate("hot-partition", hot);
  incident.ongoing = facts.near_end(hot.last.time_ns, 3 * second);
  incident.culprit = {.topic = topic.shown(), .partition = partition};
  for (const Row* row : rows) {
    if (row->note.empty() || row->clients.items().empty()) continue;
    incident.culprit.address = row->note;
    incident.culprit.client_id = *row->clients.items().begin();
  }
  incident.summary = fmt::format(
      "{}-{} was hot: it got {:.0f} % of the topic's captured records ({} partitions seen), {:.0f} per second{}.",
      topic.shown(), partition, 100 * share, hot.value, rate,
      incident.culprit.address.empty()
          ? ""
          : ", mostly from " + client_name(incident.culprit.client_id, incident.culprit.address));
  if (rise >= 1.5) incident.summary += fmt::format(" The topic got {:.1f} times its usual rate.", rise);
  incident.evidence = {{hot.first, "The skew begins."},
                       {hot.last, incident.ongoing ? "The skew continues." : "The skew ends."}};
  if (lag != nullptr) {
    const std::string& member = lag->client_id.empty() ? lag->group : lag->client_id;
    incident.summary +=
        fmt::format(" {} fell {} behind on it.", member, plural(static_cast<std::uint64_t>(lag->peak), "record"));
    incident.evidence.push_back({lag->at, fmt::format("The peak of group {}'s lag.", lag->group)});
    incident.affected = {member};
  }
  incident.next = fmt::format(
      "Look for a dominant key in partition {0} (kparse records --topic {1} -p {0}), and check the producer's "
      "partitioner.",
      partition, topic.shown());
  if (topic.name.empty()) {
    // No client writes or reads Kafka's own topics.
    const auto reads_it = [&](const Row* row) { return row->subject->topic == hot.subject->topic; };
    if (incident.culprit.address.empty() && std::ranges::none_of(facts.rows(signals::receiving), reads_it)) return;
    incident.doubt =
        "The capture does not name the topic, and Kafka's own topics are skewed by design. --topic-ids FILE would "
        "settle it.";
  } else if (usual.repeats >= 2) {
    incident.doubt =
        fmt::format("It was hot {} times, as with a periodic job. A capture of a healthy period would settle it.",
                    usual.repeats + 1);
  } else if (taking_turns) {
    incident.doubt =
        "Other partitions were hot at other times, as with a sticky partitioner. The records' keys would settle it.";
  } else if (rise < 1.5 && !shifted) {
    incident.doubt =
        "The capture has no period in which the topic was balanced, so the skew may be normal. A longer capture would "
        "settle it.";
  }
  // The records that the capture lacks may be those of the other partitions.
  if (share < 0.5 && (facts.drops_packets() || facts.cuts_packets())) return;
  const auto same = [&](const Candidate& other) {
    return other.cause == incident.cause && other.culprit == incident.culprit;
  };
  if (usual.repeats < 2 || std::ranges::none_of(found, same)) found.push_back(std::move(incident));
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const RowList suspects =
      facts.suspects(skewed, [](const Row& row) { return row.period().length() >= 8 && row.peak >= 4; });
  for (const RowList& rows : bursts(suspects, 0, [&](const Row&a, const Row&b) { return same_partition(facts, a, b); }))
    describe(facts, rows, found);
}

}  // namespace
}  // namespace hot_partition_detail

const Detector hot_partition{start<hot_partition_detail::Watcher>,
                             hot_partition_detail::judge,
                             Fault::hot_partition,
                             Detector::Scope::cluster,
                             {hot_partition_detail::skewed.name, signals::written.name}};

}  // namespace kparse::analysis::incidents
