// SPDX-License-Identifier: MIT
// Producers and transactions, written.
#pragma once

#include <string>
#include <vector>

#include "analysis/common/describe.h"
#include "analysis/render/page.h"
#include "kparse/analysis/transactions.h"

namespace kparse::analysis::txns {

/// The members "txns", "heldBack" and "limits".
void describe(Fields&, const TxnsSeen&);
/// For people. `all`: also what is left out when there is much of it.
void compose(Page&, const TxnsSeen&, bool all);

}  // namespace kparse::analysis::txns
