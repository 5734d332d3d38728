// SPDX-License-Identifier: MIT
// Says which cluster each subject belongs to, so that the kinds see one cluster at a time.
#pragma once

#include "analysis/report/nodes.h"

namespace kparse::analysis::incidents {

/// Both arguments must outlive it.
class Clusters {
 public:
  Clusters(const Summary& summary, const report::Nodes& nodes);

  /// One id for each view. There is only one, which may be empty, unless the subjects can be told apart.
  [[nodiscard]] const std::vector<std::string_view>& views() const noexcept { return views_; }
  /// A client that uses several clusters is in each of them. A subject without any clue is in the first.
  [[nodiscard]] bool is_in(std::string_view cluster, const Subject& subject) const;

 private:
  using Ids = std::set<std::string_view>;
  [[nodiscard]] std::string_view of_server(const Subject& subject) const;

  const report::Nodes& nodes_;
  std::vector<std::string_view> views_;
  std::map<std::string_view, std::string_view> guesses_;                  ///< The model's, by server.
  std::map<std::pair<std::string_view, std::string_view>, Ids> clients_;  ///< By host and client id, or by host alone.
};

}  // namespace kparse::analysis::incidents
