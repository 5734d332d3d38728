// SPDX-License-Identifier: MIT
#include "pipeline/matching.h"

#include <algorithm>
#include <limits>

namespace kparse::cli {
namespace {

bool lists(const std::vector<std::string>& list, std::string_view what) {
  return std::ranges::find(list, kept_name(what), kept_name) != list.end();
}

/// 22 characters of base64url, as Kafka prints an id. A topic may have such a name as well: it is taken for both.
bool read_id(std::string_view text, std::array<std::uint8_t, 16>& id) {
  constexpr std::string_view digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
  if (text.size() != 22) return false;
  std::uint32_t bits = 0;
  int have = 0;
  std::size_t at = 0;
  for (char c : text) {
    const std::size_t digit = digits.find(c);
    if (digit == digits.npos) return false;
    bits = bits << 6 | static_cast<std::uint32_t>(digit);
    have += 6;
    if (have >= 8 && at < id.size()) id[at++] = static_cast<std::uint8_t>(bits >> (have -= 8));
  }
  return at == id.size();
}

/// "10.0.0.1" fits "10.0.0.1:9092"; "[::1]" and "::1" fit "[::1]:9092".
bool host_fits(std::string_view wanted, std::string_view address) {
  if (wanted == address) return true;
  std::string_view host = address.substr(0, address.rfind(':'));
  if (wanted == host) return true;
  return host.size() > 2 && host.front() == '[' && wanted == host.substr(1, host.size() - 2);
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

Criteria::Criteria(const CommonOptions& options, const Cluster& cluster)
    : options_(options.filter),
      from_ns_(options.from_ns.value_or(std::numeric_limits<std::int64_t>::min())),
      to_ns_(options.to_ns.value_or(std::numeric_limits<std::int64_t>::max())),
      cluster_(cluster) {
  std::array<std::uint8_t, 16> id{};
  for (const std::string& t : options_.topics)
    if (read_id(t, id)) topic_ids_.push_back(id);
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

}  // namespace kparse::cli
