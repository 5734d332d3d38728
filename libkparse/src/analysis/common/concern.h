// SPDX-License-Identifier: MIT
// Whether an incident or a finding concerns the clients, groups, topics and APIs that were selected.
//
// An incident or a finding is kept
// - with --client, if it names the client, or affects a whole group, host or topic that the client belongs to or uses;
// - with --group, if it names the group, or is not limited to other groups and concerns one of the group's members;
// - with --topic, if it names the topic, or is not limited to other topics and concerns a client that uses the topic;
// - with --api, if it concerns a client that uses the API. The search for incidents still sees all APIs, but lint
//   rules see only the selected ones.
//
// An incident names every party in its episodes, and not only its subject. Findings about the cluster
// or the capture are always kept, and top always shows all incidents. Processes that use the same client id on the same
// host count as one client. A group keeps the backlog that all the traffic shows.
//
// What only possibly matches, as when its topic has no name, is hidden, and a check is then inconclusive. For lint,
// that holds only if the finding reaches the severity of --fail-on and is not in the baseline.
#pragma once

#include <array>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/pipeline/unnamed_topics.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis {

/// Who and what an incident or a finding is about.
struct Parties {
  std::vector<std::string> client_ids = {};
  std::set<std::string> hosts_of_ids = {};  ///< If an id is in use on one of these hosts, only that client is meant.
  std::vector<std::string> hosts = {};      ///< Of clients whose id is not known.
  bool whole_hosts = false;                 ///< It is about every client on `hosts`, and not about one of them.
  std::set<std::string> groups = {};
  bool only_these_groups = true;      ///< If there are any, the other groups of its clients are not concerned.
  std::set<std::string> topics = {};  ///< By name, or else by id.
  bool only_these_topics = false;     ///< The other topics of its clients are not concerned.
  /// It is also about clients that it does not list: those of its topics, or else of its servers, or else all.
  bool shared = false;
  bool of_selected_api = false;  ///< It was found among the messages that --api selects.
  std::set<std::string> servers = {};
};

[[nodiscard]] Parties parties_of(const Finding& finding);
/// These include the clients that belong to the group, or use the topic.
[[nodiscard]] inline Parties parties_of_group(const std::string& name) { return {.groups = {name}, .shared = true}; }
[[nodiscard]] inline Parties parties_of_topic(const std::string& label) {
  return {.topics = {label}, .only_these_topics = true, .shared = true};
}

enum class Concerns : std::uint8_t { no, possibly, yes };

/// A topic or a group also stands for the clients that use it, and a client for its groups.
class Concern {
 public:
  /// `relations` must outlive this object. It may grow meanwhile, but only `Parties::client_ids` and `hosts` see that.
  Concern(const RunStats& run, const ClientRelations& relations, TopicNames names);
  /// The summary must have `unselected`, and outlive this object.
  explicit Concern(const Summary& summary);

  /// Every option that was given must match.
  [[nodiscard]] Concerns of(const Parties& parties) const;
  [[nodiscard]] bool has(const Parties& parties) const { return of(parties) == Concerns::yes; }

 private:
  using Client = decltype(ClientRelations::clients)::value_type;
  using Used = std::map<std::string, Concerns, std::less<>>;

  /// --client, --group, --topic or --api.
  struct Option {
    enum class Kind : std::uint8_t { client, group, topic, api } kind;
    Used groups = {}, topics = {}, servers = {};  ///< What the clients use that it concerns.
  };

  [[nodiscard]] bool selects_group(std::string_view group) const;
  [[nodiscard]] bool selects_api(std::int16_t key) const;
  [[nodiscard]] Concerns of_topic(const std::string& label) const;
  [[nodiscard]] Concerns of_client(const Option& option, const Client& client) const;
  [[nodiscard]] Concerns of_id(const Option& option, const std::string& id, const std::set<std::string>& hosts) const;
  [[nodiscard]] Concerns of_host(const Option& option, const std::string& host, bool whole) const;
  [[nodiscard]] Concerns of_unlisted(const Option& option, const Parties& parties) const;
  [[nodiscard]] Concerns of_parties(const Option& option, const Parties& parties) const;

  const FilterOptions filter_;
  const ClientRelations& relations_;
  const TopicNames names_;
  const TopicMatcher topics_{filter_.topics};
  const UnpairedTopics unpaired_{filter_.topics, names_};
  std::set<std::string> selected_names_;  ///< Of the topics that were selected by id.
  std::set<std::string> skipped_;         ///< Those of RunStats::skipped_records.
  std::multimap<std::string_view, const Client*> by_host_;
  bool knows_members_ = false;  ///< Each value of --group has selected a group of which a member was seen.
  std::vector<Option> options_;
};

}  // namespace kparse::analysis
