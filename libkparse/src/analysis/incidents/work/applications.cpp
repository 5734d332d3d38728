// SPDX-License-Identifier: MIT
// Adds up the work and the waits of each application.
// A wait is long from least_stall_s on, or from least_trouble_s for rebalances, transactions and unread records.
// Shorter waits count if they fill half of the capture. The delay is a mean age, so a request that is stuck throughout
// 30 s gives 15 s. It is null if no wait was long and it is below noticeable_s.
#include "analysis/incidents/detector.h"
#include "analysis/incidents/network/stuck_streams.h"
#include "analysis/incidents/readers/signals.h"
#include "analysis/incidents/work/directory.h"
#include "analysis/incidents/work/signals.h"
#include "analysis/incidents/work/work.h"

namespace kparse::analysis::incidents::work {
namespace {

constexpr std::uint64_t failing_divisor = 10;  ///< An election makes less than a tenth of the attempts fail.
constexpr double least_trouble_s = 4;          ///< Clients often wait for less as they start: a new group takes 3 s.
constexpr double least_stall_s = 2;            ///< Only rebalances and transactions take this long by design.
constexpr double noticeable_s = 0.1;           ///< A lower mean age would look like an all-clear, but is only a bound.
constexpr std::int64_t recovery_time = 60 * second;  ///< A client that still fails has tried again by then.

/// What the longest wait of a request shows. The arguments are the API, the time and the server.
std::string_view request_wait_format(Waiting reason) {
  switch (reason) {
    case Waiting::network:
      return "{0} took {1}, mostly on the way to or from {2}";
    case Waiting::throttle:
      return "{0} was held for {1} under a throttle of {2}";
    case Waiting::itself:
      return "{0} took {1}, while the client had a full TCP window or paused in its request to {2}";
    case Waiting::unanswered:
      return "{0} had no response from {2} for {1}";
    case Waiting::transaction:
    case Waiting::refused:
      return "{0} was retried for {1} after errors from {2}";
    default:
      return "{0} waited {1} for {2}";
  }
}

class Accounting {
 public:
  explicit Accounting(Facts& facts) : facts_(facts), directory_(facts) {}

  std::vector<Application> run() {
    add_outcomes();
    add_failures();
    add_request_waits();
    add_known_waits();
    add_owed();
    add_connection_waits();
    add_shared_waits();
    mark_members();
    mark_incomplete();
    std::vector<Application> all;
    all.reserve(entries_.size());
    for (; !entries_.empty(); entries_.erase(entries_.begin())) all.push_back(finish(entries_.begin()->second));
    return all;
  }

 private:
  struct Queue {
    std::optional<Waiting> reason;  ///< Only if it was measured.
    WaitSums sums;
    std::string detail;
  };
  struct Entry : Application {
    Queue worst, worst_measured;
    double age_s2 = 0;                       ///< The highest of all queues.
    std::set<std::string> labels;            ///< Of its clients.
    std::optional<std::int64_t> trouble_ns;  ///< When it was last stuck or held up.
    std::int64_t failed_ns = INT64_MIN, heartbeat_ns = INT64_MIN, left_ns = INT64_MIN;
    bool measured = false, has_backlog = false, has_members = false;

    void note_trouble(std::int64_t at_ns) { trouble_ns = std::max(trouble_ns.value_or(at_ns), at_ns); }
  };

  Entry& entry(const Culprit& who) {
    const auto [found, added] = entries_.try_emplace(directory_.of(who));
    Entry& e = found->second;
    if (added) std::tie(e.kind, e.name) = found->first;
    if (!who.client_id.empty()) e.client_ids.insert(who.client_id);
    if (!who.client_id.empty()) e.labels.insert(model::client_label(who.client_id, who.address));
    if (!who.address.empty()) e.hosts.insert(who.address);
    return e;
  }
  Entry& entry(const AnyRow* row) {
    return entry({.address = row->subject->host, .client_id = row->subject->client_id, .group = row->subject->name});
  }
  Application::Work& work_of(const AnyRow* row, std::size_t activity) {
    std::optional<Application::Work>& work = entry(row).work[activity];
    return work ? *work : work.emplace(Application::Work{});
  }
  /// Leaves out the numbers that only a damaged summary has.
  template <class T>
  RowList<T> numbered(const SignalType<T>& type, const auto& names) {
    return facts_.rows(type, [&](const AnyRow& row) { return index_of(row.subject->number) < names.size(); });
  }

  void add_outcomes() {
    for (const auto& type : {done, committed}) {
      for (const auto* row : numbered(type, activity_names)) {
        Application::Work& work = work_of(row, index_of(row->subject->number));
        work.attempts += static_cast<std::uint64_t>(std::max<std::int64_t>(row->attempts, 0));
        work.completed += row->completed;
        work.partial = work.partial || row->notes.may_contain(partial);
        if (type.name == committed.name) work.unknown += work.failed();
        // Summaries of successive times each lack what continues in the other.
        if (row->length() > 0) entry(row).incomplete = true;
      }
    }
    for (const auto* row : numbered(undecided, activity_names))
      work_of(row, index_of(row->subject->number)).unknown += row->times;
    for (const auto* row : facts_.rows(in_transactions)) {
      Application::Work& work = work_of(row, index_of(Activity::stored));
      const std::uint64_t completed = std::min(row->committed, work.unknown);
      const std::uint64_t aborted = std::min(static_cast<std::uint64_t>(row->aborted), work.unknown - completed);
      work.completed += completed;
      work.unknown -= completed + aborted;
      entry(row).failed[index_of(Failing::aborted)] += aborted;
      if (aborted > 0) entry(row).failed_ns = std::max(entry(row).failed_ns, row->last.time_ns);
    }
  }

  void add_failures() {
    auto rows = numbered(failed, failing_names);
    sort_rows(rows, {}, &FailedWork::attempts);
    for (const auto* row : rows) {
      Entry& e = entry(row);
      e.failed[index_of(row->subject->number)] += row->attempts;
      e.failed_ns = std::max(e.failed_ns, row->last.time_ns);
      if (!row->detail.empty()) e.failure_detail = row->detail;
    }
  }

  [[nodiscard]] double mean_s(double age_s2) const { return age_s2 / std::max(length_s_, 1 / 1e6); }
  [[nodiscard]] bool is_long(const Queue& q) const {
    // What a record waited before the capture does not count, since a consumer that starts finds old records.
    if (!q.reason) return std::min(q.sums.longest_s, q.sums.busy_s) >= least_trouble_s;
    const bool constant =
        q.sums.busy_s >= std::max(length_s_ / 2, least_trouble_s) && mean_s(q.sums.age_s2) >= noticeable_s;
    const bool by_design = q.reason == Waiting::rebalance || q.reason == Waiting::transaction;
    return constant || q.sums.longest_s >= (by_design ? least_trouble_s : least_stall_s);
  }
  [[nodiscard]] bool is_noticeable(const Queue& q) const { return is_long(q) || mean_s(q.sums.age_s2) >= noticeable_s; }

  void add(Entry& e, const Queue& queue) const {
    if (queue.sums.longest_s <= 0) return;
    e.age_s2 = std::max(e.age_s2, queue.sums.age_s2);
    const auto rank = [&](const Queue& q) {
      return std::tuple(is_long(q), q.sums.age_s2, q.reason, std::string_view(q.detail));
    };
    if (rank(queue) > rank(e.worst)) e.worst = queue;
    if (queue.reason && rank(queue) > rank(e.worst_measured)) e.worst_measured = queue;
    if (!is_long(queue)) return;
    const bool retries = queue.reason == Waiting::refused || queue.reason == Waiting::aborted ||  //
                         queue.reason == Waiting::repeated;
    (retries ? e.fails : e.waits_long) = true;
    if (queue.reason && queue.reason != Waiting::itself) e.note_trouble(queue.sums.until_ns);
  }
  [[nodiscard]] std::string server_of(const AnyRow* row) const {
    return facts_.name_of(facts_.server(row->subject->server), false);
  }

  void add_request_waits() {
    for (const auto* row : numbered(waited, waiting_names)) {
      const auto reason = static_cast<Waiting>(row->subject->number);
      Entry& e = entry(row);
      // The capture may have dropped the last packets of that connection.
      if (reason == Waiting::unanswered && facts_.drops_packets()) continue;
      const auto unscaled = [](auto value) { return std::max(static_cast<double>(value), 0.0) / SavedWaits::scale; };
      const WaitSums sums{unscaled(row->age_ms2), unscaled(row->busy_us), unscaled(row->longest_us.amount),
                          row->last.time_ns};
      if (sums.longest_s == 0) continue;
      const std::string time = least_duration_text(sums.longest_s);
      if (reason == Waiting::itself && row->api.empty()) {
        add(e, {std::nullopt, sums, "acquired records stayed unacknowledged for " + time});
      } else {
        add(e, {reason, sums,
                fmt::format(fmt::runtime(request_wait_format(reason)), row->api.empty() ? "data" : row->api, time,
                            server_of(row))});
      }
    }
  }

  void add_known_waits() {
    for (KnownWait& wait : facts_.waits) {
      Entry& e = entry(wait.who);
      const bool measured = wait.reason != Waiting::itself;
      if (wait.stuck) e.note_trouble(wait.sums.until_ns);
      if (wait.stuck) (measured ? e.fails : e.waits_long) = true;
      add(e, {measured ? std::optional(wait.reason) : std::nullopt, wait.sums, std::move(wait.detail)});
    }
    for (const auto* row : facts_.rows(readers::not_reading)) {
      // Closures of equal length give the lowest age.
      const double closed_s = std::min(seconds(row->closed_ns), row->length());
      const double each_s = closed_s / std::max(static_cast<double>(row->times), 1.0);
      add(entry(row), {Waiting::itself,
                       {closed_s * each_s / 2, closed_s, each_s, row->last.time_ns},
                       "its TCP window was closed for " + least_duration_text(closed_s) + " in all"});
    }
  }

  void add_owed() {
    for (const ReaderState& reader : facts_.readers) {
      // A monitoring tool asks for the offsets of groups that the capture has nothing else of.
      if (!reader.lag && !entries_.contains(directory_.of(reader.who))) continue;
      Entry& e = entry(reader.who);
      if (reader.trend == "losing") e.note_trouble(facts_.end_ns());
      e.measured = e.measured || reader.behind_ns || reader.reaches_end || !reader.trend.empty();
      e.has_backlog = e.has_backlog || reader.has_backlog;
      if (auto& commits = e.work[index_of(Activity::committed)]; commits && reader.partial) commits->partial = true;
      if (!reader.lag || reader.lag_uncertain) continue;
      // The fetches of a client that is only named like the group may show the same records.
      const bool overlaps = e.kind == Application::Kind::group;
      if (overlaps && e.owed >= reader.lag) continue;
      e.owed = saturated_sum(overlaps ? 0 : e.owed.value_or(0), *reader.lag);
    }
    for (const auto* row : facts_.rows(unwritten)) {
      if (facts_.end_ns() - row->last.time_ns > usual_retry) continue;
      Entry& e = entry(row);
      e.owed =
          saturated_sum(e.owed.value_or(0), static_cast<std::int64_t>(std::min<std::uint64_t>(row->times, INT64_MAX)));
    }
  }

  void add_connection_waits() {
    for (const auto* row : facts_.rows(signals::failed_connections)) {
      if (row->subject->number == signals::refused && !facts_.is_kafka(row->subject->server)) continue;
      Entry& e = entry(row);
      e.failed[index_of(Failing::closed)] += row->connections;
      if (row->connections < least_repeats || row->length() < seconds(one_poll)) continue;
      e.fails = true;
      e.note_trouble(row->last.time_ns);
      if (e.failure_detail.empty())
        e.failure_detail = fmt::format("{} to {} failed", plural(row->connections, "connection"), server_of(row));
    }
    for (const auto* row : facts_.rows(signals::unreachable, signals::outlasts_loss)) {
      if (row->subject->host.empty() || !facts_.counts_as_kafka(row->subject->server)) continue;
      const Period wait = instant(row->longest_ns.at.time_ns).widened(row->longest_ns, 0);
      add(entry(client_of(*row->subject)), {row->only_syns ? Waiting::connection : Waiting::network, WaitSums::of(wait),
                                            fmt::format("a packet to or from {} stayed unacknowledged for {}",
                                                        server_of(row), least_duration_text(wait.length()))});
    }
  }

  /// These signals name several clients, or only a host.
  void add_shared_waits() {
    std::map<std::string, std::map<std::optional<Waiting>, Queue>> worst;
    const auto offer = [&](const std::string& party, Queue queue) {
      Queue& known = worst[party].try_emplace(queue.reason, queue).first->second;
      if (queue.sums.longest_s > known.sums.longest_s) known = std::move(queue);
    };
    std::map<std::string, Queue> longest_holds;
    for (const auto* row : facts_.rows(signals::held)) {
      const std::string topic = facts_.topic(*row->subject).shown();
      // A partition that is no longer shown may have moved to another broker or consumer.
      const Period shown{row->first.time_ns, (row->open ? row->last_shown : row->last).time_ns};
      const Queue hold{Waiting::transaction, WaitSums::of(shown),
                       fmt::format("an open transaction held back {}-{} for {}", topic, row->subject->number,
                                   least_duration_text(shown.length()))};
      for (const std::string& consumer : row->clients.items()) offer(consumer, hold);
      Queue& longest = longest_holds.try_emplace(topic, hold).first->second;
      if (hold.sums.age_s2 > longest.sums.age_s2) longest = hold;
    }
    // A fetch session does not show a consumer the partitions that stay held.
    for (const auto* row : facts_.rows(signals::receiving)) {
      if (longest_holds.empty() || row->isolation != signals::Receipt::read_committed) continue;
      const auto hold = longest_holds.find(facts_.topic(*row->subject).shown());
      if (hold != longest_holds.end() && hold->second.sums.until_ns > row->first.time_ns &&
          seconds(hold->second.sums.until_ns - row->last.time_ns) <= hold->second.sums.longest_s + seconds(same_moment))
        offer(id_or_host(*row->subject), hold->second);
    }
    for (const auto& [type, what] :
         {std::pair(signals::black_hole, "large packets"), {stuck_streams::stuck, "packets"}})
      for (const auto* row : facts_.rows(type))
        for (const std::string& client : row->clients.items())
          // The period may span several attempts, so it gives no age.
          offer(client, {Waiting::network,
                         {0, row->length(), row->length(), row->last.time_ns},
                         fmt::format("{} to or from {} were not delivered", what, server_of(row))});
    for (auto& [key, e] : entries_)
      for (const auto* parties : {&e.labels, &e.hosts})
        for (const std::string& party : *parties)
          if (const auto known = worst.find(party); known != worst.end())
            for (const auto& [reason, queue] : known->second) add(e, queue);
  }

  void mark_members() {
    for (const auto* row : facts_.rows(signals::heartbeats))
      if (row->length() >= seconds(short_lull)) entry(row).has_members = true;
    const auto note_last = [&](const auto& type, std::int64_t Entry::*time) {
      for (const auto* row : facts_.rows(type)) {
        const auto known = entries_.find(directory_.of(Culprit{.group = row->subject->name}));
        if (known != entries_.end() && !row->subject->name.empty())
          known->second.*time = std::max(known->second.*time, row->last.time_ns);
      }
    };
    note_last(signals::heartbeats, &Entry::heartbeat_ns);
    note_last(signals::leaving, &Entry::left_ns);
  }

  void mark_incomplete() {
    std::set<std::string_view> hosts;
    for (const auto* row : facts_.rows(incomplete)) {
      if (row->subject->client_id.empty())
        hosts.insert(row->subject->host);
      else
        entry(row).incomplete = true;
    }
    const bool all = hosts.contains("") || facts_.drops_packets() || facts_.is_selection() ||
                     !facts_.summary().run.merged.missing.empty() || !facts_.complete(done.name) ||
                     !facts_.complete(incomplete.name);
    for (auto& [key, e] : entries_)
      e.incomplete =
          e.incomplete || all || std::ranges::any_of(e.hosts, [&](const std::string& h) { return hosts.contains(h); });
  }

  void choose_wait(Entry& e) const {
    if (!is_noticeable(e.worst)) return;
    if (e.age_s2 > 0) e.delay_ns = std::llround(std::min(1e6 * mean_s(e.age_s2), 1e18 / microsecond)) * microsecond;
    e.rank = Application::Rank::late;
    e.wait_detail = e.worst.detail;
    if (is_long(e.worst) && e.worst.sums.longest_s < least_stall_s)
      e.wait_detail += ", and such waits filled " + duration_text(e.worst.sums.busy_s);
    if (!e.worst.reason && e.left_ns > e.heartbeat_ns)
      e.wait_detail += "; the last member that was seen left the group";
    const Queue& measured = e.worst_measured;
    if (!measured.reason || !is_noticeable(measured)) return;
    // A much shorter wait is not what the application mainly waited for.
    if (measured.sums.busy_s >= e.worst.sums.busy_s / 2) e.waits_for = measured.reason;
    if (!e.worst.reason && (e.waits_for || is_long(measured))) e.wait_detail += "; " + measured.detail;
  }

  /// Fetches do not count, since some readers go back on purpose.
  static bool fails_often(const Application& a) {
    return std::ranges::any_of(std::array{Activity::stored, Activity::accepted}, [&](Activity activity) {
      const Application::Work work = a.work[index_of(activity)].value_or(Application::Work());
      return work.failed() > 0 && work.failed() >= work.attempts / failing_divisor;
    });
  }

  void choose_rank(Entry& e) const {
    using Rank = Application::Rank;
    if (fails_often(e)) {
      e.fails = true;
      e.note_trouble(e.failed_ns);
    }
    if (e.trouble_ns) {
      e.rank = e.trouble_ns >= facts_.end_ns() - recovery_time ? Rank::troubled : Rank::recovered;
      return;
    }
    if (std::ranges::any_of(e.work, [](const auto& work) { return work.has_value(); })) return;
    if (e.rank == Rank::late && e.hosts.empty()) {
      // Monitoring tools also ask for groups that were abandoned long ago.
      e.rank = Rank::silent;
      e.waits_long = false;
      e.wait_detail += "; no member was seen";
    } else if (e.rank == Rank::other && e.has_members && !e.measured && !e.incomplete) {
      e.rank = Rank::silent;
      e.wait_detail = "sends heartbeats, but was not seen to fetch or to advance";
    }
  }

  Application finish(Entry& e) const {
    choose_wait(e);
    choose_rank(e);
    for (auto& work : e.work)
      if (work && e.incomplete) work->partial = true;
    if (e.kind == Application::Kind::group) {
      const bool fetches_keep_up = e.work[index_of(Activity::fetched)] && !e.has_backlog;
      const bool judged = e.measured || fetches_keep_up || e.waits_long || e.fails;
      e.backlog_unknown = !judged;
      e.name = facts_.label_of_group(e.name);
    }
    return std::move(static_cast<Application&>(e));
  }

  static constexpr std::int64_t microsecond = 1'000;

  Facts& facts_;
  Directory directory_;
  double length_s_ = facts_.captured_length();
  std::map<Directory::Key, Entry> entries_;
};

}  // namespace

std::vector<Application> applications(Facts& facts) { return Accounting(facts).run(); }

}  // namespace kparse::analysis::incidents::work
