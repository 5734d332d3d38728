// SPDX-License-Identifier: MIT
// Topics as numbers, and what they are called once everything was read.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kparse/analysis/topics.h"
#include "kparse/cluster.h"
#include "kparse/fetch_session.h"
#include "kparse/same.h"

namespace kparse::analysis {

/// Keeps the id of a topic if it has one, and else its name.
[[nodiscard]] TopicKept keep_topic(const TopicRef&);

[[nodiscard, gnu::always_inline]] inline bool same_topic(const TopicKept& kept, const TopicRef& t) noexcept {
  return t.id ? kept.has_id && same_id(kept.id.data(), t.id) : !kept.has_id && same_text(kept.name, t.name);
}

[[nodiscard]] TopicLabel label_of(const TopicKept&, const TopicNames&);

/// Replaces each topic by TopicLabels::same(), sorts, and removes duplicates.
void normalize(std::vector<PartitionKey>&, const TopicLabels&);

}  // namespace kparse::analysis
