// SPDX-License-Identifier: MIT
// What is precompiled for every test program.
#pragma once

#include <gtest/gtest.h>
#include <rapidjson/document.h>

#include <filesystem>
#include <fstream>
#include <random>

#include "kparse/kparse.h"

// Without optimisation, each program would compile its own copy of their members. instances.cpp has them.
// NOLINTBEGIN(bugprone-std-namespace-modification): only libstdc++ compiles this file, and it allows that.
extern template class std::basic_string<char>;
extern template class std::vector<std::string>;
extern template class std::vector<std::uint8_t>;
// NOLINTEND(bugprone-std-namespace-modification)
