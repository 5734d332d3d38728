// SPDX-License-Identifier: MIT
// Reads the ranges in ApiVersions responses. Wants::cluster gives them too, but slows down every Produce and Fetch.
#pragma once

#include <array>
#include <memory>

#include "kparse/analysis/traffic.h"
#include "kparse/connection.h"
#include "kparse/decode.h"

namespace kparse::analysis::report {

using VersionRanges = decltype(ServerRow::versions);

class VersionRangeReader {
 public:
  VersionRangeReader();

  /// Null if the response does not decode. Equal results are usually shared, since each connection keeps its own.
  [[nodiscard]] std::shared_ptr<const VersionRanges> read(const Response& response);

 private:
  ProgramSet programs_;
  std::array<std::shared_ptr<const VersionRanges>, 8> recent_;  ///< The latest first.
};

}  // namespace kparse::analysis::report
