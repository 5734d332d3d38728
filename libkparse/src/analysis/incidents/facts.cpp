// SPDX-License-Identifier: MIT
#include "analysis/incidents/facts.h"

#include <cmath>

#include "analysis/common/merge_limits.h"
#include "analysis/common/topic_index.h"
#include "analysis/incidents/context/identities.h"
#include "analysis/incidents/signals.h"
#include "analysis/render/human.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "kparse/analysis/packet.h"
#include "kparse/convert.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis::incidents {
namespace {

/// Files that follow each other more closely are taken for parts of one rotated capture.
constexpr std::int64_t max_file_gap = 10 * second;
/// Longer than a throttle time, by which an episode may rightly end after the last packet.
constexpr std::int64_t stray_time = 600 * second;

/// The earliest `--from`, unless one of the merged summaries was made without it.
std::optional<std::int64_t> given_start(const Summary& summary) {
  const Signal* const signal = signal_of(summary, signals::given_start.name);
  if (signal == nullptr || signal->tracks.empty()) return std::nullopt;
  const std::vector<Episode>& starts = signal->tracks.begin()->second.episodes;
  if (starts.empty() || load<Occurrences>(starts.front()).times < coverage_count(summary, "summaries"))
    return std::nullopt;
  return starts.front().first.time_ns;
}

}  // namespace

const Signal* signal_of(const Summary& summary, std::string_view name) {
  if (!summary.observations) return nullptr;
  const auto found = summary.observations->signals.find(name);
  return found != summary.observations->signals.end() ? &found->second : nullptr;
}

std::uint64_t coverage_count(const Summary& summary, const std::string& name) {
  const Signal* const counts = signal_of(summary, signals::coverage.name);
  if (counts == nullptr) return 0;
  const auto found = counts->tracks.find({.name = name});
  return found != counts->tracks.end() && !found->second.episodes.empty()
             ? load<Occurrences>(found->second.episodes.front()).times
             : 0;
}

std::uint64_t undelivered_bytes(const Summary& summary) {
  return coverage_count(summary, "bytes lost by the network") + coverage_count(summary, "bytes not yet acknowledged");
}

Losses losses_of(const Summary& summary) {
  return summary.traffic ? analysis::losses_of(counts_of(*summary.traffic), undelivered_bytes(summary)) : Losses();
}

Facts::Facts(const Summary& summary, std::int64_t max_lag_ns)
    : summary_(summary),
      observations_(summary.observations.value()),
      max_lag_ns_(max_lag_ns > 0 ? max_lag_ns : observations_.max_lag_ns),
      nodes_(summary, identities::clues(summary)) {
  find_captured();
  name_servers();
}

Facts::~Facts() = default;

void Facts::find_captured() {
  std::vector<Period> files;
  for (const capture::FileInfo& file : summary_.run.inputs)
    if (file.first_time && file.last_time) files.push_back({*file.first_time, *file.last_time});
  sort_rows(files, {}, &Period::from);
  for (const Period& file : files) {
    if (captured_.empty() || file.from - captured_.back().to > max_file_gap) captured_.push_back(file);
    captured_.back().to = std::max(captured_.back().to, file.to);
  }
  // Events end earlier than the packets with a time filter, and later with ticks.
  const std::int64_t end = observations_.last.time_ns;
  std::erase_if(captured_, [end](const Period& period) { return period.from > end; });
  if (captured_.empty()) captured_.push_back({-capture::max_time_ns, end});
  captured_.back().to = end;

  const std::int64_t start = std::min(given_start(summary_).value_or(-capture::max_time_ns), end);
  std::erase_if(captured_, [start](const Period& period) { return period.to < start; });
  captured_.front().from = std::max(captured_.front().from, start);
}

void Facts::name_servers() {
  for (const auto& [address, listener] : nodes_.listeners) brokers_.emplace(address, listener.id);
  brokers_.insert(nodes_.unused.begin(), nodes_.unused.end());
  for (const auto& [address, id] : brokers_) {
    addresses_.emplace(host_of(address), address);
    ports_.add_broker(address);
  }
  for (const auto& [first, last] : given_ports(observations_)) ports_.add(first, last);
}

std::vector<std::pair<std::uint16_t, std::uint16_t>> given_ports(const Observations& observations) {
  std::vector<std::pair<std::uint16_t, std::uint16_t>> ranges;
  const auto signal = observations.signals.find(signals::given_ports.name);
  if (signal == observations.signals.end()) return ranges;
  std::int64_t next = 0;  // The ranges are sorted, and may overlap.
  for (const auto& [subject, track] : signal->second.tracks) {
    const std::int64_t first = std::max<std::int64_t>(subject.number, next);
    const std::int64_t last = track.episodes.empty() ? -1 : load<signals::PortRange>(track.episodes.back()).last_port;
    if (last < first || last > UINT16_MAX) continue;
    ranges.emplace_back(static_cast<std::uint16_t>(first), static_cast<std::uint16_t>(last));
    next = last + 1;
  }
  return ranges;
}

void Facts::select(std::string_view cluster) {
  selected_ = cluster;
  loaded_.clear();
  groups_.clear();
  labels_.clear();
}

const Subject& Facts::without_label(const Subject& subject) {
  const std::string_view name = model::name_in_label(subject.name);
  if (clusters().size() == 1 || name == subject.name) return subject;
  Subject plain = subject;
  plain.name = name;
  labels_[plain.name] = subject.name;
  return *unlabelled_.insert(std::move(plain)).first;
}

std::string Facts::label_of_group(const std::string& name) const {
  const auto label = labels_.find(name);
  return label != labels_.end() ? label->second : name;
}

std::vector<AnyRow> Facts::episodes(std::string_view signal) {
  std::vector<AnyRow> rows;
  const Signal* const found = signal_of(summary_, signal);
  if (found == nullptr) return rows;
  for (const auto& [saved, track] : found->tracks) {
    if (!clusters_.is_in(selected_, saved)) continue;
    const Subject& subject = without_label(saved);
    for (const Episode& episode : track.episodes) {
      const Period time{episode.first.time_ns, episode.last.time_ns};
      // Leave out an episode that ends in a packet with a stray timestamp.
      if (track.notable >= 0 && time.from <= end_ns() && time.to - end_ns() > stray_time) continue;
      rows.push_back({episode.first, episode.last, episode.open, &subject, {std::shared_ptr<void>(), &episode}});
      // An episode that begins after the end is from before the clock was set back.
      const std::int64_t end = captured_around(time.from).to;
      if (track.notable < 0 || time.to <= end || time.from > end) continue;
      // What happened between two files is not known, so the episode keeps only its share of the first.
      const auto cut = std::make_shared<Episode>(episode);
      cut->total =
          static_cast<std::int64_t>(0.999 * part_in(rows.back(), static_cast<double>(cut->total), {time.from, end}));
      cut->peak = std::min(cut->peak, cut->total);
      cut->last.time_ns = end;
      cut->open = true;
      rows.back() = {cut->first, cut->last, cut->open, &subject, cut};
    }
  }
  return rows;
}

Facts::OfClient* Facts::of_client(std::string_view signal, std::string_view client_id, std::string_view host) {
  Loaded& loaded = loaded_[signal];
  if (!loaded.untyped)
    for (const AnyRow& row : loaded.untyped.emplace(episodes(signal)))
      loaded.by_client[{row.subject->client_id, row.subject->host}].rows.push_back(&row);
  const auto found = loaded.by_client.find({client_id, host});
  return found != loaded.by_client.end() ? &found->second : nullptr;
}

bool Facts::client_has(std::string_view signal, const Subject& client, const Period& period) {
  OfClient* const known = of_client(signal, client.client_id, client.host);
  if (known == nullptr) return false;
  if (known->periods) return known->periods->any_touches(period);
  std::vector<Period> periods;
  std::ranges::transform(known->rows, std::back_inserter(periods), &AnyRow::period);
  return known->periods.emplace(std::move(periods)).any_touches(period);
}

Period Facts::captured_around(std::int64_t time_ns) const {
  const auto after = std::ranges::upper_bound(captured_, time_ns, {}, &Period::from);
  return after == captured_.begin() ? *after : *(after - 1);
}

bool Facts::near_end(std::int64_t time_ns, std::int64_t slack_ns) const {
  return captured_around(time_ns).to - time_ns <= slack_ns;
}

EventSubject Facts::server(const std::string& address) const {
  const auto known = brokers_.find(address);
  return {.broker = known != brokers_.end() ? known->second : std::nullopt, .address = address};
}

EventSubject Facts::server(const Subject& subject) const {
  return subject.number >= 0 ? EventSubject{.broker = subject.number, .address = subject.server}
                             : server(subject.server);
}

EventSubject Facts::broker(std::int32_t id, const std::string& host) const {
  for (auto [next, end] = addresses_.equal_range(host); next != end; ++next)
    if (EventSubject known = server(next->second); known.broker == id && !nodes_.at(known.address).controller)
      return known;
  return {.broker = id, .address = host};
}

std::string Facts::name_of(const EventSubject& server) const {
  if (!server.broker) return server.address;
  return format_text("{} {} ({})", nodes_.at(server.address).controller ? "controller" : "broker", *server.broker,
                     server.address);
}

std::vector<const Finding*> Facts::errors_of(std::string_view rule) {
  std::vector<const Finding*> errors;
  for (const Shard& shard : summary_.shards) {
    if (!shard.findings) continue;
    for (const Finding& finding : shard.findings->findings) {
      const bool is_error = finding.rule->id == rule && finding.severity() == Severity::error;
      if (is_error && !finding.places.empty() && in_cluster({.server = finding.server})) errors.push_back(&finding);
    }
  }
  keep_largest(errors, [](const Finding* finding) { return finding->count; });
  return errors;
}

TopicLabel Facts::topic(const Subject& subject) const { return label_of(subject.topic, summary_.topic_names); }

std::string Facts::group_of(const Subject& client) {
  if (groups_.empty()) {
    AnyRows all = rows(signals::heartbeats);
    std::ranges::copy(rows(signals::committing), std::back_inserter(all));
    std::ranges::copy(rows(signals::members), std::back_inserter(all));
    for (const AnyRow* row : all) {
      const Subject& member = *row->subject;
      std::string_view& group = groups_.try_emplace({member.client_id, member.host}, member.name).first->second;
      if (group != member.name) group = {};
    }
  }
  const auto known = groups_.find({client.client_id, client.host});
  return known != groups_.end() ? std::string(known->second) : std::string();
}

std::vector<TableLimit> Facts::limits() const {
  std::vector<TableLimit> reached;
  merge_limits(reached, observations_.limits);
  const std::size_t max_tracks = model::Budget::of_bytes(summary_.run.memory_budget).rows(Signal::max_tracks);
  for (const auto& [name, signal] : observations_.signals) {
    if (signal.left_out == 0 && signal.dropped == 0) continue;
    merge_limits(reached, {{"subjects of an incident signal", max_tracks, signal.left_out},
                           {"episodes of an incident signal", Track::max_episodes, signal.dropped}});
  }
  merge_limits(reached, {{"incidents of one cause", max_judged, not_judged_}});
  return reached;
}

std::string names_text(const std::set<std::string>& names, std::string_view noun) {
  if (names.size() <= 1) return only(names);
  return format_text("{} and {}", *names.begin(),
                     names.size() == 2 ? *names.rbegin() : plural(names.size() - 1, format_text("other {}", noun)));
}

std::string id_or_host(const Subject& client) { return model::client_label(client.client_id, client.host); }

bool is_host(const std::string& name) {
  return model::is_numeric(name) && name.find_first_not_of("0123456789abcdef.:") == std::string::npos;
}

std::string client_name(const std::string& client_id, const std::string& host) {
  return client_id.empty() ? "the client at " + host : format_text("{} ({})", client_id, host);
}

std::string duration_text(double in_seconds) {
  if (in_seconds >= 1 && in_seconds < 60) return format_text("{:.1f} s", in_seconds);
  return human_duration(static_cast<std::int64_t>(std::clamp(in_seconds, 0.0, 9e9) * 1e9));
}

}  // namespace kparse::analysis::incidents
