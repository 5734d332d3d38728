// SPDX-License-Identifier: MIT
// Checks the guarantees of JoinGroup, SyncGroup and ConsumerGroupHeartbeat responses.
#pragma once

#include "checks/lint/responses/guarantees.h"
#include "kparse/group_events.h"

namespace kparse::lint {

void check_group_response(const GroupCall& request, const GroupAnswer& response, int version,
                          const ReportBreach& report);

}  // namespace kparse::lint
