// SPDX-License-Identifier: MIT
// The model's names, as rules use them.
#pragma once

#include "checks/lint/engine/routine.h"
#include "model/network/connections.h"
#include "model/core/witness.h"

namespace kparse::lint {

using model::Witness;

using Conn = model::Connection;
using Asked = model::Exchange;
using model::End;
using model::Flow;
using model::PerConnection;
using model::PerRequest;
using model::Stall;

[[nodiscard]] inline std::string_view name_of_side(Side s) noexcept { return s == Side::client ? "client" : "server"; }
[[nodiscard]] inline std::string_view address_of(const Conn& c, Side s) noexcept {
  return s == Side::client ? c.client() : c.server();
}

}  // namespace kparse::lint
