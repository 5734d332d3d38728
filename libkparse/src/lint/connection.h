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

}  // namespace kparse::lint
