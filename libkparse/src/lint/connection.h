// SPDX-License-Identifier: MIT
// The model's names, as rules use them.
#pragma once

#include "lint/routine.h"
#include "model/connections.h"

namespace kparse::lint {

using Conn = model::Connection;
using Asked = model::Exchange;
using model::Delivery;
using model::End;
using model::PerConnection;
using model::PerRequest;
using model::Stall;

/// What one place of the traffic is about. Numbers count from 0 and are dense; `none`: the table was full.
struct Spot {
  static constexpr std::uint32_t none = 0xffffffff;
  std::uint32_t topic = none;
  std::uint32_t pair = none;  ///< this client (host and client id) and this topic
};

}  // namespace kparse::lint
