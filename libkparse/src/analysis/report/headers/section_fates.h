// SPDX-License-Identifier: MIT
// HeaderCopies::fates as text and JSON, for `kparse headers`.
#pragma once

#include <string>

#include "analysis/report/report.h"

namespace kparse::analysis::report {

/// The sums of all clients. Empty if all copies count, or if their fates are not known.
[[nodiscard]] std::string fates_sentence(const Report& report);
/// That sentence, and with `by_client` a table of the clients that have copies which do not count.
void text_fates(Page& page, const Report& report, bool by_client);
void describe_fates(Fields& f, const Report& report);

}  // namespace kparse::analysis::report
