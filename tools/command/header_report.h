// SPDX-License-Identifier: MIT
// kparse headers CAPTURE...: who sends and gets which record headers.
#pragma once

#include <string>
#include <vector>

#include "options/command.h"
#include "options/header_setup.h"

namespace kparse::cli {

/// Returns the exit status, which is status_findings if an application's record lacks a `required` header.
[[nodiscard]] int report_headers(Context& context, HeaderSetup& headers, const std::vector<std::string>& required,
                                 bool all, const OptionTable& typed);

}  // namespace kparse::cli
