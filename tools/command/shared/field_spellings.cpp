// SPDX-License-Identifier: MIT
#include "command/shared/field_spellings.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/support/ascii.h"
#include "base/support/format.h"

namespace kparse::cli {
namespace {

struct Match {
  NodeId node = no_node;
  NodeId other = no_node;  ///< A field of another name that fits as well.
};

/// The exact spelling comes first, and then a field that the version has.
Match find_field(NodeId parent, int version, std::string_view name) noexcept {
  Match match;
  int best = -1;
  for (int row = parent + 1; row <= parent + field(parent).below; row += field(static_cast<NodeId>(row)).below + 1) {
    const auto node = static_cast<NodeId>(row);
    const Field& candidate = field(node);
    if (!is_same_field_name(candidate.name, name)) continue;
    const int rank = (candidate.name == name ? 2 : 0) + (candidate.versions.has(version) ? 1 : 0);
    if (rank == best && candidate.name != field(match.node).name) match.other = node;
    if (rank > best) match = {node};
    best = std::max(best, rank);
  }
  return match;
}

/// The depth of the recursion is that of the schema.
std::string respell_object(NodeId parent, int version, const rapidjson::Value& json, JsonSource& source) {
  if (!json.IsObject()) return "";
  std::vector<std::pair<NodeId, std::string_view>> given;
  for (const auto& member : json.GetObject()) {
    const std::string_view name(member.name.GetString(), member.name.GetStringLength());
    const Match match = find_field(parent, version, name);
    if (match.node == no_node) continue;
    const Field& own = field(match.node);
    if (match.other != no_node) return format_text("{}: may mean {} or {}", name, own.name, field(match.other).name);
    for (const auto& [node, spelling] : given)
      if (node == match.node) return format_text("{}: is given twice, as {} and as {}", own.name, spelling, name);
    given.emplace_back(match.node, name);
    if (name != own.name) source.rename(member.name, own.name);
    if (own.below == 0) continue;
    if (const std::string wrong = respell_object(match.node, version, member.value, source); !wrong.empty())
      return format_text("{}.{}", own.name, wrong);
    for (rapidjson::SizeType i = 0; member.value.IsArray() && i < member.value.Size(); ++i)
      if (const std::string wrong = respell_object(match.node, version, member.value[i], source); !wrong.empty())
        return format_text("{}[{}].{}", own.name, i, wrong);
  }
  return "";
}

}  // namespace

bool is_same_field_name(std::string_view a, std::string_view b) noexcept {
  for (;; a.remove_prefix(1), b.remove_prefix(1)) {
    while (a.starts_with('_')) a.remove_prefix(1);
    while (b.starts_with('_')) b.remove_prefix(1);
    if (a.empty() || b.empty()) return a.empty() && b.empty();
    if (to_lower(a[0]) != to_lower(b[0])) return false;
  }
}

std::string respell_fields(const Message& message, int version, const rapidjson::Value& json, JsonSource& source) {
  source.forget_names();
  return respell_object(message.root, version, json, source);
}

}  // namespace kparse::cli
