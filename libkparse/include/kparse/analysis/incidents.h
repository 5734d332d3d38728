// SPDX-License-Identifier: MIT
// The report's timeline: what was measured, when, and between whom.
//
// A Pipeline records Observations, which are bounded and can be merged. find_incidents() lists those that reach the
// thresholds of their kind. `kparse explain KIND` has each definition.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "kparse/analysis/bounded.h"
#include "kparse/analysis/status.h"
#include "kparse/analysis/table_limit.h"
#include "kparse/fetch_session.h"
#include "kparse/stamp.h"

namespace kparse::analysis {

struct Summary;

/// What an event is about, and not who is to blame. A member is empty unless the event has exactly one such party.
struct EventSubject {
  std::optional<std::int32_t> broker = {};
  std::string address = {};  ///< "ip:port" of a server, or the "ip" of a host.
  std::string client_id = {};
  std::string group = {};
  std::string transactional_id = {};
  std::string topic = {};  ///< Its name, or its id if the capture does not name it.
  std::optional<std::int32_t> partition = {};

  auto operator<=>(const EventSubject&) const = default;
};

struct Evidence {
  Stamp packet;  ///< Stamp::file is an index into RunStats::inputs.
  std::string sentence;
};

/// One event. All texts may contain names from the capture, with any bytes. Escape them for your medium.
struct Incident {
  std::string cause;                      ///< The id of its kind, such as "no-response". Later releases may add kinds.
  std::int64_t start_ns = 0, end_ns = 0;  ///< Since 1970.
  bool ongoing = false;                   ///< The capture does not show its end. It lasted at least until `end_ns`.
  EventSubject subject = {};
  std::string summary = {};                ///< What the packets show.
  std::vector<std::string> affected = {};  ///< Sorted client ids, and then the hosts of other clients.
  bool more_affected = false;              ///< `affected` is incomplete.
  std::vector<Evidence> evidence = {};     ///< In time order. The first is the packet that begins the event.
  std::string cluster_id = {};             ///< Empty if it is not known.
};

/// Both lists are in time order.
struct Incidents {
  std::vector<Incident> list;      ///< The failures.
  std::vector<Incident> events;    ///< The other events, which may be intended.
  std::vector<TableLimit> limits;  ///< The limits that were reached, and may have hidden an event.
};

/// With a filter on clients, groups, topics or APIs, it gives only the events that concern those.
/// Returns bad_argument if the summary was made without AnalyzerOptions::incidents.
Status find_incidents(const Summary& summary, Incidents& incidents) noexcept;

namespace incidents {

/// What a series of episodes is about. Each signal says which members it uses.
struct Subject {
  std::string server = {};  ///< "ip:port"
  std::string client_id = {};
  std::string host = {};
  std::string name = {};  ///< A group or a transactional id.
  TopicKept topic = {};
  std::int32_t number = -1;  ///< A partition or a broker id.
  std::string cluster = {};  ///< Its id, if the server does not show it. Empty if it is not known.

  auto operator<=>(const Subject&) const = default;
};

/// A time during which a signal was present. Each signal gives the numbers their meaning.
struct Episode {
  static constexpr std::size_t max_clients = 32;
  Stamp first, last, peak_at;
  std::uint64_t count = 0;
  std::int64_t total = 0, peak = 0;
  std::int64_t value = -1;  ///< The newest one counts when episodes are joined.
  std::string note;         ///< Likewise.
  bool open = false;        ///< Its end was not seen.
  SmallSet<std::string> clients{max_clients};
};

/// The episodes of one signal and one subject, in time order.
struct Track {
  static constexpr std::size_t max_episodes = 32;
  std::int64_t join_ns = 0;  ///< Episodes that are at most this far apart are one.
  /// A full track drops the episode with the smallest total, and reports that if the total is at least `notable`.
  /// If it is negative, the track records normal activity, and joins its two closest episodes instead.
  std::int64_t notable = -1;
  std::vector<Episode> episodes;
};

struct Signal {
  static constexpr std::size_t max_tracks = 100'000;
  std::map<Subject, Track> tracks;
  std::uint64_t left_out = 0;  ///< Events of subjects beyond max_tracks.
  std::uint64_t dropped = 0;   ///< Notable episodes beyond Track::max_episodes.
};

struct Observations {
  std::map<std::string, Signal, std::less<>> signals;  ///< By name.
  Stamp last;                                          ///< The newest event or tick.
  bool filtered = false;                               ///< Only selected messages, and no TCP segments, were seen.
  std::vector<TableLimit> limits;                      ///< Of the trackers' own tables.
  /// A reader that stays behind by more than this time is an incident. 0 means a minute. A merge keeps the largest.
  std::int64_t max_lag_ns = 0;

  /// Adds the observations of other connections. Throws std::bad_alloc.
  void merge(Observations&& other, std::uint64_t memory_budget = default_memory_budget);
};

}  // namespace incidents
}  // namespace kparse::analysis
