// SPDX-License-Identifier: MIT
// Which application a client, a group or a follower belongs to.
//
// A client belongs to a group if its requests or a describe response name exactly one group, or if its client id is the
// group's name. Clients with a library's default id are combined by host, so they share a row behind NAT.
#pragma once

#include "analysis/incidents/facts.h"

namespace kparse::analysis::incidents::work {

/// A client id without the numbers and UUIDs of its instance and thread.
[[nodiscard]] std::string application_name(std::string_view client_id);

class Directory {
 public:
  using Key = std::pair<Application::Kind, std::string>;

  explicit Directory(Facts& facts);
  [[nodiscard]] Key of(const Culprit& who) const;

 private:
  using ClientKey = std::pair<std::string_view, std::string_view>;  ///< The client id and the host.

  [[nodiscard]] Key of_client(const std::string& id, const std::string& host) const;
  [[nodiscard]] Key own_clients(const std::string& host) const;

  Facts& facts_;
  std::map<ClientKey, std::int32_t> internal_;        ///< With a follower's broker id, or -1.
  std::map<ClientKey, std::string_view> committers_;  ///< With their group, or "" if they have several.
  std::set<std::string_view> groups_;
  std::map<std::string_view, std::optional<Key>> only_application_;  ///< By host.
};

}  // namespace kparse::analysis::incidents::work
