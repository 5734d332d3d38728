// SPDX-License-Identifier: GPL-2.0-or-later
// The fields that serve every API, such as kparse.member_id. libkparse/gen/short_names.cpp lists them.
#pragma once

#include <cstddef>
#include <cstdint>

#include "kparse/schema.h"

namespace kparse::dissector {

/// Also sets Fields::any_offset and the members beside it.
void register_short_names(int proto);

/// Wireshark's number for a bit of short_names_of().
[[nodiscard]] int short_name_field(std::size_t bit) noexcept;
/// One bit for each short name of this field of the schema.
[[nodiscard]] std::uint32_t short_names_of(NodeId node) noexcept;
/// The bits of those that a filter or a column needs.
[[nodiscard]] std::uint32_t short_names_asked_for();

}  // namespace kparse::dissector
