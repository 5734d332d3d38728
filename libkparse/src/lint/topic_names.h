// SPDX-License-Identifier: MIT
// What findings call a topic. A capture that begins in mid-stream has ids long before the Metadata that names them.
#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <unordered_map>

#include "kparse/cluster.h"
#include "kparse/events.h"
#include "kparse/text.h"

namespace kparse::lint {

class TopicNames {
 public:
  explicit TopicNames(const Cluster& c) : cluster_(c) {}

  /// Its name, else its id in base64url, "?" for none.
  std::string of(const TopicRef& t) {
    if (!t.name.empty()) return std::string(kept_name(t.name));
    if (!t.id) return "?";
    if (const std::string_view name = cluster_.topic_name(t.id); !name.empty()) return std::string(name);
    std::string id = uuid_text(t.id);
    if (ids_.size() < most_ids) std::copy_n(t.id, 16, ids_[id].begin());
    return id;
  }
  /// Where of() gave an id that has a name by now; else "".
  [[nodiscard]] std::string_view learnt_since(const std::string& given) const {
    const auto at = ids_.find(given);
    return at == ids_.end() ? std::string_view{} : cluster_.topic_name(at->second.data());
  }

 private:
  static constexpr std::size_t most_ids = 10'000;  ///< others stay ids
  const Cluster& cluster_;
  std::unordered_map<std::string, std::array<std::uint8_t, 16>> ids_;
};

}  // namespace kparse::lint
