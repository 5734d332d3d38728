// SPDX-License-Identifier: MIT
// Builds the parts that report to History.
#pragma once

namespace kparse::model {

class Model;

/// For log_guarantees.h, and for History::records.
void follow_logs(Model& model);
/// For coordinator_guarantees.h.
void follow_coordinators(Model& model);

}  // namespace kparse::model
