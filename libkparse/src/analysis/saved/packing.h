// SPDX-License-Identifier: MIT
// Compresses the blocks of a saved part. Both functions throw std::bad_alloc.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace kparse::analysis::parts {

[[nodiscard]] std::string pack(std::string_view block);
/// Nothing if the bytes are not from pack().
[[nodiscard]] std::optional<std::string> unpack(std::string_view packed);

}  // namespace kparse::analysis::parts
