// SPDX-License-Identifier: MIT
// What a run was asked to show, and what it needs to tell which incidents and findings concern that.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kparse/analysis/options.h"
#include "kparse/fetch_session.h"

namespace kparse::analysis {

/// The members of PipelineOptions that selected the traffic. Lists are sorted, and URLs have no credentials.
struct SelectedTraffic {
  FilterOptions filter = {};
  std::optional<std::int64_t> from_ns = {}, to_ns = {};  ///< Since 1970.
  std::string packet_filter = {};
  std::vector<std::string> ports = {};  ///< Such as "9092" and "19092-19094".
};

/// The servers, topics, groups and APIs that each client has used.
struct ClientRelations {
  /// Clients and their relations together, under the default memory budget.
  static constexpr std::size_t max_entries = 500'000;

  struct Row {
    std::set<std::string, std::less<>> servers;  ///< "ip:port"
    std::set<TopicKept, TopicOrder> topics;      ///< Those that its requests name, or that it has fetched.
    std::set<std::string, std::less<>> groups;   ///< Those that it is a member of, or commits for.
    std::set<std::int16_t> apis;                 ///< The keys of its requests.
    bool fetches = false;                        ///< It is a consumer.
  };
  std::map<std::pair<std::string, std::string>, Row> clients;  ///< By client id and host.
  bool incomplete = false;                                     ///< The limit was reached.
};

}  // namespace kparse::analysis
