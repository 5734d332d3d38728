// SPDX-License-Identifier: MIT
// Who speaks on a connection.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "kparse/analysis/client.h"
#include "kparse/convert.h"
#include "kparse/events.h"
#include "model/network/connections.h"

namespace kparse::analysis {

using model::clipped;
using model::time_of;

/// The client of a connection. If that has not named its software, another connection of the client may have.
[[nodiscard]] inline Person person_of(const model::Connection& c) {
  const bool own = !c.software.empty() || c.client_id_null || c.from == nullptr || !c.from->software;
  return {.client_id = clipped(c.client_id),
          .client_id_null = c.client_id_null,
          .address = std::string(c.client()),
          .server = std::string(c.server()),
          .software = own ? c.software : c.from->software->name,
          .software_version = own ? c.software_version : c.from->software->version};
}

/// Orders by time; where that is equal, by place.
[[nodiscard]] inline bool earlier(const Stamp& a, const Stamp& b) noexcept {
  if (a.time_ns != b.time_ns) return a.time_ns < b.time_ns;
  return a.file != b.file ? a.file < b.file : a.packet < b.packet;
}

}  // namespace kparse::analysis
