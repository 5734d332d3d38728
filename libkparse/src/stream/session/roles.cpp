// SPDX-License-Identifier: MIT
#include "stream/session/roles.h"

namespace kparse {

std::vector<Role> make_roles() {
  std::vector<Role> roles(fields().size(), Role::none);
  for (const Message& m : messages()) {
    if (m.kind != Kind::request && m.kind != Kind::response) continue;
    for (int n = m.root + 1; n <= m.root + field(m.root).below; ++n)
      roles[n] = role_of(m, field(static_cast<NodeId>(n)));
  }
  return roles;
}

Interest interest_in(const std::vector<Role>& roles) {
  Interest wanted = Interest::nothing();
  for (std::size_t n = 0; n < roles.size(); ++n)
    if (roles[n] != Role::none) wanted.add(static_cast<NodeId>(n));
  return wanted;
}

}  // namespace kparse
