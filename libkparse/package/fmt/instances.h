// SPDX-License-Identifier: MIT
// Without this, each unit that calls fmt::format_to() compiles the whole formatter again. definitions.cpp has it.
#pragma once

#include <fmt/format.h>

extern template void fmt::detail::vformat_to<char>(fmt::detail::buffer<char>&, fmt::string_view, fmt::format_args,
                                                   fmt::detail::locale_ref);
