// SPDX-License-Identifier: MIT
// The model's tables by client, with a limit that is reported under a rule's name.
#pragma once

#include "lint/rule.h"
#include "model/partition_map.h"

namespace kparse::lint {

[[nodiscard]] inline model::HasRoom room_for(Rule& rule, std::string_view what) {
  return [room = std::make_shared<Room>(rule, what, 200'000)](std::size_t size) { return room->beside(size); };
}

/// A rule's state for each instance of a client.
template <class T>
class PerClient : public model::PerInstance<T> {
 public:
  PerClient(Rule& rule, std::string_view what, model::Scope scope = model::Scope::server)
      : model::PerInstance<T>(rule.model(), scope, room_for(rule, what)) {}
};

}  // namespace kparse::lint
