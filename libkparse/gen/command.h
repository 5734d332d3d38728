// SPDX-License-Identifier: MIT
// The kschema command, callable from tests.
//
// To add an API version:
// 1. Edit the API's file in libkparse/schema, whose language parse.h describes. Or import Kafka's JSON:
//      kschema import KAFKA/clients/src/main/resources/common/message --to libkparse/schema
//    The import keeps what you added. It refuses to change an old version's layout, and refuses header versions that
//    do not follow from the flexible versions. It guesses a new field's mark, but you must add the field's class.
//    A new API needs `info` statements, which info.h describes.
// 2. Add new error codes to errors.k and libkparse/src/checks/lint/errors/error_severity.txt, and a released version to
//    releases.k.
// 3. If a field that an event carries is new, renamed or moved, list it in libkparse/src/stream/session/parts.cpp.
// 4. Rebuild, and check the layout with `kparse schema NAME VERSION`.
// 5. Build the target kparse_lua, which regenerates the Lua dissector.
#pragma once

#include <string>
#include <vector>

namespace kschema {

/// kschema compile DIR OUT        .k files to C++: OUT/schema_tables.cpp and OUT/include/kparse/node.h
/// kschema check DIR              only says what is wrong
/// kschema lua REPOSITORY OUT     writes the Lua dissector
/// kschema import IN... --to DIR  JSON descriptions (files, folders) into .k files, made or updated
/// Gives the exit status: 0 done, 1 the input is wrong, 2 wrong usage or a file that can't be read or written. What is
/// wrong is added to `messages`, a line each.
int run(const std::vector<std::string>& args, std::string& messages);

}  // namespace kschema
