// SPDX-License-Identifier: MIT
#include "analysis/incidents/earlier_releases.h"

#include "base/support/format.h"

namespace kparse::analysis::incidents::earlier_releases {
namespace {

constexpr std::string_view prefix = "earlier/";

/// Subject: as before, but its name is a group or empty, and its number a partition or a route.
struct Converted {
  static constexpr bool named_by_group = true, numbered_by_partition = true, numbered_by_route = true;
  std::int64_t length_ns = 0;
  bool failure = false;
  std::string figures;
  Names clients;

  void map(auto as) { as.sum(length_ns).newest(failure).label(figures).names(clients); }
};

/// What an old subject's name and number are.
enum Members : std::uint8_t { neither = 0, group = 1, number = 2 };

struct Conversion {
  std::string_view signal, kind;
  int members;
  bool failure;
  /// For a line. The three numbers are an episode's count, its peak if that is a time, and its length.
  std::uint64_t least_count;
  std::int64_t least_peak_ns, least_ns;
  /// With the fields {0} to {2} for the same three, {3} for its total, and {4} for its mean time.
  std::string_view figures;
};

constexpr Conversion conversions[] = {
    {"refusing", "connect-failed", neither, true, 3, 5 * second, 0, "{0} SYNs got a reset"},
    {"unreachable", "unacknowledged", neither, true, 2, 0, 2 * second, "{0} retransmissions got no acknowledgement"},
    {"black-hole", "unacknowledged", neither, true, 1, 0, 0, "large segments were lost on {0} connections"},
    {"stuck-streams", "unacknowledged", neither, true, 1, 0, 0,
     "missing bytes stayed unacknowledged on {0} connections"},
    {"losing", "retransmissions", neither, true, 8, 0, 0, "TCP had to recover {0} segments"},
    {"slow-acks", "slow-acks", neither, false, 6, 0, 5 * second, "{0} TCP acknowledgements took {4} on average"},
    {"not-reading", "full-window", neither, true, 3, 0, 10 * second, "a consumer's TCP window was zero {0} times"},
    {"failed-connections", "closed-by-server", neither, true, 3, 0, 0, "{0} connections ended early, at either side"},
    {"connection-storm", "new-connections", neither, true, 30, 0, 10 * second, "{0} connections were opened"},
    {"silent", "no-response", number, true, 1, 2 * second, 0,
     "the address sent nothing for {1}, while {0} requests waited"},
    {"late", "no-response", number, true, 1, 2 * second, 0, "{0} responses were late, by up to {1}"},
    {"late-replicated", "no-response", number, true, 1, 2 * second, 0, "{0} writes or commits were late, by up to {1}"},
    {"slow-responses", "slow-responses", number, true, 6, 200 * millisecond, 8 * second,
     "{0} responses took {4} on average"},
    {"request-storm", "repeated-requests", neither, true, 150, 0, 10 * second, "{0} rapid requests moved no records"},
    {"follower-pausing", "slow-follower", neither, true, 4, 0, 4 * second,
     "a follower paused {0} times, for up to {1}"},
    {"fetches-behind", "short-responses", number, true, 0, 0, 0, "a reader fell behind by {3} offsets"},
    {"commits-behind", "commits-trailing", group | number, true, 0, 0, 0, "the commits fell behind by {3} offsets"},
    {"commits-still", "commits-stalled", group | number, true, 0, 0, 0,
     "the log grew by {3} offsets without a higher commit"},
    {"flapping", "group-changes", group, true, 3, 0, 0, "a consumer left its group {0} times"},
    {"waiting", "long-join", neither, false, 1, 5 * second, 0,
     "{0} requests waited for others or a quota, for up to {1}"},
};

/// The table of readers still has these.
constexpr std::string_view kept[] = {"fetches-behind", "commits-behind", "commits-still"};

/// These served only the conclusions that those releases drew.
constexpr std::string_view dropped[] = {"acknowledging",   "client-closes", "close-facts",
                                        "controlling",     "error-facts",   "estimated",
                                        "fetching",        "gone",          "holds",
                                        "leaving",         "missing",       "muted",
                                        "newcomers",       "not-injected",  "quick-acks",
                                        "quick-responses", "recurring",     "sending",
                                        "slow-writes",     "taken-over",    "transaction-endings",
                                        "written"};

void convert(const Conversion& how, Subject subject, const Episode& old, Signal& to) {
  const std::int64_t length = saturated_difference(old.last.time_ns, old.first.time_ns);
  if (old.count < how.least_count || (how.least_peak_ns > 0 && old.peak < how.least_peak_ns) || length < how.least_ns)
    return;
  if ((how.members & group) == 0) subject.name.clear();
  if ((how.members & number) == 0) subject.number = -1;
  if (subject.topic != TopicKept()) subject.server.clear();  // The number would be taken for its route.
  const std::int64_t mean_ns =
      old.total / static_cast<std::int64_t>(std::clamp<std::uint64_t>(old.count, 1, INT64_MAX));
  const bool is_mean_low = how.figures.contains("{4}") && mean_ns < how.least_peak_ns;
  Converted converted{.length_ns = length, .failure = how.failure && !is_mean_low, .figures = {}, .clients = {}};
  converted.figures = format_runtime(how.figures, human_count(old.count), time_text(old.peak), time_text(length),
                                     old.total, time_text(mean_ns));
  converted.clients.merge(old.clients);
  Episode episode{.first = old.first, .last = old.last, .peak_at = {}, .note = {}, .open = old.open};
  converted.map(Adapter<Direction::store>{episode});

  Track& track = to.tracks.try_emplace(std::move(subject), Track{0, 0, {}}).first->second;
  if (track.episodes.size() == Track::max_episodes) {
    ++to.dropped;
    return;
  }
  const auto later =
      std::ranges::upper_bound(track.episodes, old.first.time_ns, {}, [](const Episode& e) { return e.first.time_ns; });
  track.episodes.insert(later, std::move(episode));
}

}  // namespace

std::string signal_for(std::string_view kind) { return format_text("{}{}", prefix, kind); }

void migrate(Observations& observations) {
  for (const Conversion& how : conversions) {
    const auto old = observations.signals.find(how.signal);
    if (old == observations.signals.end()) continue;
    Signal& to = observations.signals[signal_for(how.kind)];
    to.left_out += old->second.left_out;
    for (const auto& [subject, track] : old->second.tracks)
      for (const Episode& episode : track.episodes) convert(how, subject, episode, to);
    if (std::ranges::count(kept, how.signal) == 0) observations.signals.erase(old);
  }
  for (const std::string_view name : dropped) observations.signals.erase(std::string(name));
}

void add_lines(Facts& facts, std::string_view kind, Lines& lines) {
  const auto key = [](const AnyRow& row) {
    return std::tuple(row.subject->server, row.subject->number, row.subject->name);
  };
  const auto& signals = facts.summary().observations.value().signals;
  const auto first = signals.lower_bound(prefix);
  if (first == signals.end() || !first->first.starts_with(prefix)) return;
  const auto named = signals.find(signal_for(kind));
  if (named == signals.end()) return;
  for (const auto& rows : bursts_by(facts.rows(SignalType<Converted>{named->first}), 0, key)) {
    const auto& longest = largest(rows, &Converted::length_ns);
    const Participants who(facts, rows);
    std::vector<std::string> names;
    if (!who.groups.empty()) names.push_back(who.groups_text());
    if (!who.clients.empty()) names.push_back(who.clients_text());
    if (!who.servers.empty()) names.push_back(who.servers_text());
    if (!who.partitions.empty()) names.push_back(who.partitions_text());
    lines.add(who, longest.failure,
              format_text("An earlier release measured for {}: {}.", join_text(names, ", "), longest.figures),
              "It begins.");
  }
}

}  // namespace kparse::analysis::incidents::earlier_releases
