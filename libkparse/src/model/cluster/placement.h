// SPDX-License-Identifier: MIT
// A capture may name a server's cluster only after much of its traffic. A second reading starts with what the first
// has learnt.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/network/connection.h"

namespace kparse::model {

struct Placement {
  std::vector<std::string> cluster_ids;  ///< Empty unless there are several.
  /// By server address, by host and by Client::key. It is no_cluster for one that has several.
  std::map<std::string, std::uint32_t, std::less<>> clusters;
  bool late = false;  ///< Some server had work before its cluster was known.

  /// By its server, or else by its client. no_cluster if neither shows it.
  [[nodiscard]] std::uint32_t cluster_of(const Connection& on) const;
};

[[nodiscard]] Placement placement_of(Model& model);

}  // namespace kparse::model
