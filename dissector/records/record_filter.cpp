// SPDX-License-Identifier: GPL-2.0-or-later
#include "record_filter.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "decoded_values.h"
#include "platform/wildcards.h"
#include "preferences.h"
#include "protocol/dump/record_match.h"
#include "typed_header_items.h"

namespace kparse::dissector {
namespace {

struct ActiveFilter {
  std::vector<std::string> topics, keys, headers, without_headers;
  std::vector<std::array<std::uint8_t, 16>> topic_ids;
  std::optional<RecordMatcher> matcher, excluded;
  std::string text, names;

  [[nodiscard]] bool has_topic(const RecordSet& set) const noexcept {
    return topics.empty() ||
           std::ranges::any_of(
               topics, [&](const std::string& pattern) { return platform::matches_wildcards(pattern, set.name); }) ||
           (set.id &&
            std::ranges::any_of(topic_ids, [&](const auto& id) { return std::equal(id.begin(), id.end(), set.id); }));
  }

  void split_topics() {
    const std::string list = std::exchange(topics, {}).front();
    for (std::size_t begin = 0; (begin = list.find_first_not_of(", ", begin)) != list.npos;
         begin += topics.back().size()) {
      topics.push_back(list.substr(begin, list.find_first_of(", ", begin) - begin));
      if (const auto id = topic_id_of(topics.back())) topic_ids.push_back(*id);
    }
  }

  void read(const char* preference, const char* value, std::vector<std::string>& list) {
    // Wireshark trims a preference when it reads its file, but not in its dialog.
    const std::string_view typed = value ? value : "";
    const std::size_t begin = typed.find_first_not_of(" \t\r\n");
    if (begin == typed.npos) return;
    list.emplace_back(typed.substr(begin, typed.find_last_not_of(" \t\r\n") + 1 - begin));
    names.append(names.empty() ? "" : " and ").append(preference);
    text.append(text.empty() ? "" : " and ").append(preference).append(" \"").append(list.back()).append("\"");
  }
};

ActiveFilter& active_filter = *new ActiveFilter;

}  // namespace

void load_record_filter() {
  ActiveFilter& filter = active_filter;
  filter = {};
  filter.read("kparse.only_topic", preferences.only_topic, filter.topics);
  filter.read("kparse.only_key", preferences.only_key, filter.keys);
  filter.read("kparse.only_header", preferences.only_header, filter.headers);
  filter.read("kparse.without_header", preferences.without_header, filter.without_headers);
  if (filter.text.empty()) return;
  if (!filter.topics.empty()) filter.split_topics();
  filter.matcher.emplace(filter.keys, std::span<const std::string>(), filter.headers, &header_types());
  const std::span<const std::string> any;
  if (!filter.without_headers.empty()) filter.excluded.emplace(any, any, filter.without_headers, &header_types());
}

const char* record_filter_text() noexcept { return active_filter.text.c_str(); }

const char* record_filter_names() noexcept { return active_filter.names.c_str(); }

bool whole_set_selected(const RecordSet& set) noexcept {
  return !active_filter.matcher ||
         (active_filter.matcher->empty() && !active_filter.excluded && active_filter.has_topic(set));
}

bool record_selected(const RecordSet& set, const Batch& batch, const Record& record) {
  const ActiveFilter& filter = active_filter;
  // As in the command, a transaction's marker is no record that lacks a header.
  if (filter.excluded && (batch.control || filter.excluded->matches(nullptr, set.name, batch, record))) return false;
  return !filter.matcher ||
         (filter.has_topic(set) && filter.matcher->matches(value_decoder(), set.name, batch, record));
}

}  // namespace kparse::dissector
