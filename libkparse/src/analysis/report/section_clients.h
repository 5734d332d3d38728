// SPDX-License-Identifier: MIT
// The rows of `--table clients`.
#pragma once

#include "analysis/report/report.h"

namespace kparse::analysis::report {

/// The list "clients", with the rows of the text's tables of clients.
void describe_folded_clients(Fields& f, const Report& r);

}  // namespace kparse::analysis::report
