// SPDX-License-Identifier: MIT
#include "proxy/patch.h"

#include <algorithm>

#include "kparse/api_key.h"
#include "process/words.h"

namespace kparse::proxy {
namespace {

void store_number(MutableBytes bytes, const TreeNode& row, std::int64_t value) noexcept {
  for (std::uint32_t i = 0; i < row.length; ++i)
    bytes[row.offset + i] = static_cast<std::uint8_t>(value >> 8 * (row.length - 1 - i));
}

struct ErrorSetter {
  const ResponsePatch& patch;
  const FaultRule& rule;
  const FaultPlan& plan;

  [[nodiscard]] bool set_in(Body::Row structure) const {
    const auto error = patch.body.find(structure, Mark::error);
    if (!error) return false;
    store_number(patch.bytes, patch.body[*error], rule.error_code);
    // A broker reports no offset for a failed write.
    if (const auto offset = patch.body.find(structure, Mark::offset))
      store_number(patch.bytes, patch.body[*offset], -1);
    return true;
  }

  /// `in_topic`: the rule has no topic, or the row is within it.
  [[nodiscard]] bool set_below(Body::Row row, bool in_topic) const {
    const Body& body = patch.body;
    const std::vector<Body::Row> children = body.children(row);
    if (body[row].what == TreeNode::What::structure) {
      for (const Body::Row child : children)
        in_topic = in_topic || (rule.topic && plan.names_topic(body, child, *rule.topic));
      const auto partition = body.find(row, Mark::partition);
      const bool selected = in_topic && (!rule.partition || (partition && body[*partition].integer == *rule.partition));
      const bool skipped = row == 0 && belongs_below_top_level(patch.message, rule.error_code);
      if (selected && !skipped && set_in(row)) return true;
    }
    bool found = false;
    for (const Body::Row child : children)
      if (!body[child].leaf() && set_below(child, in_topic)) found = true;
    return found;
  }
};

}  // namespace

bool belongs_below_top_level(const Message& response, std::int16_t error_code) {
  const std::string_view name = error_name(error_code);
  if (contains(name, "_SESSION_") || name == "REBOOTSTRAP_REQUIRED") return false;
  return response.api_key == api_key::fetch || response.api_key == api_key::metadata ||
         response.api_key == api_key::share_fetch || response.api_key == api_key::share_acknowledge;
}

bool ResponsePatch::set_error(const FaultRule& rule, const FaultPlan& plan) const {
  const ErrorSetter setter{*this, rule, plan};
  return setter.set_below(0, !rule.topic) || (!rule.topic && !rule.partition && setter.set_in(0));
}

bool ResponsePatch::set_throttle_time(std::int32_t milliseconds) const {
  const auto row = body.find(0, Mark::throttle);
  if (row) store_number(bytes, body[*row], milliseconds);
  return row.has_value();
}

std::optional<Versions> ResponsePatch::cap_version(std::int16_t api_key, std::int16_t max_version) const {
  for (Body::Row row = 0; row + 2 < body.rows(); ++row) {
    if (body[row].what != TreeNode::What::integer || field(body[row].node).name != "apiKey" ||
        body[row].integer != api_key)
      continue;
    // Read from the bytes, which an earlier cap may have changed.
    const TreeNode &min = body[row + 1], &max = body[row + 2];
    const Versions former{load_be<std::int16_t>(&bytes[min.offset]), load_be<std::int16_t>(&bytes[max.offset])};
    if (former.hi <= max_version) return std::nullopt;
    store_number(bytes, min, std::min(former.lo, max_version));
    store_number(bytes, max, max_version);
    return former;
  }
  return std::nullopt;
}

}  // namespace kparse::proxy
