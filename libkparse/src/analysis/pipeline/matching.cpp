// SPDX-License-Identifier: MIT
#include "analysis/pipeline/matching.h"

#include <algorithm>
#include <limits>

#include "analysis/render/human.h"
#include "analysis/render/text.h"
#include "base/support/url.h"
#include "kparse/convert.h"
#include "protocol/decode/read_fields.h"

namespace kparse::analysis {
namespace {

bool lists(const std::vector<std::string>& list, std::string_view what) {
  return std::ranges::find(list, what) != list.end();
}

/// Events and tables have only the start of a very long name.
bool lists_long_name(const std::vector<std::string>& list, std::string_view name) {
  return name.size() >= max_name && std::ranges::find(list, kept_name(name), kept_name) != list.end();
}

}  // namespace

std::string filters_as_typed(const PipelineOptions& options) {
  std::string text;
  const auto add = [&text](const char* name, const std::vector<std::string>& values) {
    for (const std::string& value : values) text += name + printable(url::without_credentials(value));
  };
  add(" --host ", options.filter.hosts);
  for (const std::uint64_t number : options.filter.conversations) text += " --conversation " + std::to_string(number);
  add(" --api ", options.filter.apis);
  add(" --client ", options.filter.clients);
  add(" --topic ", options.filter.topics);
  add(" --group ", options.filter.groups);
  if (options.from_ns) text += " --from " + rfc3339(*options.from_ns);
  if (options.to_ns) text += " --to " + rfc3339(*options.to_ns);
  return text;
}

Criteria::Criteria(const PipelineOptions& options, const Cluster& cluster)
    : options_(options.filter),
      topics_(options.filter.topics),
      from_ns_(options.from_ns.value_or(std::numeric_limits<std::int64_t>::min())),
      to_ns_(options.to_ns.value_or(std::numeric_limits<std::int64_t>::max())),
      cluster_(cluster) {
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

bool matches_api(const std::vector<std::string>& values, const Api* api, int key) {
  return values.empty() || (api && lists(values, api->name)) || lists(values, std::to_string(key));
}

bool Criteria::api(const Api* api, int key) const { return matches_api(options_.apis, api, key); }

bool Criteria::client(std::string_view client_id) const {
  return matches_name(options_.clients, client_id) || lists_long_name(options_.clients, client_id);
}

bool Criteria::topic(const TopicRef& topic) const {
  if (topics_.empty() || lists_long_name(options_.topics, topic.name) ||
      topics_.matches(topic.name.empty() && topic.id ? cluster_.topic_name(topic.id) : topic.name, topic.id))
    return true;
  // A message that has only the name is about the same topic as the id that was asked for.
  return topic.id == nullptr && !topic.name.empty() &&
         std::ranges::any_of(options_.topics, [&](const std::string& value) {
           const auto id = topic_id_of(value);
           return id && cluster_.topic_name(id->data()) == topic.name;
         });
}

bool Criteria::group(std::string_view group) const {
  // Most errors and producers belong to no group, and "*" must not select those.
  if (group.empty()) return options_.groups.empty() || lists(options_.groups, "");
  return matches_name(options_.groups, group) || lists_long_name(options_.groups, group);
}

NameWalker::NameWalker() : programs_(interest_in({}, {Mark::topic, Mark::topic_id, Mark::group})) {}

}  // namespace kparse::analysis
