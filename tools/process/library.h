// SPDX-License-Identifier: MIT
// The command uses the names of kparse::analysis without qualification.
#pragma once

namespace kparse {
namespace analysis {}
namespace cli {
using namespace analysis;
}
namespace findings {
using namespace analysis;
}
}  // namespace kparse
