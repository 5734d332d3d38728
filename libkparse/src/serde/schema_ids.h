// SPDX-License-Identifier: MIT
// Schema ids and subjects in the paths of a registry and of a folder.
#pragma once

#include <string>
#include <string_view>

#include "serde/schema.h"

namespace kparse::serde {

// Each gives Form::none for other text.
[[nodiscard]] SchemaId parse_guid(std::string_view text);
[[nodiscard]] SchemaId parse_number(std::string_view text);
/// `bytes` points to 16 bytes.
[[nodiscard]] SchemaId guid_at(const std::uint8_t* bytes) noexcept;

[[nodiscard]] std::string percent_encoded(std::string_view text);
[[nodiscard]] std::string percent_decoded(std::string_view text);

/// Of a subject ":.CONTEXT:NAME". Empty for the default context.
[[nodiscard]] std::string_view context_in(std::string_view subject) noexcept;
[[nodiscard]] std::string_view without_context(std::string_view subject) noexcept;
/// The subject in this context, unless it names one itself.
[[nodiscard]] std::string in_context(std::string_view subject, std::string_view context);

}  // namespace kparse::serde
