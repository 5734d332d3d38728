// SPDX-License-Identifier: MIT
// Reads the cluster's id, which no event carries, from a response.
#pragma once

#include <string>
#include <string_view>

#include "kparse/connection.h"
#include "kparse/decode.h"

namespace kparse::model {

class ClusterIdReader {
 public:
  ClusterIdReader();
  /// A view into the body of a Metadata or DescribeCluster response. Empty if it has no id.
  [[nodiscard]] std::string_view read(const Response& response);

 private:
  ProgramSet programs_;
  std::string checked_;
};

}  // namespace kparse::model
