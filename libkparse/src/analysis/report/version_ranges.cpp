// SPDX-License-Identifier: MIT
#include "analysis/report/version_ranges.h"

#include <utility>

#include "kparse/node.h"
#include "kparse/walker.h"
#include "protocol/decode/read_fields.h"

namespace kparse::analysis::report {

namespace listed_api = node::api_versions_response::api_keys;

VersionRangeReader::VersionRangeReader()
    : programs_(interest_in({listed_api::api_key, listed_api::min_version, listed_api::max_version})) {}

std::shared_ptr<const VersionRanges> VersionRangeReader::decode(const Response& response) {
  VersionRanges ranges;
  std::int16_t key = -1, lowest = 0;
  const auto add = [&](const FieldValue& value) {
    const auto number = static_cast<std::int16_t>(value.number);
    if (value.node == listed_api::api_key) key = number;
    if (value.node == listed_api::min_version) lowest = number;
    if (value.node == listed_api::max_version && find_api(key) != nullptr) ranges[key] = {lowest, number};
  };
  if (read_fields(programs_.require(*response.api->response, response.version), response.body, add)) return nullptr;
  return std::make_shared<const VersionRanges>(std::move(ranges));
}

std::shared_ptr<const VersionRanges> VersionRangeReader::read(const Response& response) {
  constexpr std::size_t largest_kept = 16U << 10;
  if (!response.known || response.api == nullptr) return nullptr;
  const std::string_view body = text(response.body);
  for (const Decoded& known : recent_)
    if (known.version == response.version && known.body == body) return known.ranges;
  auto ranges = decode(response);
  if (body.size() <= largest_kept) recent_[decoded_++ % recent_.size()] = {response.version, std::string(body), ranges};
  return ranges;
}

}  // namespace kparse::analysis::report
