// SPDX-License-Identifier: MIT
// Values on the command line. Each returns nothing when the text isn't of its kind.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "process/library.h"
#include "kparse/analysis/listing.h"
#include "kparse/analysis/options.h"

namespace kparse::cli {

/// "4096", "64K", "256m", "256 MiB", "256Mi", "0.25G" (powers of 1024), "2GB" (powers of 1000).
[[nodiscard]] std::optional<std::uint64_t> parse_size(std::string_view) noexcept;
/// "7", "7-20", or "7-" without an end. Both ends are included, and commas may group the digits by three.
[[nodiscard]] std::optional<NumberRange> parse_range(std::string_view) noexcept;
/// Adds "9092" or "19092-19094".
[[nodiscard]] bool parse_ports(std::string_view, PortSet&);

}  // namespace kparse::cli
