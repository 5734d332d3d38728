// SPDX-License-Identifier: MIT
// What happens to the headers of records that a client copies or resends, and the fates of all copies, as plain data.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kparse/analysis/client.h"
#include "kparse/analysis/table_limit.h"
#include "kparse/analysis/topics.h"
#include "kparse/analysis/traffic.h"
#include "kparse/fate.h"
#include "kparse/stamp.h"

namespace kparse::analysis {

struct HeaderCopies {
  /// A header that the originals had, and their copies lack.
  struct Loss {
    std::string name;
    std::string renamed_to;  ///< The new header that has its value. Empty if it was dropped.
    std::uint64_t records = 0;
    Stamp read, written;  ///< Of the first such record. For a resend, `read` is the earlier attempt.
  };
  /// The copies that one producer has made from one topic to another. A resend does not count.
  struct Route {
    ClientName client;
    std::string host;
    TopicLabel from, to;
    std::uint64_t records = 0;
    std::uint64_t old_format = 0;  ///< Written in a message format without headers.
    std::vector<Loss> losses;
  };
  /// The copies that one client has produced to one topic, or fetched from it. Control records do not count.
  struct ClientFates {
    TopicLabel topic;
    report::Copy copy = report::Copy::produced;
    ClientName client;
    std::string host;
    std::array<std::uint64_t, all_fates.size()> records{};  ///< By Fate.
  };

  std::vector<Route> routes;   ///< The most records first.
  std::uint64_t unproven = 0;  ///< Records that lack headers of an equal one, but need not be its copies.
  std::string not_compared;    ///< Why records could not be compared, or "".
  std::vector<TableLimit> limits;
  /// Producers that sent records again with fewer headers, after the broker had refused them or not confirmed them.
  /// `from` equals `to`, and `records` counts only the records that lost a header. The most records first.
  std::vector<Route> resends = {};
  std::optional<std::vector<ClientFates>> fates = {};  ///< Nothing in a summary of an earlier release.
};

}  // namespace kparse::analysis
