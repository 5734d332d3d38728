// SPDX-License-Identifier: MIT
#include "analysis/report/version_ranges.h"

#include <algorithm>
#include <utility>

#include "kparse/node.h"
#include "kparse/walker.h"
#include "protocol/decode/read_fields.h"

namespace kparse::analysis::report {

namespace listed_api = node::api_versions_response::api_keys;

VersionRangeReader::VersionRangeReader()
    : programs_(interest_in({listed_api::api_key, listed_api::min_version, listed_api::max_version})) {}

std::shared_ptr<const VersionRanges> VersionRangeReader::read(const Response& response) {
  if (!response.known || response.api == nullptr) return nullptr;
  VersionRanges ranges;
  std::int16_t key = -1, lowest = 0;
  const auto add = [&](const FieldValue& value) {
    const auto number = static_cast<std::int16_t>(value.number);
    if (value.node == listed_api::api_key) key = number;
    if (value.node == listed_api::min_version) lowest = number;
    if (value.node == listed_api::max_version && find_api(key) != nullptr) ranges[key] = {lowest, number};
  };
  if (read_fields(programs_.require(*response.api->response, response.version), response.body, add)) return nullptr;
  const auto is_same = [&ranges](const auto& known) { return known && *known == ranges; };
  const auto place =
      std::min<std::ptrdiff_t>(std::ranges::find_if(recent_, is_same) - recent_.begin(), std::ssize(recent_) - 1);
  std::rotate(recent_.begin(), recent_.begin() + place, recent_.begin() + place + 1);
  if (!is_same(recent_.front())) recent_.front() = std::make_shared<const VersionRanges>(std::move(ranges));
  return recent_.front();
}

}  // namespace kparse::analysis::report
