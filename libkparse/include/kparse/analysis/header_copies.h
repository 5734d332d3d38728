// SPDX-License-Identifier: MIT
// What happens to the headers of records that a client reads and writes on, as plain data.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kparse/analysis/client.h"
#include "kparse/analysis/table_limit.h"
#include "kparse/analysis/topics.h"
#include "kparse/stamp.h"

namespace kparse::analysis {

struct HeaderCopies {
  /// A header that the originals had, and their copies lack.
  struct Loss {
    std::string name;
    std::string renamed_to;  ///< The new header that has its value. Empty if it was dropped.
    std::uint64_t records = 0;
    Stamp read, written;  ///< Of the first such record.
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

  std::vector<Route> routes;   ///< The most records first.
  std::uint64_t unproven = 0;  ///< Records that lack headers of an equal one, but need not be its copies.
  std::string not_compared;    ///< Why records could not be compared, or "".
  std::vector<TableLimit> limits;
};

}  // namespace kparse::analysis
