// SPDX-License-Identifier: MIT
// The part of credentials.h that looks at names.
#pragma once

#include <string_view>

namespace kparse {

/// For the name of a header, of a URL's parameter, or before an equals sign.
[[nodiscard]] bool is_credential_name(std::string_view name) noexcept;
[[nodiscard]] bool is_signature_name(std::string_view name) noexcept;
[[nodiscard]] bool is_http_credential_name(std::string_view name) noexcept;
/// Whether any word that goes with a credential occurs anywhere in `text`.
[[nodiscard]] bool has_credential_word(std::string_view text) noexcept;
/// Whether the name alone says that a config's value is a credential, and does not merely describe one.
[[nodiscard]] bool is_credential_config(std::string_view name) noexcept;

}  // namespace kparse
