// SPDX-License-Identifier: MIT
#include "stream/session/parts.h"

#include <gtest/gtest.h>

namespace kparse {
namespace {

TEST(FieldParts, EveryPathMatchesAField) {
  for (const std::string_view path : unmatched_part_paths())
    ADD_FAILURE() << "stream/session/parts.cpp names " << path << ", which matches no field of the schema";
}

}  // namespace
}  // namespace kparse
