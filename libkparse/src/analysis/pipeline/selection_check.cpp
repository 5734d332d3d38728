// SPDX-License-Identifier: MIT
#include "analysis/pipeline/selection_check.h"

#include <algorithm>

#include "analysis/render/human.h"
#include "analysis/render/text.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "base/support/url.h"
#include "kparse/convert.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t values_kept = 1000;
constexpr std::size_t values_shown = 10;
constexpr std::size_t longest_value = 249;  // the longest name of a topic

std::vector<std::string> as_texts(const std::vector<std::uint64_t>& numbers) {
  std::vector<std::string> texts;
  texts.reserve(numbers.size());
  for (const std::uint64_t n : numbers) texts.push_back(std::to_string(n));
  return texts;
}

std::vector<std::string> as_texts(const PortSet& ports) {
  std::vector<std::string> texts;
  for (const auto& [first, last] : ports.ranges())
    texts.push_back(first == last ? std::to_string(first) : format_text("{}-{}", first, last));
  return texts;
}

void add_items(std::string_view list, std::set<std::string, std::less<>>& items) {
  while (!list.empty())
    if (const std::string_view item = take_item(list); !item.empty()) items.emplace(item);
}

/// "a, b, c and 12 more". `more`: there were others besides `values`.
std::string first_few(const std::vector<std::string_view>& values, bool more) {
  std::string text;
  const std::size_t shown = std::min(values.size(), values_shown);
  for (std::size_t i = 0; i < shown; ++i)
    text += format_text("{}{}", i == 0 ? "" : ", ", values[i].empty() ? "\"\"" : printable(values[i]));
  if (values.size() > shown) text += format_text(" and {}{} more", more ? "over " : "", values.size() - shown);
  return values.empty() ? "none" : text;
}

}  // namespace

void SelectionCheck::Option::note(std::string_view value, bool matches) {
  if (!collecting()) return;
  open = open && !matches;
  if (matches) {
    std::set<std::string, std::less<>> parts;  // A name with a comma may have been given whole.
    if (value.find(',') != value.npos) add_items(value, parts);
    std::erase_if(absent,
                  [&](const std::string& item) { return parts.contains(item) || matches_name({&item, 1}, value); });
  }
  value = value.substr(0, longest_value);
  if (seen.contains(value)) return;
  if (seen.size() < values_kept) {
    seen.emplace(value);
  } else {
    more = true;
  }
}

std::string SelectionCheck::Option::as_typed() const {
  std::string text;
  for (const std::string& value : given)
    text += format_text(" {} {}", name, printable(url::without_credentials(value)));
  return text;
}

/// The values that start like one that was given come first: they are the likely targets of a typing error.
std::string SelectionCheck::Option::values_seen() const {
  const auto likeness = [this](std::string_view value) {
    std::ptrdiff_t most = 0;
    for (const std::string& wanted : given)
      most =
          std::max(most, std::mismatch(value.begin(), value.end(), wanted.begin(), wanted.end()).first - value.begin());
    return most;
  };
  std::vector<std::string_view> values(seen.begin(), seen.end());
  sort_rows(values, [&](auto a, auto b) { return likeness(a) > likeness(b); });
  return format_text("{} seen: {}", noun, first_few(values, more));
}

SelectionCheck::SelectionCheck(const PipelineOptions& options, const Cluster& cluster)
    : options_(options),
      cluster_(cluster),
      criteria_(options, cluster),
      port_{"--port", "Server ports", as_texts(options.ports)},
      host_{"--host", "Hosts", options.filter.hosts},
      conversation_{"--conversation", "Conversations", as_texts(options.filter.conversations)},
      api_{"--api", "APIs", options.filter.apis},
      client_{"--client", "Client ids", options.filter.clients},
      topic_{"--topic", "Topics", options.filter.topics},
      group_{"--group", "Groups", options.filter.groups},
      time_open_(options.from_ns || options.to_ns) {
  if (topic_.open || group_.open) names_.emplace();
  for (Option* option : {&client_, &topic_, &group_}) {
    // The items are quoted one by one, and a comma may split the password of a URL.
    for (const std::string& value : option->given)
      if (url::without_credentials(value) == value) add_items(value, option->absent);
    if (option->absent.size() == 1) option->absent.clear();
  }
  std::erase_if(topic_.absent, [](const std::string& name) { return topic_id_of(name).has_value(); });
}

bool SelectionCheck::admits(const capture::Conn& connection) {
  if (options_.ports.empty()) return true;
  const std::uint16_t a = connection.sender(0).port;
  const std::uint16_t b = connection.sender(1).port;
  const auto translated = [&](int direction) {
    const capture::Endpoint* other = connection.translated_address(direction);
    return other != nullptr &&
           (options_.ports.has(other->port) || options_.ports.has(connection.address(direction).port));
  };
  const bool listed = options_.ports.has(a) || options_.ports.has(b) || translated(0) || translated(1);
  port_.note(std::to_string(std::min(a, b)), listed);
  return listed;
}

bool SelectionCheck::wants_messages() const noexcept {
  return api_.open || client_.collecting() || topic_.collecting() || group_.collecting() || time_open_;
}

void SelectionCheck::request(const Request& request) {
  note_time(request.frame.completed);
  if (api_.open)
    api_.note(request.api ? std::string(request.api->name) : std::to_string(request.api_key),
              criteria_.api(request.api, request.api_key));
  client_.note(request.client_id, criteria_.client(request.client_id));
  if (request.known) note_names(request.api->request, request.body_version(), request.body);
}

void SelectionCheck::response(const Response& response) {
  note_time(response.frame.completed);
  if (response.matched && response.known) note_names(response.api->response, response.version, response.body);
}

void SelectionCheck::note_number(std::uint64_t conversation) {
  first_number_ = std::min(first_number_, conversation);
  last_number_ = std::max(last_number_, conversation);
  if (criteria_.number(conversation)) conversation_.open = false;
}

void SelectionCheck::close(const ConversationInfo& connection) {
  note_number(connection.number);
  if (!host_.open) return;
  host_.note(connection.server, criteria_.host(connection));
  host_.note(without_port(connection.client), false);
}

void SelectionCheck::note_time(const Stamp& at) {
  if (criteria_.time(at)) time_open_ = false;
  first_ns_ = std::min(first_ns_, at.time_ns);
  last_ns_ = std::max(last_ns_, at.time_ns);
}

void SelectionCheck::note_names(const Message* message, int version, Bytes body) {
  if (message == nullptr || !names_ || !(topic_.collecting() || group_.collecting())) return;
  if (topic_.collecting() && before_lookups) before_lookups();
  names_->each(
      *message, version, body, [this](const TopicRef& topic) { note_topic(topic); },
      [this](std::string_view group) {
        if (!group.empty()) group_.note(group, criteria_.group(group));
      });
}

void SelectionCheck::note_topic(const TopicRef& topic) {
  if (!topic_.collecting()) return;
  const std::string_view name = topic.id != nullptr ? cluster_.topic_name(topic.id) : topic.name;
  if (const bool matches = criteria_.topic(topic); matches || !name.empty()) return topic_.note(name, matches);
  if (topic.id == nullptr || topic_ids_.size() == values_kept) return;
  std::array<std::uint8_t, 16> id{};
  std::copy_n(topic.id, id.size(), id.begin());
  if (id != decltype(id){}) topic_ids_.insert(id);  // all zeros: no id
}

/// Ids may have been given their names after they were seen.
void SelectionCheck::name_topic_ids() {
  for (const auto& id : topic_ids_) {
    const std::string_view name = cluster_.topic_name(id.data());
    const std::string nameless = format_text("id {} (--topic-ids names it)", uuid_text(id.data()));
    topic_.note(name.empty() ? nameless : name, criteria_.topic({.name = {}, .id = id.data()}));
  }
}

std::string SelectionCheck::time_as_typed() const {
  return (options_.from_ns ? " --from " + rfc3339(*options_.from_ns) : "") +
         (options_.to_ns ? " --to " + rfc3339(*options_.to_ns) : "");
}

std::vector<std::string> SelectionCheck::unmatched(bool kafka_read, bool none_passed) {
  std::vector<std::string> sentences;
  const auto check = [&](std::string_view subject, const Option& option) {
    if (option.open)
      sentences.push_back(format_text("No {} match{}. {}", subject, option.as_typed(), option.values_seen()));
  };
  if (!port_.seen.empty()) check("connections", port_);
  if (first_number_ > last_number_) return sentences;
  check("connections", host_);
  if (conversation_.open)
    sentences.push_back(format_text("No connections match{}. Connection numbers seen: {}{}", conversation_.as_typed(),
                                    first_number_,
                                    last_number_ > first_number_ ? format_text(" to {}", last_number_) : ""));
  if (!kafka_read) return sentences;

  name_topic_ids();
  for (const Option* option : {&api_, &client_, &topic_, &group_}) check("requests", *option);
  if (time_open_ && first_ns_ <= last_ns_)
    sentences.push_back(format_text("No requests match{}{}. Times seen: {} to {}", time_as_typed(),
                                    options_.from_ns > last_ns_ ? ", which is after the last message" : "",
                                    rfc3339(first_ns_), rfc3339(last_ns_)));
  if (sentences.empty() && none_passed)
    sentences.push_back(
        format_text("No requests match{}. Each option occurs in the capture, but no Kafka request meets all of them",
                    filters_as_typed(options_)));
  return sentences;
}

std::vector<std::string> SelectionCheck::unmatched_names() const {
  std::vector<std::string> sentences;
  for (const Option* option : {&client_, &topic_, &group_}) {
    if (option->open) continue;
    for (const std::string& name : option->absent)
      sentences.push_back(
          format_text("No requests match {} {}. {}", option->name, printable(name), option->values_seen()));
  }
  return sentences;
}

std::string unmatched_packet_filter(std::string_view expression, std::uint64_t packets,
                                    const std::set<std::string>& servers) {
  return format_text(
      "No packets match --filter '{}' (of {}; unlike --port and --host, it does not look into tunnels or VLAN tags by "
      "itself). TCP servers seen in the first packets: {}",
      printable(expression), human_count(packets), first_few({servers.begin(), servers.end()}, false));
}

}  // namespace kparse::analysis
