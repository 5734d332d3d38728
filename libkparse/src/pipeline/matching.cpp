// SPDX-License-Identifier: MIT
#include "pipeline/matching.h"

#include <algorithm>
#include <limits>

#include "decode/read_fields.h"
#include "kparse/convert.h"

namespace kparse::analysis {
namespace {

bool lists(const std::vector<std::string>& list, std::string_view what) {
  return std::ranges::find(list, kept_name(what), kept_name) != list.end();
}

bool has(const std::vector<std::array<std::uint8_t, 16>>& ids, const std::uint8_t* id) {
  return std::any_of(ids.begin(), ids.end(), [id](const auto& x) { return std::equal(x.begin(), x.end(), id); });
}

}  // namespace

Criteria::Criteria(const PipelineOptions& options, const Cluster& cluster)
    : options_(options.filter),
      from_ns_(options.from_ns.value_or(std::numeric_limits<std::int64_t>::min())),
      to_ns_(options.to_ns.value_or(std::numeric_limits<std::int64_t>::max())),
      cluster_(cluster) {
  for (const std::string& t : options_.topics)
    // A topic may have a name that looks like an id: it is taken for both.
    if (const auto id = topic_id_of(t)) topic_ids_.push_back(*id);
  std::ranges::copy_if(options_.topics, std::back_inserter(topic_patterns_), is_topic_pattern);
  for (const std::string& host : options_.hosts) hosts_.emplace_back(host);
}

bool Criteria::number(std::uint64_t conversation) const {
  return options_.conversations.empty() ||
         std::ranges::find(options_.conversations, conversation) != options_.conversations.end();
}

bool Criteria::host(const ConversationInfo& connection) const {
  return hosts_.empty() || std::ranges::any_of(hosts_, [&](const HostPattern& h) {
           return h.matches(connection.client) || h.matches(connection.server) ||
                  h.matches(connection.translated_client) || h.matches(connection.translated_server);
         });
}

bool Criteria::api(const Api* api, int key) const {
  return options_.apis.empty() || (api && lists(options_.apis, api->name)) || lists(options_.apis, std::to_string(key));
}

bool Criteria::client(std::string_view client_id) const {
  return options_.clients.empty() || lists(options_.clients, client_id);
}

bool Criteria::topic(const TopicRef& topic) const {
  if (options_.topics.empty()) return true;
  const std::string_view name = topic.name.empty() && topic.id ? cluster_.topic_name(topic.id) : topic.name;
  return lists(options_.topics, name) || (topic.id && has(topic_ids_, topic.id)) ||
         std::ranges::any_of(topic_patterns_, [name](const std::string& p) { return matches_pattern(p, name); });
}

bool Criteria::group(std::string_view group) const { return options_.groups.empty() || lists(options_.groups, group); }

NameWalker::NameWalker() : programs_(interest_in({}, {Mark::topic, Mark::topic_id, Mark::group})) {}

}  // namespace kparse::analysis
