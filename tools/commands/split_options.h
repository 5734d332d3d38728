// SPDX-License-Identifier: MIT
// The options that give a run its share of the connections.
#pragma once

#include "cli/library.h"
#include "kparse/analysis/options.h"

namespace CLI {
class App;
}

namespace kparse::cli {

/// `app` keeps a reference to `split`.
void add_split_options(CLI::App& app, Split& split);

}  // namespace kparse::cli
