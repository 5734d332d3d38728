// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"

namespace kparse::lint {

Room::Room(Rule& r, std::string_view what, std::size_t most) : Room(r.desk_, what, most) { rule_ = r.info_.id; }

Room::Room(Desk& d, std::string_view what, std::size_t most)
    : what_(what), quota_(d.model().budget().rows(most)), expiry_(d.model().expiry()) {
  d.rooms_.push_back(this);
}

std::string api_text(const Api* api, std::int16_t key) {
  return api ? std::string(api->name) : "API " + std::to_string(key);
}

}  // namespace kparse::lint
