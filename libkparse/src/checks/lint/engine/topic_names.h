// SPDX-License-Identifier: MIT
// What findings call a topic. A capture that begins in mid-stream has ids long before the Metadata that names them.
#pragma once

#include <string>

#include "kparse/cluster.h"
#include "kparse/convert.h"
#include "kparse/events.h"
#include "base/wire/text.h"

namespace kparse::lint {

class TopicNames {
 public:
  explicit TopicNames(const Cluster& c) : cluster_(c) {}

  /// Its name, else its id in base64url, "?" for none.
  std::string of(const TopicRef& t) const {
    if (!t.name.empty()) return std::string(kept_name(t.name));
    if (!t.id) return "?";
    if (const std::string_view name = cluster_.topic_name(t.id); !name.empty()) return std::string(name);
    return uuid_text(t.id);
  }
  /// Where of() gave an id that has a name by now; else "".
  [[nodiscard]] std::string_view learnt_since(const std::string& given) const {
    const auto id = uuid_from_text(given);
    return id ? cluster_.topic_name(id->data()) : std::string_view();
  }

 private:
  const Cluster& cluster_;
};

}  // namespace kparse::lint
