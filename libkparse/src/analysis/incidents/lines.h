// SPDX-License-Identifier: MIT
// Turns episodes into the lines of the report. This header includes all that a kind needs.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "analysis/common/concern.h"
#include "analysis/common/phrases.h"
#include "analysis/incidents/facts.h"
#include "analysis/incidents/kinds.h"
#include "analysis/incidents/tracker.h"
#include "analysis/render/human.h"
#include "base/support/format.h"

namespace kparse::analysis::incidents {

/// Those whom some episodes name. Each text has one or two names, and counts the others.
struct Participants {
  /// `rows` must not be empty.
  Participants(const Facts& known, const AnyRows& rows);
  /// A finding lists only its first packets. If it has more, its end is not known, and `last` is `first`.
  Participants(const Facts& known, const Finding& finding);

  [[nodiscard]] std::string clients_text() const;
  [[nodiscard]] std::string hosts_text() const { return names_text(hosts, "host"); }
  [[nodiscard]] std::string servers_text() const;
  [[nodiscard]] std::string topics_text() const { return names_text(topics, "topic"); }
  [[nodiscard]] std::string partitions_text() const;
  [[nodiscard]] std::string groups_text() const;

  const Facts& facts;
  Stamp first, last;
  bool open = false;
  bool more_clients = false;      ///< `clients` is incomplete.
  std::set<std::string> clients;  ///< Their ids, or else their hosts.
  std::set<std::string> hosts, groups, topics;
  std::set<EventSubject> servers;
  std::set<std::pair<std::string, std::int32_t>> partitions;
};

struct Line : Incident {
  bool failure = false;
  Parties parties;  ///< For a selection.
};

/// The lines of one kind.
class Lines {
 public:
  explicit Lines(Facts& facts) noexcept : facts_(facts) {}

  /// `begins` says what the first packet is. The caller can add to the result until the next call.
  Line& add(const Participants& who, bool failure, std::string summary, std::string_view begins);
  /// At most Facts::max_judged lines. Failures are kept first, and then the longest.
  [[nodiscard]] std::vector<Line>& kept();

 private:
  Facts& facts_;
  std::vector<Line> lines_;
};

// Keys for bursts_by().
inline constexpr auto by_time = [](const AnyRow& /*row*/) { return 0; };
inline constexpr auto by_server = [](const AnyRow& row) { return row.subject->server; };
inline constexpr auto by_name = [](const AnyRow& row) { return row.subject->name; };
inline constexpr auto by_client = [](const AnyRow& row) {
  return std::pair(row.subject->client_id, row.subject->host);
};

[[nodiscard]] inline std::int64_t length_ns(const AnyRow& row) noexcept {
  return saturated_difference(row.last.time_ns, row.first.time_ns);
}
/// "6.1 s"
[[nodiscard]] inline std::string time_text(std::int64_t ns) { return duration_text(seconds(ns)); }
/// "2 s" or "75 ms", for a definition.
[[nodiscard]] std::string threshold_text(std::int64_t ns);
/// "3 offsets". A negative number counts as 0.
[[nodiscard]] std::string count_text(std::int64_t count, std::string_view noun);
/// "Fetch, Produce"
[[nodiscard]] std::string apis_text(const std::set<std::string>& apis);
/// "orders-1"
[[nodiscard]] std::string partition_text(const Facts& facts, const Subject& subject);
/// " This line covers 3 partitions.", or nothing if there is only one.
[[nodiscard]] std::string other_partitions_text(const Participants& who);

}  // namespace kparse::analysis::incidents
