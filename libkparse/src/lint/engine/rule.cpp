// SPDX-License-Identifier: MIT
#include "lint/engine/rule.h"

namespace kparse::lint {

Room::Room(Rule& r, std::string_view what, std::size_t most) : Room(r.desk_, what, most) { rule_ = r.info_.id; }

Room::Room(Desk& d, std::string_view what, std::size_t most)
    : what_(what), quota_(d.model().budget().rows(most)), expiry_(d.model().expiry()) {
  d.rooms_.push_back(this);
}

Witness witness_of(const Conn& c, const Stamp& at) {
  return {.conversation = c.number,
          .client = std::string(c.client()),
          .proxy = std::string(c.proxy()),
          .server = std::string(c.server()),
          .client_id = c.client_id,
          .at = at,
          .selected = c.info->selected,
          .redacted = c.info->redacted};
}

std::string api_text(const Api* api, std::int16_t key) {
  return api ? std::string(api->name) : "API " + std::to_string(key);
}

}  // namespace kparse::lint
