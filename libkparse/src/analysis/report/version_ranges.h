// SPDX-License-Identifier: MIT
// Reads the ranges in ApiVersions responses. Wants::cluster gives them too, but slows down every Produce and Fetch.
#pragma once

#include <array>
#include <memory>
#include <string>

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
  struct Decoded {
    std::int16_t version = -1;
    std::string body;
    std::shared_ptr<const VersionRanges> ranges;
  };

  [[nodiscard]] std::shared_ptr<const VersionRanges> decode(const Response& response);

  ProgramSet programs_;
  std::array<Decoded, 16> recent_;  ///< A broker gives every connection the same bytes.
  std::size_t decoded_ = 0;
};

}  // namespace kparse::analysis::report
