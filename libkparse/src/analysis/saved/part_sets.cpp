// SPDX-License-Identifier: MIT
#include "analysis/saved/part_sets.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>

#include "analysis/render/human.h"
#include "analysis/render/text.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::parts {
namespace {

/// Machines may know a file under different names.
using FileId = std::tuple<std::uint64_t, std::uint64_t, std::int64_t, std::int64_t, std::string>;

std::vector<FileId> files_of(const Part& part) {
  std::vector<FileId> files;
  files.reserve(part.summary.run.inputs.size());
  for (const capture::FileInfo& f : part.summary.run.inputs)
    files.emplace_back(f.packets, f.bytes, f.first_time.value_or(0), f.last_time.value_or(0),
                       f.packets == 0 ? f.name.substr(f.name.find_last_of("/\\") + 1) : "");
  return files;
}

std::set<std::string> as_set(const std::vector<std::string>& texts) { return {texts.begin(), texts.end()}; }

std::set<std::string> all_hosts(const Split& split) {
  std::set<std::string> hosts = as_set(split.captured_hosts);
  hosts.insert(split.captured_on.begin(), split.captured_on.end());
  return hosts;
}

Status conflict(const Part& a, const Part& b, std::string_view why) {
  return {Failure::bad_argument, format_text("{} and {} cannot be merged: {}", a.name, b.name, why)};
}

Status check_settings(const Part& a, const Part& b) {
  for (const auto& [one, other] : {std::pair(&a, &b), std::pair(&b, &a)}) {
    for (const auto& [name, value] : one->settings) {
      const auto theirs = other->settings.find(name);
      if (theirs == other->settings.end())
        return conflict(a, b, format_text("only {} was made with {}", one->name, name));
      if (theirs->second != value)
        return conflict(a, b, format_text("they were made with {0} {1} and {0} {2}", name, value, theirs->second));
    }
  }
  if (all_hosts(a.split) != all_hosts(b.split)) return conflict(a, b, "they were made with different --captured-hosts");
  return {};
}

Status check_set(PartSet& set) {
  sort_rows(set, {}, [](const Part* part) { return part->split.shard; });
  for (std::size_t i = 1; i < set.size(); ++i) {
    const Part &a = *set[i - 1], &b = *set[i];
    if (a.split.shards != b.split.shards)
      return conflict(
          a, b, format_text("they split the same captures into {} and {} shards", a.split.shards, b.split.shards));
    if (a.split.shard == b.split.shard) return conflict(a, b, "they have the same connections of the same captures");
  }
  return {};
}

// JSON (Not seen): `"missingShards"` and `"missingHosts"` count shards or hosts whose summaries were not given to
// `kparse merge`.
void find_missing_shards(const PartSet& set, MergeFacts& facts) {
  const Part& first = *set.front();
  const std::uint64_t missing = first.split.shards - set.size();
  if (missing == 0) return;
  std::vector<std::string> shown;
  auto next = set.begin();
  for (std::uint32_t shard = 0; shard < first.split.shards && shown.size() < 8; ++shard) {
    if (next != set.end() && (*next)->split.shard == shard) {
      ++next;
    } else {
      shown.push_back(format_text("{}/{}", shard, first.split.shards));
    }
  }
  const auto& inputs = first.summary.run.inputs;
  facts.missing.push_back(
      {"missingShards", missing,
       format_text("the connections of shard{} {}{}{}: no saved summary was given", missing == 1 ? "" : "s",
                   join_text(shown, ", "),
                   missing > shown.size() ? format_text(" and {} more", missing - shown.size()) : "",
                   inputs.empty() ? "" : " of " + printable(inputs.front().name))});
}

void find_missing_hosts(const std::vector<PartSet>& sets, MergeFacts& facts) {
  std::set<std::string> hosts = all_hosts(sets.front().front()->split);
  for (const PartSet& set : sets)
    for (const std::string& host : set.front()->split.captured_on) hosts.erase(host);
  if (hosts.empty()) return;
  facts.missing.push_back(
      {"missingHosts", hosts.size(),
       printable(format_text("the connections of {}: no saved summary was given", join_text(hosts, ", ")))});
}

/// A server that has connections in the captures of two sets. `owned`: they are from different hosts, so that each
/// connection is in only one. Empty if there is none.
std::string shared_server(const std::vector<PartSet>& sets, bool owned) {
  std::map<std::string_view, const PartSet*> seen_by;
  for (const PartSet& set : sets) {
    for (const Part* part : set) {
      if (!part->summary.traffic) continue;
      for (const auto& [key, row] : part->summary.traffic->servers.by_key) {
        const PartSet& other = *seen_by.try_emplace(row.address, &set).first->second;
        const auto& host = part->split.captured_on;
        if (&other != &set && (host.empty() || host == other.front()->split.captured_on) != owned) return row.address;
      }
    }
  }
  return "";
}

/// A server whose traffic with a third host is in the captures of two hosts. Empty if there is none.
std::string server_of_others(const std::vector<PartSet>& sets) {
  std::set<SharedTraffic::Volumes::key_type> seen;
  for (const PartSet& set : sets)
    for (const auto& [ends, bytes] : set.front()->summary.run.shared.foreign)
      if (!seen.insert(ends).second) return ends.second;
  return "";
}

Status check_hosts(const std::vector<PartSet>& sets) {
  std::map<std::string_view, const Part*> owners;
  for (const PartSet& set : sets) {
    const Part& part = *set.front();
    for (const std::string& address : part.split.captured_on) {
      const Part& owner = *owners.try_emplace(address, &part).first->second;
      if (!address.starts_with("127.") && address != "::1" &&
          as_set(owner.split.captured_on) != as_set(part.split.captured_on))
        return conflict(owner, part, format_text("their different lists in --captured-on both have {}", address));
    }
  }
  return {};
}

bool lacks_topic_names(const std::vector<PartSet>& sets) {
  std::set<TopicNames::key_type> all;
  std::size_t fewest = SIZE_MAX;
  for (const PartSet& set : sets) {
    const TopicNames& names = set.front()->summary.topic_names;
    for (const auto& [id, name] : names) all.insert(id);
    fewest = std::min(fewest, names.size());
  }
  return fewest < all.size();
}

}  // namespace

Status sort_into_sets(std::vector<Part>& parts, std::vector<PartSet>& sets) {
  std::map<std::pair<std::vector<FileId>, std::set<std::string>>, std::size_t> numbers;
  std::map<FileId, std::vector<const Part*>> readers;
  for (Part& part : parts) {
    if (part.summary.shards.size() != 1 || part.split.shard >= part.split.shards)
      return {Failure::bad_summary, part.name + ": the summary is not that of one run"};
    if (Status status = check_settings(parts.front(), part); !status.ok()) return status;
    const std::vector<FileId> files = files_of(part);
    const auto [entry, added] = numbers.try_emplace({files, as_set(part.split.captured_on)}, sets.size());
    if (added) sets.emplace_back();
    sets[entry->second].push_back(&part);
    for (std::size_t i = 0; added && i < files.size(); ++i) {
      if (std::get<0>(files[i]) == 0) continue;
      for (const Part* other : readers[files[i]]) {
        // Two hosts that talk only to each other have captures that look alike.
        if (other != &part && as_set(other->split.captured_on) == as_set(part.split.captured_on))
          return conflict(*other, part,
                          format_text("both have {}. Shards must be made from the same captures in the same order",
                                      part.summary.run.inputs[i].name));
      }
      readers[files[i]].push_back(&part);
    }
  }
  for (PartSet& set : sets)
    if (Status status = check_set(set); !status.ok()) return status;
  return check_hosts(sets);
}

MergeFacts judge_sets(const std::vector<PartSet>& sets) {
  MergeFacts facts;
  for (const PartSet& set : sets) {
    facts.parts += set.size();
    find_missing_shards(set, facts);
  }
  find_missing_hosts(sets, facts);
  if (sets.size() == 1) return facts;
  if (const std::string server = shared_server(sets, true);
      !server.empty() && sets.front().front()->summary.observations) {
    facts.caveats.push_back(format_text(
        "The clients of {} are in several summaries, and each judged the broker by its own share. An incident of a "
        "slow broker or of slow replication may have been added or missed. A capture on the broker avoids that.",
        printable(server)));
  }
  if (const std::string server = shared_server(sets, false); !server.empty()) {
    facts.caveats.push_back(format_text(
        "Connections to {} are in summaries of different captures. A connection that is in two of them counts twice, "
        "and a message that continues in another is lost. Save the files of one host together, with --captured-on and "
        "--captured-hosts if there are several hosts.",
        printable(server)));
  }
  if (const std::string server = server_of_others(sets); !server.empty()) {
    facts.caveats.push_back(format_text(
        "Two captures have connections to {} with neither end on their own host, which may count twice. Save such "
        "captures together, as those of one host.",
        printable(server)));
  }
  if (sets.front().front()->settings.contains("--topic") && lacks_topic_names(sets)) {
    facts.caveats.emplace_back(
        "Some captures lack the names of topic ids, so --topic may have missed their traffic. --topic-ids names "
        "them.");
  }
  facts.caveats.emplace_back(
      "Clocks of different captures were not corrected, and connection numbers differ from those of other commands.");
  return facts;
}

// JSON (Not seen): `"otherHost"` counts bytes that a split run left to the capture of the server's host, but that are
// missing there.
void judge_shared_traffic(const SharedTraffic& traffic, MergeFacts& facts) {
  if (traffic.left_out > 0) {
    facts.caveats.emplace_back(
        "There were too many hosts and ports to check that both ends captured the same traffic.");
    return;
  }
  // By client, because NAT may give the server another address in each capture.
  struct Balance {
    std::uint64_t left = 0, kept = 0;
    std::pair<std::uint64_t, std::string_view> most_lacking, most_in_excess;  ///< Bytes, and their server.
  };
  std::map<std::string_view, Balance> clients;
  const auto beyond = [](std::uint64_t bytes, const SharedTraffic::Volumes& other, const auto& ends) {
    const auto found = other.find(ends);
    return std::pair(bytes - std::min(bytes, found == other.end() ? 0 : found->second), std::string_view(ends.second));
  };
  for (const auto& [ends, bytes] : traffic.left) {
    Balance& balance = clients[ends.first];
    balance.left += bytes;
    balance.most_lacking = std::max(balance.most_lacking, beyond(bytes, traffic.kept, ends));
  }
  for (const auto& [ends, bytes] : traffic.kept) {
    Balance& balance = clients[ends.first];
    balance.kept += bytes;
    if (!traffic.left.contains(ends))
      balance.most_in_excess = std::max(balance.most_in_excess, beyond(bytes, traffic.left, ends));
  }
  // The two ends differ a little by retransmissions, and by when their captures began.
  constexpr std::uint64_t tolerance = 20;
  std::uint64_t lacking = 0;
  std::string lacking_example, excess_example;
  for (const auto& [client, balance] : clients) {
    if (balance.kept < balance.left - balance.left / tolerance) {
      lacking += balance.left - balance.kept;
      lacking_example = printable(format_text("{} to {}", client, balance.most_lacking.second));
    } else if (balance.kept > balance.left && balance.most_in_excess.first / 2 < balance.kept - balance.left &&
               balance.most_in_excess.first > 0) {
      excess_example = printable(format_text("{} to {}", client, balance.most_in_excess.second));
    }
  }
  if (lacking > 0) {
    facts.missing.push_back(
        {"otherHost", lacking,
         format_text("{} of connections, such as from {}, that were left to another host's capture, which lacks them",
                     human_bytes(lacking), lacking_example)});
  }
  if (excess_example.empty()) return;
  facts.caveats.push_back(
      format_text("The client's run did not leave the connections from {} to the server's run. If it has them under "
                  "another address "
                  "(NAT), they count twice: list that address among those of the server's host.",
                  excess_example));
}

}  // namespace kparse::analysis::parts
