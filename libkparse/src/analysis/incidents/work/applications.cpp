// SPDX-License-Identifier: MIT
// Adds up the work and the waits of each application.
#include "analysis/incidents/detector.h"
#include "analysis/incidents/network/slow_transfers.h"
#include "analysis/incidents/network/stuck_streams.h"
#include "analysis/incidents/work/directory.h"
#include "analysis/incidents/work/signals.h"
#include "analysis/incidents/work/work.h"

namespace kparse::analysis::incidents::work {
namespace {

constexpr std::uint64_t failing_divisor = 10;  ///< An election makes less than a tenth of the attempts fail.
constexpr double least_trouble_s = 4;          ///< Clients often wait for less as they start: a new group takes 3 s.
constexpr std::int64_t recovery_time = 60 * second;  ///< A client that still fails has tried again by then.

class Accounting {
 public:
  explicit Accounting(Facts& facts) : facts_(facts), directory_(facts) {}

  std::vector<Application> run() {
    add_outcomes();
    add_failures();
    find_slowest_exchanges();
    add_request_waits();
    for (KnownWait& wait : facts_.waits) add(std::move(wait));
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
    Waiting reason;
    WaitSums sums;
    std::string detail;
  };
  struct Entry : Application {
    std::vector<Queue> queues;               ///< The worst one for each reason.
    std::set<std::string> labels;            ///< Of its clients.
    std::optional<std::int64_t> trouble_ns;  ///< When it was last stuck or held up.
    std::int64_t failed_ns = INT64_MIN;
    bool measured = false, reaches_end = false, has_members = false, waits_unmeasured = false;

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

  static void add(Entry& e, Queue queue) {
    const auto known = std::ranges::find(e.queues, queue.reason, &Queue::reason);
    if (known == e.queues.end()) return e.queues.push_back(std::move(queue));
    if (queue.sums.age_s2 >= known->sums.age_s2) *known = std::move(queue);
  }
  void add(KnownWait wait) {
    Entry& e = entry(wait.who);
    if (wait.stuck) e.note_trouble(wait.sums.until_ns);
    add(e, {wait.reason, wait.sums, std::move(wait.detail)});
  }
  [[nodiscard]] std::string server_of(const AnyRow* row) const {
    return facts_.name_of(facts_.server(row->subject->server), false);
  }

  void find_slowest_exchanges() {
    for (const auto* row : facts_.rows(slow_transfers::exchanges)) {
      const Subject& s = *row->subject;
      const Waiting reason = slow_transfers::waiting_for(static_cast<model::Bottleneck>(s.number));
      if (reason == Waiting::broker) continue;
      const auto*& known = slowest_[{s.client_id, s.host, s.server, reason}];
      if (known == nullptr || row->longest_ns > known->longest_ns) known = row;
    }
  }

  [[nodiscard]] std::string detail_of(const Row<SavedWaits>& row, Waiting reason, double longest_s) const {
    if (longest_s == 0) return {};
    if (reason == Waiting::itself && row.api.empty())
      return "held acquired records for up to " + duration_text(longest_s);
    const Subject& s = *row.subject;
    if (const auto slow = slowest_.find({s.client_id, s.host, s.server, reason}); slow != slowest_.end())
      return fmt::format("with {}, the slowest {}", server_of(&row), slow->second->split);
    return fmt::format("{} waited up to {} {} {}", row.api.empty() ? "data" : row.api, duration_text(longest_s),
                       reason == Waiting::network ? "on the way to or from" : "at", server_of(&row));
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
      add(e, {reason, sums, detail_of(*row, reason, sums.longest_s)});
    }
  }

  void add_owed() {
    for (const ReaderState& reader : facts_.readers) {
      // A monitoring tool asks for the offsets of groups that the capture has nothing else of.
      if (!reader.lag && !entries_.contains(directory_.of(reader.who))) continue;
      Entry& e = entry(reader.who);
      if (reader.trend == "losing") e.note_trouble(facts_.end_ns());
      e.waits_unmeasured = e.waits_unmeasured || reader.behind_at_least || (!reader.behind_ns && reader.has_backlog);
      e.reaches_end = e.reaches_end || reader.reaches_end;
      e.measured = e.measured || reader.behind_ns;
      if (auto& commits = e.work[index_of(Activity::committed)]; commits && reader.partial) commits->partial = true;
      if (!reader.lag || reader.lag_uncertain) continue;
      // The fetches of a client that is only named like the group may show the same records.
      const bool overlaps = e.kind == Application::Kind::group;
      if (overlaps && e.owed >= reader.lag) continue;
      e.owed_partial = reader.partial;
      e.owed = saturated_sum(overlaps ? 0 : e.owed.value_or(0), *reader.lag);
    }
    for (const auto* row : facts_.rows(unwritten)) {
      if (facts_.end_ns() - row->last.time_ns > usual_retry) continue;
      Entry& e = entry(row);
      e.owed =
          saturated_sum(e.owed.value_or(0), static_cast<std::int64_t>(std::min<std::uint64_t>(row->times, INT64_MAX)));
      e.owed_partial = true;  // More may wait in the producer's buffer.
    }
  }

  void add_connection_waits() {
    for (const auto* row : facts_.rows(signals::failed_connections)) {
      const std::int32_t ending = row->subject->number;
      if (ending == signals::refused && !facts_.is_kafka(row->subject->server)) continue;
      entry(row).failed[index_of(Failing::closed)] += row->connections;
      if (row->connections < least_repeats || row->length() < seconds(one_poll)) continue;
      const bool worked = ending == signals::dropped || ending == signals::cut_off;
      add({client_of(*row->subject), Waiting::connection,
           worked ? WaitSums::steady(0, row->period()) : WaitSums::of(row->period()),
           fmt::format("{} to {} failed", plural(row->connections, "connection"), server_of(row)), true});
    }
    for (const auto* row : facts_.rows(signals::unreachable, signals::outlasts_loss)) {
      if (row->subject->host.empty() || !facts_.counts_as_kafka(row->subject->server)) continue;
      add({client_of(*row->subject), row->only_syns ? Waiting::connection : Waiting::network,
           WaitSums::of(row->period()), fmt::format("unacknowledged packets to or from {}", server_of(row))});
    }
  }

  /// These signals name several clients, or only a host.
  void add_shared_waits() {
    std::map<std::string, std::map<Waiting, Queue>> worst;
    const auto offer = [&](const std::string& party, Queue queue) {
      Queue& known = worst[party].try_emplace(queue.reason, queue).first->second;
      if (queue.sums.age_s2 > known.sums.age_s2) known = std::move(queue);
    };
    std::map<std::string, Queue> longest_holds;
    for (const auto* row : facts_.rows(signals::held)) {
      const std::string topic = facts_.topic(*row->subject).shown();
      const Queue hold{Waiting::transaction, WaitSums::of(row->period()),
                       fmt::format("an open transaction on {}-{} for {}", topic, row->subject->number,
                                   duration_text(row->length()))};
      for (const std::string& consumer : row->consumers.items()) offer(consumer, hold);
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
          offer(client, {Waiting::network, WaitSums::of(row->period()),
                         fmt::format("{} to or from {} are lost", what, server_of(row))});
    for (const auto* row : facts_.rows(signals::slow_acks))
      offer(row->subject->host,
            {Waiting::network, WaitSums::steady(row->mean_s() / 2, row->period()),
             fmt::format("round trips to {} take {}", row->subject->host, duration_text(row->mean_s()))});
    for (auto& [key, e] : entries_)
      for (const auto* parties : {&e.labels, &e.hosts})
        for (const std::string& party : *parties)
          if (const auto known = worst.find(party); known != worst.end())
            for (const auto& [reason, queue] : known->second) add(e, queue);
  }

  void mark_members() {
    for (const auto* row : facts_.rows(signals::heartbeats))
      if (row->length() >= seconds(short_lull)) entry(row).has_members = true;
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
    if (e.queues.empty()) return;
    const auto age = [](const Queue& q) { return std::pair(q.sums.age_s2, q.reason); };
    const Queue* main = &*std::ranges::max_element(e.queues, {}, age);
    e.delay_ns = std::llround(std::min(1e6 * main->sums.age_s2 / std::max(length_s_, 1 / 1e6), 1e18 / microsecond)) *
                 microsecond;
    // Records also wait unread while their reader waits for somebody else.
    const auto busy = [](const Queue& q) {
      return std::pair(q.reason != Waiting::itself ? q.sums.busy_s : -1, q.reason);
    };
    const Queue& other = *std::ranges::max_element(e.queues, {}, busy);
    if (main->reason == Waiting::itself && other.sums.busy_s >= main->sums.busy_s / 2) main = &other;
    e.waits_for = main->reason;
    if (e.delay_ns < Application::noticeable_ns) return;
    e.wait_detail = main->detail;
    const bool held_up =
        main->reason != Waiting::itself &&
        (main->sums.longest_s >= least_trouble_s || main->sums.busy_s >= std::max(length_s_ / 2, least_trouble_s));
    e.rank = Application::Rank::late;
    if (held_up) e.note_trouble(main->sums.until_ns);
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
    if (fails_often(e)) e.note_trouble(e.failed_ns);
    if (e.trouble_ns) {
      e.rank = e.trouble_ns >= facts_.end_ns() - recovery_time ? Rank::troubled : Rank::recovered;
      return;
    }
    if (std::ranges::any_of(e.work, [](const auto& work) { return work.has_value(); })) return;
    if (e.rank == Rank::late && e.hosts.empty()) {
      // Monitoring tools also ask for groups that were abandoned long ago.
      e.rank = Rank::silent;
      e.wait_detail += "; no member was seen";
    } else if (e.rank == Rank::other && e.has_members && !e.measured && !e.incomplete) {
      e.rank = Rank::silent;
      e.wait_detail = "sends heartbeats, but was not seen to fetch or to advance";
    }
  }

  Application finish(Entry& e) const {
    choose_wait(e);
    choose_rank(e);
    const bool reading_unseen =
        e.kind == Application::Kind::group && !e.measured && !e.reaches_end && !e.work[index_of(Activity::fetched)];
    e.delay_partial = e.incomplete || e.waits_unmeasured || reading_unseen;
    // A small part of the waits would look like an all-clear.
    if (e.delay_partial && e.delay_ns < Application::noticeable_ns) e.delay_ns.reset();
    for (auto& work : e.work)
      if (work && e.incomplete) work->partial = true;
    if (e.kind == Application::Kind::group) {
      e.backlog_unknown = !e.measured;
      e.name = facts_.label_of_group(e.name);
    }
    return std::move(static_cast<Application&>(e));
  }

  static constexpr std::int64_t microsecond = 1'000;

  Facts& facts_;
  Directory directory_;
  double length_s_ = facts_.captured_length();
  std::map<Directory::Key, Entry> entries_;
  /// By client id, host, server and reason, unless that is the broker.
  std::map<std::tuple<std::string_view, std::string_view, std::string_view, Waiting>,
           const slow_transfers::SlowExchanges*>
      slowest_;
};

}  // namespace

std::vector<Application> applications(Facts& facts) { return Accounting(facts).run(); }

}  // namespace kparse::analysis::incidents::work
