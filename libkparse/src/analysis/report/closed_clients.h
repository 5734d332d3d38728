// SPDX-License-Identifier: MIT
// The clients of closed connections, for a run that finds its Nodes again and again. Their number grows with time, but
// most of them show the same about the nodes, so a snapshot needs only one of each kind.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "kparse/analysis/traffic.h"

namespace kparse::analysis::report {

/// Whether it has sent requests that only a KRaft controller serves.
[[nodiscard]] bool uses_controller(const ClientRow& client);

class ClosedClients {
 public:
  /// It forgets all clients when it has `limit` of them.
  explicit ClosedClients(std::size_t limit) noexcept : limit_(limit) {}

  void add(Rows<ClientRow> closed);
  /// Completes the rows of the open connections, so that they give the same Nodes as the rows of all connections.
  void add_to(Rows<ClientRow>& open) const;

 private:
  /// All that Nodes reads of a row: whether it uses a controller, whether it has one host, and its servers.
  using Kind = std::tuple<bool, bool, std::vector<std::string>>;
  [[nodiscard]] static Kind kind_of(const ClientRow& client);

  std::size_t limit_;
  std::map<std::string, ClientRow, std::less<>> rows_;
  std::map<Kind, std::set<std::string_view>> keys_;  ///< Those of `rows_`.
};

}  // namespace kparse::analysis::report
