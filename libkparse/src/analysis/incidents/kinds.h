// SPDX-License-Identifier: MIT
// The table of the kinds of events, for the report, `kparse explain` and the reference.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace kparse::analysis::incidents {

class Facts;
class Lines;

struct Definition {
  std::string line;     ///< When the report has a line of this kind.
  std::string failure;  ///< When that line is a failure, and so an incident.
};

/// It claims nothing about a capture.
struct UsualReason {
  std::string_view reason;
  std::string_view check;  ///< What tells it from the other reasons.
};

/// What a line rests on. Each value includes those before it. A capture that lacks messages can feign a time or an
/// absence. One with two clocks can also feign the order of messages on different connections.
enum class Basis : std::uint8_t { statement, order, timing };

struct Kind {
  std::string_view id;
  Basis basis;
  void (*list)(Facts&, Lines&);
  Definition (*define)();
  std::array<UsualReason, 4> reasons;  ///< Unused places are empty.
};

#define KPARSE_KIND(name) \
  namespace name {        \
  extern const Kind kind; \
  }
#include "analysis/incidents/kinds.def"

inline constexpr const Kind* kinds[] = {
#define KPARSE_KIND(name) &name::kind,
#include "analysis/incidents/kinds.def"
};

/// Null if there is none with this id.
[[nodiscard]] inline const Kind* find_kind(std::string_view id) noexcept {
  const auto* const found = std::ranges::find(kinds, id, &Kind::id);
  return found != std::end(kinds) ? *found : nullptr;
}

}  // namespace kparse::analysis::incidents
