// SPDX-License-Identifier: MIT
// Producers and transactions, written.
//
// A transaction's begin is shown only if the producer is known to have had no open transaction before, and its duration
// only if the producer's connections lost no bytes. A batch that was split after MESSAGE_TOO_LARGE is no resent batch.
// A sequence gap counts only if the batch went to the same broker as the one before, and no connection from the
// producer's host has lacked bytes since then.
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
