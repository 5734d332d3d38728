// SPDX-License-Identifier: MIT
// Writes the `info` statements and the short names as tables, for C++ and for Lua.
#pragma once

#include <string>

#include "info.h"
#include "model.h"

namespace kschema {

/// The definitions for src/protocol/info/tables.h.
std::string emit_info(const Schema& schema);

/// A Lua table.
std::string lua_terms(const std::vector<InfoTerm>& terms);
/// A Lua table.
std::string lua_short_names();
/// The members of a field's Lua table, each after a comma.
std::string lua_info_members(const Info& info, const Field& field);

}  // namespace kschema
