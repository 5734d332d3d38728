// SPDX-License-Identifier: GPL-2.0-or-later
#include "label.h"

#include <array>
#include <utility>

namespace kparse::dissector {
namespace {

bool is_upper(char c) noexcept { return c >= 'A' && c <= 'Z'; }
bool is_lower(char c) noexcept { return c >= 'a' && c <= 'z'; }

/// A run of capitals is one word, except for its last letter if lower case follows.
std::size_t word_size(std::string_view name) noexcept {
  for (std::size_t i = 1; i < name.size(); ++i)
    if (is_upper(name[i]) && (!is_upper(name[i - 1]) || (i + 1 < name.size() && is_lower(name[i + 1])))) return i;
  return name.size();
}

std::string capitalised(std::string_view word) {
  using Spelling = std::pair<std::string_view, std::string_view>;
  constexpr std::array spellings{Spelling{"Acl", "ACL"},   Spelling{"Acls", "ACLs"},   Spelling{"Api", "API"},
                                 Spelling{"Elr", "ELR"},   Spelling{"Hmac", "HMAC"},   Spelling{"Id", "ID"},
                                 Spelling{"Ids", "IDs"},   Spelling{"Isr", "ISR"},     Spelling{"Ms", "(ms)"},
                                 Spelling{"Sasl", "SASL"}, Spelling{"Scram", "SCRAM"}, Spelling{"Uuid", "UUID"},
                                 Spelling{"Zk", "ZK"}};
  std::string result(word);
  if (is_lower(result[0])) result[0] = static_cast<char>(result[0] - 'a' + 'A');
  for (const auto& [plain, usual] : spellings)
    if (result == plain) return std::string(usual);
  return result;
}

}  // namespace

std::string label_of(std::string_view camel_case) {
  std::string label;
  while (!camel_case.empty()) {
    const std::size_t size = word_size(camel_case);
    if (!label.empty() && label != "K") label += ' ';  // kRaftVersion
    label += capitalised(camel_case.substr(0, size));
    camel_case.remove_prefix(size);
  }
  return label;
}

}  // namespace kparse::dissector
