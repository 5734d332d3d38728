// SPDX-License-Identifier: MIT
#include "pipeline/matching.h"

#include <algorithm>
#include <limits>

#include "kparse/convert.h"

namespace kparse::analysis {
namespace {

bool lists(const std::vector<std::string>& list, std::string_view what) {
  return std::ranges::find(list, kept_name(what), kept_name) != list.end();
}

/// "10.0.0.1" fits "10.0.0.1:9092"; "[::1]" and "::1" fit "[::1]:9092".
bool host_fits(std::string_view wanted, std::string_view address) {
  return wanted == address || wanted == without_port(address) || wanted == host_of(address);
}

Interest content_interest() {
  Interest i = Interest::nothing();
  i.add(Mark::topic);
  i.add(Mark::topic_id);
  i.add(Mark::group);
  return i;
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
    if (const auto id = uuid_from_text(t)) topic_ids_.push_back(*id);
}

bool Criteria::number(std::uint64_t conversation) const {
  return options_.conversations.empty() ||
         std::ranges::find(options_.conversations, conversation) != options_.conversations.end();
}

bool Criteria::host(const ConversationInfo& connection) const {
  return options_.hosts.empty() || std::any_of(options_.hosts.begin(), options_.hosts.end(), [&](const std::string& h) {
           return host_fits(h, connection.client) || host_fits(h, connection.server) ||
                  host_fits(h, connection.translated_client) || host_fits(h, connection.translated_server);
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
  return lists(options_.topics, name) || (topic.id && has(topic_ids_, topic.id));
}

bool Criteria::group(std::string_view group) const { return options_.groups.empty() || lists(options_.groups, group); }

NameWalker::NameWalker() : programs_(content_interest()) {}

}  // namespace kparse::analysis
