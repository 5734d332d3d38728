// SPDX-License-Identifier: MIT
#pragma once

#include <cstdint>
#include <string>

#include "model/network/connection.h"

namespace kparse::model {

/// A conversation to speak of when it is gone: in on_finish, for what only the whole capture tells.
struct Witness {
  std::uint64_t conversation = 0;
  std::string client, proxy, server, client_id;  ///< as Conn has them
  Stamp at;
  bool selected = false, redacted = false;  ///< See ConversationInfo.
};
[[nodiscard]] inline Witness witness_of(const Connection& c, const Stamp& at) {
  return {.conversation = c.number,
          .client = std::string(c.client()),
          .proxy = std::string(c.proxy()),
          .server = std::string(c.server()),
          .client_id = c.client_id,
          .at = at,
          .selected = c.info->selected,
          .redacted = c.info->redacted};
}

}  // namespace kparse::model
