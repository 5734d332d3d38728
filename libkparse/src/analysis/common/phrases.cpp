// SPDX-License-Identifier: MIT
#include "analysis/common/phrases.h"

#include <algorithm>

#include <fmt/format.h>

#include "analysis/common/topic_index.h"
#include "kparse/schema.h"
#include "render/human.h"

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
    if (++shown > most) return out + fmt::format(" and {} more", keys.size() - i);
    const TopicNumber now = keys[i].topic;
    out += fmt::format("{}{} [", out.empty() ? "" : ", ", printable(topics.label(now).shown()));
    for (bool first = true; i < keys.size() && keys[i].topic == now; first = false) {
      const std::int32_t from = keys[i].partition;
      std::int32_t to = from;
      for (++i; i < keys.size() && keys[i].topic == now && keys[i].partition == to + 1; ++i) ++to;
      out += fmt::format("{}{}", first ? "" : ",", from);
      if (to > from) out += fmt::format("{}{}", to == from + 1 ? "," : "-", to);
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

void compose_limits(Page& page, const std::vector<TableLimit>& limits, std::string_view lead) {
  page.section("limits");
  for (const TableLimit& limit : limits) {
    if (limit.left_out == 0) continue;
    page.blank();
    page.line(0, Style::yellow,
              fmt::format("{}: too many {} (limit {}), {} omitted.", lead, limit.name, human_count(limit.limit),
                          human_count(limit.left_out)));
  }
}

}  // namespace kparse::analysis
