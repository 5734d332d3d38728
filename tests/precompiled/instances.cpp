// SPDX-License-Identifier: MIT
// The templates that common.h declares as extern.
#include <cstdint>
#include <string>
#include <vector>

// NOLINTBEGIN(bugprone-std-namespace-modification): only libstdc++ compiles this file, and it allows that.
template class std::basic_string<char>;
template class std::vector<std::string>;
template class std::vector<std::uint8_t>;
// NOLINTEND(bugprone-std-namespace-modification)
