// SPDX-License-Identifier: GPL-2.0-or-later
#include "record_filter.h"

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "decoded_values.h"
#include "dump/record_match.h"
#include "preferences.h"

namespace kparse::dissector {
namespace {

struct ActiveFilter {
  std::vector<std::string> topics, keys, headers;
  std::optional<std::array<std::uint8_t, 16>> topic_id;
  std::optional<RecordMatcher> matcher;
  std::string text;

  void read(const char* preference, const char* value, std::vector<std::string>& list) {
    // Wireshark trims a preference when it reads its file, but not in its dialog.
    const std::string_view typed = value ? value : "";
    const std::size_t begin = typed.find_first_not_of(" \t\r\n");
    if (begin == typed.npos) return;
    list.emplace_back(typed.substr(begin, typed.find_last_not_of(" \t\r\n") + 1 - begin));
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
  if (filter.text.empty()) return;
  if (!filter.topics.empty()) filter.topic_id = topic_id_of(filter.topics[0]);
  if (!filter.headers.empty()) {
    // The tree writes a header as "name: value", and people copy it from there.
    std::string copied = filter.headers[0];
    if (const std::size_t colon = copied.find(": "); colon < copied.find('='))
      filter.headers.push_back(copied.replace(colon, 2, "="));
  }
  filter.matcher.emplace(filter.keys, std::span<const std::string>(), filter.headers);
}

const char* record_filter_text() noexcept { return active_filter.text.c_str(); }

bool record_selected(const RecordSet& set, const Batch& batch, const Record& record) {
  const ActiveFilter& filter = active_filter;
  if (!filter.matcher) return true;
  const bool topic_matches =
      filter.topics.empty() || matches_pattern(filter.topics[0], set.name) ||
      (filter.topic_id && set.id && std::equal(filter.topic_id->begin(), filter.topic_id->end(), set.id));
  return topic_matches && filter.matcher->matches(value_decoder(), set.name, batch, record);
}

}  // namespace kparse::dissector
