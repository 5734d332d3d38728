// SPDX-License-Identifier: MIT
#include "analysis/incidents/candidate.h"

#include <fmt/format.h>

#include "analysis/incidents/signals.h"
#include "analysis/render/human.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis::incidents {

Incident Candidate::publish() && {
  if (!high_confidence()) doubt = unproved.empty() ? "The capture does not show whose fault this is." : unproved;
  return std::move(*this);
}

Candidate candidate(const Facts& facts, std::string_view cause, const AnyRows& rows) {
  const AnyRow all = rows.size() == 1 ? *rows.front() : joined(rows);
  Candidate made;
  made.cause = cause;
  made.start_ns = all.first.time_ns;
  made.end_ns = std::max(all.first.time_ns, all.last.time_ns);
  made.ongoing = all.open;
  made.only_these_groups = made.only_these_topics = true;
  for (const AnyRow* row : rows) {
    const Subject& subject = *row->subject;
    if (!subject.client_id.empty()) made.client_ids.insert(subject.client_id);
    const bool has_group = row->names_group && !subject.name.empty();
    if (has_group) made.groups.insert(subject.name);
    made.only_these_groups = made.only_these_groups && has_group;
    if (subject.topic != TopicKept()) made.topics.insert(facts.topic(subject).shown());
    made.only_these_topics = made.only_these_topics && subject.topic != TopicKept();
    if (!row->lists_clients) continue;
    for (const std::string& name : row->saved->clients.items())
      if (!is_host(name)) made.client_ids.emplace(model::id_in_label(name));
  }
  if (rows.front()->lists_clients) add_affected(made, all.saved->clients);
  return made;
}

Candidate about_clients(const Facts& facts, std::string_view cause, const AnyRows& rows) {
  Candidate made = candidate(facts, cause, rows);
  made.hosts = distinct(rows, &Subject::host);
  made.servers = distinct(rows, &Subject::server);
  made.culprit = {
      .address = only(made.hosts), .client_id = only(distinct(rows, &Subject::client_id)), .group = only(made.groups)};
  Names names;
  for (const AnyRow* row : rows)
    if (const std::string name = id_or_host(*row->subject); !name.empty()) names.add(name);
  made.affected.clear();
  add_affected(made, names);
  return made;
}

Candidate about_consumers(Facts& facts, std::string_view cause, const AnyRows& rows) {
  Candidate made = about_clients(facts, cause, rows);
  for (const AnyRow* row : rows)
    if (!row->names_group || row->subject->name.empty()) made.groups.insert(facts.group_of(*row->subject));
  made.only_these_groups = made.groups.erase("") == 0;
  made.culprit.group = only(made.groups);
  return made;
}

void add_affected(Candidate& to, const SmallSet<std::string>& clients) {
  to.affected.insert(to.affected.end(), clients.items().begin(), clients.items().end());
  to.more_affected = to.more_affected || clients.cut();
}

void add_waiting_clients(Facts& facts, Candidate& to) {
  for (const auto& type : {signals::late, signals::late_replicated})
    for (const auto* row : facts.rows(type))
      if (row->period().overlap(to.period()) > 0 && facts.same_cluster(row->subject->server, to.culprit.address))
        add_affected(to, row->clients);
}

Parties parties_of(const Candidate& incident) {
  Parties parties{.client_ids = {incident.client_ids.begin(), incident.client_ids.end()},
                  .hosts_of_ids = incident.hosts,
                  .whole_hosts = (faults::network | Fault::wrong_address).has(incident.fault),
                  .only_these_groups = incident.only_these_groups,
                  .topics = incident.topics,
                  .only_these_topics = incident.only_these_topics,
                  .servers = incident.servers};
  for (const std::string& name : incident.affected)
    (is_host(name) ? parties.hosts : parties.client_ids).emplace_back(model::id_in_label(name));
  for (const std::string& group : incident.groups) parties.groups.emplace(model::name_in_label(group));
  const bool lists_nobody =
      incident.affected.empty() && (incident.client_ids.empty() || faults::of_brokers.has(incident.fault));
  parties.shared = incident.more_affected || !parties.groups.empty() || lists_nobody ||
                   (Fault::hot_partition | Fault::truncated_log).has(incident.fault);
  return parties;
}

std::string clients_text(const Candidate& about) {
  const Culprit& who = about.culprit;
  if (about.hosts.size() == 1 && about.affected.size() == 1) return client_name(who.client_id, only(about.hosts));
  const std::string hosts = about.hosts.size() == 1 ? only(about.hosts) : plural(about.hosts.size(), "host");
  if (about.affected.size() == 1) return fmt::format("{} on {}", about.affected.front(), hosts);
  return fmt::format("{}{} on {}", about.more_affected ? "over " : "", plural(about.affected.size(), "client"), hosts);
}

std::string members_text(const Candidate& about) {
  const std::string& group = about.culprit.group;
  const bool is_named = about.affected.size() == 1 && about.culprit.client_id == group;
  return clients_text(about) + (group.empty() || is_named ? "" : " of group " + group);
}

}  // namespace kparse::analysis::incidents
