// SPDX-License-Identifier: MIT
#include "analysis/diff/figures.h"

#include <algorithm>
#include <span>
#include <string_view>
#include <utility>

#include "analysis/render/time_format.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "model/consumers/offsets.h"
#include "protocol/dump/record_match.h"

namespace kparse::analysis::diff {
namespace {

using Json = JsonValue;
using Buckets = std::vector<double>;

/// Keeps all arithmetic finite, whatever the file says.
constexpr double smallest_figure = 1e-9, largest_figure = 1e18;
/// Files that are further apart are separate observations, as for incidents. The time between them does not count.
constexpr double longest_gap_seconds = 10;

const Json& member(const Json& object, const char* name) {
  static const Json nothing;
  const Json* const found = member_of(object, name);
  return found == nullptr ? nothing : *found;
}

std::span<const Json> elements(const Json& array) {
  return array.IsArray() ? std::span<const Json>(array.Begin(), array.Size()) : std::span<const Json>();
}

double number_in(const Json& value) {
  return value.IsNumber() && value.GetDouble() >= smallest_figure ? std::min(value.GetDouble(), largest_figure) : 0;
}

double number_at(const Json& object, const char* name) { return number_in(member(object, name)); }

std::string text_in(const Json& value) {
  if (value.IsInt64()) return std::to_string(value.GetInt64());
  return value.IsString() ? std::string(value.GetString(), value.GetStringLength()) : std::string();
}

std::string text_at(const Json& object, const char* name) { return text_in(member(object, name)); }

void add_counts(Counts& counts, const Json& object) {
  if (!object.IsObject()) return;
  for (const auto& item : object.GetObject())
    if (const double count = number_in(item.value); count > 0) counts[text_in(item.name)] += count;
}

/// Seconds since 1970 of a time as reports write it.
std::optional<double> time_at(const Json& object, const char* name) {
  const std::string text = text_at(object, name);
  std::string_view rest = text;
  const std::optional<std::int64_t> ns = take_time(rest, {"%Y-%m-%dT%H:%M:%S"});
  if (!ns || rest != "Z") return std::nullopt;
  constexpr std::int64_t second = 1'000'000'000;
  const std::int64_t seconds = *ns / second;
  return static_cast<double>(seconds) + static_cast<double>(*ns % second) * 1e-9;
}

/// What --from and --to selected: the span of the timeline or, since --brief has none, that of the verdict.
Period period_of(const Json& report) {
  const Json& timeline = member(report, "timeline");
  if (!timeline.IsObject()) {
    const Json& verdict = member(report, "verdict");
    return {time_at(verdict, "start").value_or(0), time_at(verdict, "end").value_or(largest_figure)};
  }
  std::size_t buckets = 0;
  for (const Json& series : elements(member(timeline, "series")))
    buckets = std::max(buckets, elements(member(series, "values")).size());
  const std::optional<double> start = time_at(timeline, "start");
  const double from = start.value_or(0);
  const double to = start ? from + static_cast<double>(buckets) * number_at(timeline, "stepMs") / 1000 : largest_figure;
  return {from, to};
}

/// How much of the period the inputs cover.
double seconds_of(const Json& report, const Period& period) {
  const auto [from, to] = period;
  std::vector<std::pair<double, double>> spans;
  for (const Json& input : elements(member(report, "inputs"))) {
    const double first = std::max(from, time_at(input, "firstTime").value_or(largest_figure));
    const double last = std::min(to, time_at(input, "lastTime").value_or(0));
    if (first < last) spans.emplace_back(first, last);
  }
  sort_rows(spans);
  double seconds = 0;
  double end = -largest_figure;
  for (const auto& [first, last] : spans) {
    if (first > end + longest_gap_seconds) end = first;
    seconds += std::max(0.0, last - end);
    end = std::max(end, last);
  }
  return seconds;
}

Names clusters_of(const Json& report) {
  Names ids;
  for (const Json& node : elements(member(report, "nodes"))) ids.insert(text_at(node, "clusterId"));
  ids.erase("");
  return ids;
}

class FigureReader {
 public:
  FigureReader(const Json& report, const Json& other, const std::vector<std::string>& topics)
      : report_(report), wanted_(topics) {
    for (const Json* source : {&report, &other})
      for (const Json& topic : elements(member(*source, "topics")))
        if (member(topic, "topic").IsString() && member(topic, "topicId").IsString())
          topic_names_.emplace(text_at(topic, "topicId"), text_at(topic, "topic"));
    const Names own = clusters_of(report), others = clusters_of(other);
    by_cluster_ = std::max(own.size(), others.size()) > 1 && std::ranges::find_first_of(own, others) != own.end();
    if (!by_cluster_) return;
    if (own.size() == 1) only_cluster_ = *own.begin();
    note_topic_clusters(report, only_cluster_);
    note_topic_clusters(other, others.size() == 1 ? *others.begin() : "");
  }

  Figures read(const Period& period, bool filtered) && {
    out_.seconds = seconds_of(report_, period);
    if (filtered) read_whole_loss();
    read_totals();
    for (const Json& series : elements(member(member(report_, "timeline"), "series"))) index_series(series);
    for (const Json& row : elements(member(report_, "apis"))) read_api(row);
    for (const Json& row : elements(member(report_, "topics"))) {
      if (!is_wanted(row)) continue;
      read_topic(row);
      if (member(row, "nameInferred").IsTrue()) out_.inferred_names.push_back(text_at(row, "topic"));
    }
    finish_records();
    if (!wanted_.empty()) narrow_totals();
    for (const Json& row : elements(member(report_, "clients"))) read_client(row);
    read_readers();
    read_incidents();
    return std::move(out_);
  }

 private:
  void read_totals() {
    out_.has_timeline = member(report_, "timeline").IsObject();
    out_.has_incidents = member(report_, "incidents").IsArray();
    out_.has_kinds = member(report_, "events").IsArray();
    out_.has_readers = member(report_, "readers").IsArray();
    out_.not_judged = text_at(report_, "notJudged");
    if (out_.not_judged.empty() && !out_.has_kinds && !member(report_, "operations").IsArray())
      out_.not_judged = "Its release knew few causes of incidents.";
    add_counts(out_.seen, member(report_, "seen"));
    // A report of schema 1 also has this row for a few late packets, and then has no doubt.
    const bool is_proof =
        number_at(report_, "schemaVersion") > 1 || !text_at(member(report_, "verdict"), "doubt").empty();
    for (const Json& row : elements(member(member(report_, "seen"), "notSeen")))
      if (is_proof && text_at(row, "what") == "clocks") out_.has_two_clocks = true;
    for (const Json& row : elements(member(report_, "tls"))) out_.encrypted_bytes += number_at(row, "sealedBytes");
    for (const Json& row : elements(member(report_, "headers")))
      out_.headers[text_at(row, "name")] += number_at(row, "records");
  }

  void read_whole_loss() {
    double bytes = 0;
    double cut = 0;
    for (const Json& input : elements(member(report_, "inputs"))) {
      bytes += number_at(input, "bytes");
      cut += number_at(input, "wireBytes") - number_at(input, "bytes");
    }
    for (const Json& row : elements(member(member(report_, "seen"), "notSeen"))) {
      if (text_at(row, "what") != "lost") continue;
      const double lost = number_at(row, "count");
      out_.lost_share = lost / std::max(1.0, bytes + lost);
      out_.dropped_share = std::max(0.0, lost - cut) / std::max(1.0, bytes + lost);
    }
  }

  /// The topic's name, or else its id.
  std::string topic_of(const Json& row) const {
    if (member(row, "topic").IsString()) return text_at(row, "topic");
    const std::string id = text_at(row, "topicId");
    return topic_names_.contains(id) ? topic_names_.at(id) : id;
  }

  /// The topics of a report of one cluster do not state it.
  static std::string cluster_of(const Json& row, const std::string& only_cluster) {
    return member(row, "clusterId").IsString() ? text_at(row, "clusterId") : only_cluster;
  }

  void note_topic_clusters(const Json& report, const std::string& only_cluster) {
    for (const Json& row : elements(member(report, "topics")))
      topic_clusters_[topic_of(row)].insert(cluster_of(row, only_cluster));
  }

  /// With its cluster's id if several have this name, unless a report of an earlier release has combined them.
  std::string topic_key(const Json& row) const {
    std::string name = topic_of(row);
    const auto clusters = topic_clusters_.find(name);
    if (clusters == topic_clusters_.end() || clusters->second.size() < 2 || clusters->second.contains("")) return name;
    return format_text("{} (cluster {})", name, cluster_of(row, only_cluster_));
  }

  bool is_wanted(const Json& row) const {
    if (wanted_.empty()) return true;
    const std::string name = topic_of(row);
    return out_.topics.contains(name) || (!name.empty() && wanted_.matches_label(name, text_at(row, "topicId")));
  }

  void narrow_totals() {
    out_.headers.clear();
    out_.records.produced.burst = out_.records.fetched.burst = 1;
    for (const auto& [name, topic] : out_.topics) {
      for (const auto& [header, records] : topic.headers) out_.headers[header] += records;
      for (const auto copy : {&RecordFigures::produced, &RecordFigures::fetched})
        (out_.records.*copy).burst = std::max((out_.records.*copy).burst, (topic.*copy).burst);
    }
    for (auto& api : out_.apis) api.second.errors.clear();
    for (const Json& row : elements(member(report_, "errors")))
      if (is_wanted(row)) out_.apis[text_at(row, "api")].errors[text_at(row, "name")] += number_at(row, "count");
  }

  void index_series(const Json& series) {
    const Json& labels = member(series, "labels");
    if (!labels.IsObject()) return;
    std::string owner;
    if (labels.HasMember("api")) {
      owner = "api " + text_at(labels, "api");
    } else if (labels.HasMember("topic")) {
      owner = "topic " + topic_key(labels);
    } else if (labels.HasMember("group")) {
      owner = "group " + text_at(labels, "group");
    } else if (labels.MemberCount() > 0) {
      return;
    }
    series_.emplace(std::pair(text_at(series, "name"), owner), &member(series, "values"));
  }

  /// The values that were measured. A topic has two series if only the other report pairs its id with its name.
  Buckets buckets(const char* name, const std::string& owner) const {
    Buckets sums;
    const auto [first, last] = series_.equal_range({name, owner});
    for (auto series = first; series != last; ++series) {
      std::size_t at = 0;
      for (const Json& value : elements(*series->second)) {
        if (!value.IsNumber()) continue;
        if (at == sums.size()) sums.push_back(0);
        sums[at++] += number_in(value);
      }
    }
    return sums;
  }

  /// The total came in `parts`, such as requests or batches, and a burst is at least one of them.
  Count count(double total, double parts, const char* series, const std::string& owner) const {
    const Buckets values = buckets(series, owner);
    const double burst = values.empty() ? out_.assumed_burst(total) : burst_of(values);
    return {total, std::max(burst, total / std::max(1.0, parts))};
  }

  void read_api(const Json& row) {
    const std::string name = text_at(row, member(row, "api").IsString() ? "api" : "apiKey");
    const std::string owner = "api " + name;
    ApiFigures& api = out_.apis[name];
    const double requests = number_at(row, "requests");
    api.responses = number_at(row, "responses");
    api.requests = count(requests, requests, "requests", owner);
    api.request_bytes = count(number_at(row, "requestBytes"), requests, "requestBytes", owner);
    api.response_bytes = count(number_at(row, "responseBytes"), api.responses, "responseBytes", owner);
    api.failed = count(number_at(row, "failed"), api.responses, "errors", owner);
    api.long_poll = number_at(row, "longPolls") > 0;
    add_counts(api.versions, member(row, "versions"));
    add_counts(api.errors, member(row, "errors"));
    out_.bytes += api.request_bytes.total + api.response_bytes.total;

    const Json& latency = member(row, member(row, "ownLatencyMs").IsObject() ? "ownLatencyMs" : "latencyMs");
    api.latency = {.responses = api.responses - number_at(row, "longPolls"),
                   .p50 = number_at(latency, "p50"),
                   .p90 = number_at(latency, "p90"),
                   .p99 = number_at(latency, "p99"),
                   .max = number_at(member(row, "latencyMs"), "max"),
                   .means = buckets("meanLatency", owner),
                   .maxima = buckets("maxLatency", owner)};
  }

  void read_topic(const Json& row) {
    TopicFigures& topic = out_.topics[topic_key(row)];
    topic.named = topic.named || topic_of(row) != text_at(row, "topicId");
    const auto add = [&](const char* copy, Count& of_topic, Count& of_all) {
      const double records = number_at(member(row, copy), "records");
      const double batches = number_at(member(row, copy), "batches");
      topic.batches += batches;
      of_topic.total += records;
      of_topic.burst = std::max(of_topic.burst, records / std::max(1.0, batches));
      of_all.total += records;
    };
    add("produced", topic.produced, out_.records.produced);
    add("fetched", topic.fetched, out_.records.fetched);
    add_counts(topic.codecs, member(row, "codecs"));
    add_counts(topic.headers, member(row, "headers"));
  }

  void finish_records() {
    const auto finish = [this](RecordFigures& records, const std::string& owner, double writes, double reads) {
      records.produced = count(records.produced.total, writes, "recordsProduced", owner);
      records.fetched = count(records.fetched.total, reads, "recordsFetched", owner);
    };
    for (auto& [name, topic] : out_.topics)
      finish(topic, "topic " + name, topic.produced.total / topic.produced.burst,
             topic.fetched.total / topic.fetched.burst);
    finish(out_.records, "", entry(out_.apis, "Produce").requests.total,
           entry(out_.apis, "Fetch").responses + entry(out_.apis, "ShareFetch").responses);
  }

  void read_client(const Json& row) {
    ClientFigures& client = out_.clients[text_at(row, "clientId")];
    if (const Json& apis = member(row, "apis"); apis.IsObject())
      for (const auto& api : apis.GetObject()) add_counts(client.versions[text_in(api.name)], api.value);
    if (const std::string software = text_at(row, "software"); !software.empty())
      client.software.insert(software + " " + text_at(row, "softwareVersion"));
  }

  /// Which of two groups with one name has the plain label differs from capture to capture.
  ReaderFigures& reader_of(const Json& row, const std::string& label) {
    const std::string cluster = by_cluster_ ? text_at(row, "clusterId") : "";
    return out_.readers[cluster.empty() ? label : format_text("{} (cluster {})", model::name_in_label(label), cluster)];
  }

  void read_readers() {
    for (const Json& row : elements(member(report_, "readers"))) {
      std::string name = text_at(row, "group");
      if (name.empty()) name = text_at(row, "clientId");
      if (name.empty()) name = text_at(row, "address");
      ReaderFigures& reader = reader_of(row, name);
      reader.partitions = number_at(row, "partitionsMeasured");
      if (member(row, "behindMs").IsNumber())
        reader.behind_ms = std::max(reader.behind_ms.value_or(0), number_at(row, "behindMs"));
    }
    Counts commits;
    for (const Json& row : elements(member(report_, "groups"))) {
      const Json& apis = member(row, "apis");
      commits[text_at(row, "group")] = number_at(apis, "OffsetCommit") + number_at(apis, "TxnOffsetCommit");
    }
    for (const Json& row : elements(member(report_, "peakLag"))) {
      const std::string label = text_at(row, "group");
      ReaderFigures& reader = reader_of(row, label);
      reader.peak = number_at(row, "peak");
      reader.commits = entry(commits, std::string(model::name_in_label(label)));
      reader.lags = buckets("lag", "group " + label);
    }
  }

  void read_incidents() {
    std::size_t rank = 0;
    for (const Json& row : elements(member(report_, "incidents"))) {
      const Json& subject = member(row, out_.has_kinds ? "subject" : "culprit");
      if (!is_wanted(subject)) continue;
      IncidentFigures& incident = out_.incidents[text_at(row, "cause")].emplace_back();
      incident.summary = text_at(row, "summary");
      incident.rank = rank++;
      if (by_cluster_) incident.subject["clusterId"] = text_at(row, "clusterId");
      for (const char* name : {"broker", "address", "clientId", "group", "transactionalId", "topic", "partition"})
        if (std::string value = text_at(subject, name); !value.empty()) incident.subject[name] = std::move(value);
    }
  }

  const Json& report_;
  const TopicMatcher wanted_;
  std::map<std::string, std::string> topic_names_;                          ///< By id.
  std::multimap<std::pair<std::string, std::string>, const Json*> series_;  ///< By name and owner.
  bool by_cluster_ = false;                      ///< There are several clusters, and both reports have one of them.
  std::string only_cluster_;                     ///< Of this report. Empty if it has several.
  std::map<std::string, Names> topic_clusters_;  ///< By topic_of(), from both reports.
  Figures out_;
};

}  // namespace

double Figures::assumed_burst(double total) const noexcept { return std::max(1.0, total / std::max(1.0, seconds)); }

Figures read_figures(const Side& side, const Side& other, const std::vector<std::string>& topics) {
  // Both sides must be timed in the same way.
  const Period period = side.period && other.period ? *side.period : period_of(side.report);
  return FigureReader(side.report, other.report, topics).read(period, side.period.has_value());
}

static bool has_topic(const JsonValue& report, const std::vector<std::string>& topics, bool selected) {
  const TopicMatcher wanted(topics);
  return std::ranges::any_of(elements(member(report, "topics")), [&](const Json& row) {
    return wanted.matches_label(text_at(row, "topic"), text_at(row, "topicId")) == selected;
  });
}

bool has_any_topic(const JsonValue& report, const std::vector<std::string>& topics) {
  return has_topic(report, topics, true);
}

bool has_other_topics(const JsonValue& report, const std::vector<std::string>& topics) {
  return has_topic(report, topics, false);
}

double sum_of(const Counts& counts) noexcept {
  double sum = 0;
  for (const auto& item : counts) sum += item.second;
  return sum;
}

}  // namespace kparse::analysis::diff
