// SPDX-License-Identifier: MIT
// The figures of a JSON report that are compared. The report may be from any release, and may lack any member.
// A report that was made with --brief and with --from or --to has the whole capture's duration, so its rates are too
// low.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "analysis/diff/compare.h"
#include "analysis/diff/variation.h"
#include "base/support/json_dom.h"

namespace kparse::analysis::diff {

using Counts = std::map<std::string, double>;
using Names = std::set<std::string>;

/// In milliseconds, without empty long polls.
struct LatencyFigures {
  double responses = 0;
  double p50 = 0, p90 = 0, p99 = 0, max = 0;
  std::vector<double> means, maxima;  ///< Of the timeline's buckets that have a response.
};

struct ApiFigures {
  Count requests, request_bytes, response_bytes, failed;
  double responses = 0;
  bool long_poll = false;
  Counts versions, errors;
  LatencyFigures latency;
};

struct RecordFigures {
  Count produced, fetched;
};

struct TopicFigures : RecordFigures {
  bool named = false;
  double batches = 0;
  Counts codecs;   ///< In batches.
  Counts headers;  ///< In occurrences.
};

/// All clients with one id.
struct ClientFigures {
  std::map<std::string, Counts> versions;  ///< Requests by API and version.
  Names software;
};

/// A group, or a reader whose group is not known.
struct ReaderFigures {
  std::optional<double> behind_ms;
  double partitions = 0;  ///< Those in the lag, or 0 if that is not known.
  double commits = 0;
  double peak = 0;
  std::vector<double> lags;  ///< Of the timeline's buckets.
};

struct IncidentFigures {
  std::string summary;
  std::size_t rank = 0;                        ///< Its place in the report.
  std::map<std::string, std::string> subject;  ///< The members that are known.
};

struct Figures {
  double seconds = 0;  ///< 0 if it is not known.
  bool has_timeline = false;
  bool has_incidents = false;
  bool has_kinds = false;  ///< Otherwise its incidents have the causes of 0.7.0 and earlier.
  bool has_readers = false;
  bool has_two_clocks = false;
  std::string not_judged;
  Counts seen;
  double bytes = 0;  ///< Of Kafka messages.
  double encrypted_bytes = 0;
  /// The shares of the whole capture that it lacks and that it dropped, if a filter keeps that out of `seen`.
  double lost_share = 0, dropped_share = 0;
  RecordFigures records;
  std::map<std::string, ApiFigures> apis;
  std::map<std::string, TopicFigures> topics;
  std::vector<std::string> inferred_names;  ///< Of those topics.
  std::map<std::string, ClientFigures> clients;
  std::map<std::string, ReaderFigures> readers;
  std::map<std::string, std::vector<IncidentFigures>> incidents;  ///< By cause.
  Counts headers;

  /// Count::burst for a count whose spread over time is not known: it may have come in one burst each second.
  [[nodiscard]] double assumed_burst(double total) const noexcept;
};

/// `other` is the report that it is compared with, which may have the names of its topic ids.
/// `topics`, as --topic gives them, narrow the records, headers, codecs, errors and incidents.
[[nodiscard]] Figures read_figures(const Side& side, const Side& other, const std::vector<std::string>& topics);
[[nodiscard]] bool has_any_topic(const JsonValue& report, const std::vector<std::string>& topics);
[[nodiscard]] bool has_other_topics(const JsonValue& report, const std::vector<std::string>& topics);

/// The entry, or an empty one.
template <class Value>
[[nodiscard]] const Value& entry(const std::map<std::string, Value>& map, const std::string& key) {
  static const Value none{};
  const auto found = map.find(key);
  return found == map.end() ? none : found->second;
}

/// The keys of all maps.
template <class... Maps>
[[nodiscard]] Names keys_of(const Maps&... maps) {
  Names keys;
  const auto add = [&keys](const auto& map) {
    for (const auto& item : map) keys.insert(item.first);
  };
  (add(maps), ...);
  return keys;
}

[[nodiscard]] double sum_of(const Counts& counts) noexcept;

}  // namespace kparse::analysis::diff
