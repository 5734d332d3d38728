// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"

#include "base/support/format.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis::incidents {

Participants::Participants(const Facts& known, const AnyRows& rows) : facts(known) {
  const AnyRow all = joined(rows);
  first = all.first;
  last = all.last;
  const auto names_of = [](const AnyRow* row) {
    return std::tuple(row->subject, row->names_group, row->numbers_partition, row->numbers_route, row->lists_clients);
  };
  const AnyRow* previous = nullptr;
  for (const AnyRow* row : rows) {
    const Subject& subject = *row->subject;
    open = open || row->open;
    if (previous != nullptr && !row->lists_clients && names_of(row) == names_of(previous)) continue;
    previous = row;
    if (!subject.host.empty()) hosts.insert(subject.host);
    if (row->lists_clients) {
      clients.insert(row->saved->clients.items().begin(), row->saved->clients.items().end());
      more_clients = more_clients || row->saved->clients.cut();
    }
    const bool is_listed = row->lists_clients && !row->saved->clients.items().empty();
    if (!subject.client_id.empty() || (!subject.host.empty() && !is_listed)) clients.insert(id_or_host(subject));
    if (!subject.server.empty())
      servers.insert(row->numbers_route ? facts.server(subject) : facts.server(subject.server));
    if (row->names_group && !subject.name.empty()) groups.insert(subject.name);
    if (subject.topic == TopicKept()) continue;
    const std::string topic = facts.topic(subject).shown();
    topics.insert(topic);
    if (row->numbers_partition) partitions.emplace(topic, subject.number);
  }
}

Participants::Participants(const Facts& known, const Finding& finding)
    : facts(known),
      first(finding.places.front()),
      last(finding.count > finding.places.size() ? first : std::ranges::max(finding.places, earlier)) {
  const std::string host(host_of(finding.proxied.empty() ? finding.client : finding.proxied));
  if (!host.empty()) {
    hosts.insert(host);
    clients.insert(model::client_label(finding.client_id, host));
  }
  if (!finding.server.empty()) servers.insert(facts.server(finding.server));
  if (!finding.topic.empty()) topics.insert(finding.topic);
  if (!finding.topic.empty() && finding.partition >= 0) partitions.emplace(finding.topic, finding.partition);
}

std::string Participants::clients_text() const {
  if (clients.empty()) return "a client";
  // A broker uses its number as a client id.
  std::set<std::string> names;
  for (const std::string& id : clients)
    names.insert(id.find_first_not_of("0123456789") == std::string::npos ? "client id " + id : id);
  return more_clients ? format_text("more than {} clients", clients.size()) : names_text(names, "client");
}

std::string Participants::servers_text() const {
  std::set<std::string> names;
  for (const EventSubject& server : servers) names.insert(facts.name_of(server));
  return names.empty() ? "a server" : names_text(names, "server");
}

std::string Participants::partitions_text() const {
  std::set<std::string> names;
  for (const auto& [topic, number] : partitions) names.insert(format_text("{}-{}", topic, number));
  return names_text(names, "partition");
}

std::string Participants::groups_text() const {
  std::set<std::string> labels;
  for (const std::string& group : groups) labels.insert(facts.label_of_group(group));
  return (labels.size() == 1 ? "group " : "groups ") + names_text(labels, "group");
}

std::vector<Line>& Lines::kept() {
  facts_.keep_largest(lines_, [](const Line& line) {
    return std::pair(line.failure, saturated_difference(line.end_ns, line.start_ns));
  });
  return lines_;
}

Line& Lines::add(const Participants& who, bool failure, std::string summary, std::string_view begins) {
  Line& line = (lines_.size() < 2 * Facts::max_judged ? lines_ : kept()).emplace_back();
  line.failure = failure;
  line.start_ns = who.first.time_ns;
  line.end_ns = who.last.time_ns;
  line.ongoing = who.open;
  line.summary = std::move(summary);
  line.evidence.push_back({who.first, std::string(begins)});
  line.more_affected = who.more_clients;

  std::set<std::string> ids;
  for (const std::string& client : who.clients) ids.emplace(model::id_in_label(client));
  line.affected.assign(ids.begin(), ids.end());
  sort_rows(line.affected, {}, is_host);

  EventSubject& subject = line.subject;
  if (who.servers.size() == 1) subject = *who.servers.begin();
  if (subject.address.empty()) subject.address = only(who.hosts);
  if (!who.more_clients && !is_host(only(ids))) subject.client_id = only(ids);
  subject.group = model::name_in_label(only(who.groups));
  subject.topic = only(who.topics);
  if (who.partitions.size() == 1) subject.partition = who.partitions.begin()->second;

  Parties& parties = line.parties;
  parties.hosts_of_ids = who.hosts;
  parties.topics = who.topics;
  parties.only_these_topics = !who.topics.empty();
  for (const EventSubject& server : who.servers) parties.servers.insert(server.address);
  for (const std::string& name : ids) (is_host(name) ? parties.hosts : parties.client_ids).push_back(name);
  for (const std::string& group : who.groups) parties.groups.emplace(model::name_in_label(group));
  parties.whole_hosts = true;
  parties.shared = who.more_clients || !who.groups.empty() || ids.empty();
  return line;
}

std::string threshold_text(std::int64_t ns) {
  return ns < second ? format_text("{} ms", ns / millisecond) : format_text("{:g} s", seconds(ns));
}

std::string count_text(std::int64_t count, std::string_view noun) {
  return plural(static_cast<std::uint64_t>(std::max<std::int64_t>(count, 0)), noun);
}

std::string apis_text(const std::set<std::string>& apis) {
  constexpr std::size_t most_named = 6;
  return apis.size() > most_named ? plural(apis.size(), "API") : join_text(apis, ", ");
}

std::string partition_text(const Facts& facts, const Subject& subject) {
  return format_text("{}-{}", facts.topic(subject).shown(), subject.number);
}

std::string other_partitions_text(const Participants& who) {
  if (who.partitions.size() < 2) return "";
  return format_text(" This line covers {} partitions.", who.partitions.size());
}

}  // namespace kparse::analysis::incidents
