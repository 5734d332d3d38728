// SPDX-License-Identifier: MIT
// Translates a constant table of a C++ source file to Lua, so that the Lua dissector keeps no copy of it.
#pragma once

#include <string>
#include <string_view>

namespace kschema {

/// Returns the first braced list after `marker` as a Lua table, or "" if there is none. Strings, numbers and truth
/// values stay what they are, and a call with one string becomes that string. Any other expression becomes a string
/// with its text, without blanks.
std::string lua_rows(std::string_view source, std::string_view marker);

}  // namespace kschema
