// SPDX-License-Identifier: MIT
#include "analysis/common/phrases.h"

#include <algorithm>
#include <set>

#include "analysis/common/topic_index.h"
#include "analysis/render/human.h"
#include "analysis/render/text.h"
#include "base/support/format.h"
#include "kparse/schema.h"

namespace kparse::analysis {

std::string_view name_of_api(std::int16_t key) noexcept {
  const Api* const api = find_api(key);
  return api != nullptr ? api->name : std::string_view();
}

std::string name_or_key(std::int16_t key) {
  const std::string_view name = name_of_api(key);
  return name.empty() ? std::to_string(key) : std::string(name);
}

std::string partitions_text(std::vector<PartitionKey> keys, const TopicLabels& topics, std::size_t most) {
  normalize(keys, topics);
  if (keys.empty()) return "no partitions";
  std::string out;
  std::size_t shown = 0;
  for (std::size_t i = 0; i < keys.size();) {
    if (++shown > most) return out + format_text(" and {} more", keys.size() - i);
    const TopicNumber now = keys[i].topic;
    out += format_text("{}{} [", out.empty() ? "" : ", ", printable(topics.label(now).shown()));
    for (bool first = true; i < keys.size() && keys[i].topic == now; first = false) {
      const std::int32_t from = keys[i].partition;
      std::int32_t to = from;
      for (++i; i < keys.size() && keys[i].topic == now && keys[i].partition == to + 1; ++i) ++to;
      out += format_text("{}{}", first ? "" : ",", from);
      if (to > from) out += format_text("{}{}", to == from + 1 ? "," : "-", to);
    }
    out += ']';
  }
  return out;
}

std::string time_of_day(std::int64_t time_ns, const RunStats& run) {
  constexpr std::int64_t day = 86'400'000'000'000;
  const bool several_days = std::ranges::any_of(run.inputs, [time_ns](const capture::FileInfo& file) {
    return time_ns - file.first_time.value_or(time_ns) >= day || file.last_time.value_or(time_ns) - time_ns >= day;
  });
  const std::string text = human_time(time_ns);
  return several_days ? text.substr(0, 21) : text.substr(11, 10);
}

bool follows_budget(const TableLimit& limit) {
  // Saved summaries identify a limit only by its name. These are the ends of names.
  static constexpr std::string_view fixed[] = {"connections without data",
                                               "translations and proxies",
                                               "requests kept for their answer",
                                               "list of one message",
                                               "bytes of a batch",
                                               " of a connection",
                                               " one partition",
                                               "replica ids of a client",
                                               "a Fetch request's partitions",
                                               "records listed",
                                               "stalled connections",
                                               "episodes of an incident signal",
                                               "incidents of one cause",
                                               "client hosts",
                                               "clusters",
                                               "brokers of the network section",
                                               "APIs of the timeline",
                                               "search steps"};
  return limit.why == TableLimit::Why::rows &&
         std::ranges::none_of(fixed, [&](std::string_view name) { return limit.name.ends_with(name); });
}

std::string beyond_budget(const std::vector<TableLimit>& limits) {
  constexpr std::size_t most_named = 6;
  constexpr std::string_view shared = "several rules: ";
  std::set<std::string_view> names;
  std::string list;
  for (const TableLimit& limit : limits) {
    if (limit.left_out == 0 || !follows_budget(limit)) continue;
    std::string_view name = limit.name;
    name = name.starts_with(shared) ? name.substr(shared.size()) : name.substr(0, name.find(": "));
    if (names.insert(name).second && names.size() <= most_named) list += (list.empty() ? "" : ", ") + printable(name);
  }
  if (names.empty()) return {};
  if (names.size() > most_named) list += format_text(" and {} more", names.size() - most_named);
  return format_text("{} full ({}), so some results are missing; raise --memory-budget.",
                     names.size() == 1 ? "A table was" : "Tables were", list);
}

void compose_limits(Page& page, const std::vector<TableLimit>& limits, std::string_view lead) {
  page.section("limits");
  if (const std::string full = beyond_budget(limits); !full.empty()) {
    page.blank();
    page.line(0, Style::yellow, full);
  }
  for (const TableLimit& limit : limits) {
    if (limit.left_out == 0 || follows_budget(limit)) continue;
    page.blank();
    page.line(0, Style::yellow,
              format_text("{}: too many {} (limit {}), {} omitted.", lead, limit.name, human_count(limit.limit),
                          human_count(limit.left_out)));
  }
}

}  // namespace kparse::analysis
