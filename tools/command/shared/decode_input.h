// SPDX-License-Identifier: MIT
// The arguments of kparse decode: files, standard input, or pasted text.
#pragma once

#include <string>
#include <vector>

#include "options/command.h"
#include "paste/paste.h"

namespace kparse::cli {

/// Fills `readings` with at least one, or prints an error and returns its status. `binary`: files are not text.
[[nodiscard]] int read_decode_input(Context& context, std::vector<std::string> arguments, bool binary,
                                    std::vector<Paste>& readings);

}  // namespace kparse::cli
