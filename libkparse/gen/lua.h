// SPDX-License-Identifier: MIT
// Writes the Lua dissector: the schema as Lua tables, joined with the modules of its runtime.
#pragma once

#include <map>
#include <string>

#include "model.h"

namespace kschema {

/// `modules` has the text of each Lua module by its name, and "main" is run. `severities` is error_severity.txt.
std::string lua_dissector(const Schema& schema, const std::map<std::string, std::string>& modules,
                          const std::string& severities);

}  // namespace kschema
