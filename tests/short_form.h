// SPDX-License-Identifier: MIT
#pragma once

#include <cstdlib>

namespace kparse::test {

/// Whether a long test should try only a sample of its cases. tests/long_tests.cmake lists the tests that are run so.
inline bool short_form() { return std::getenv("KPARSE_SHORT_FORM") != nullptr; }

}  // namespace kparse::test
