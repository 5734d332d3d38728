// SPDX-License-Identifier: MIT
// Recognises a credential by its name or its form, for every output. dissector/lua/credentials.lua has the same rules,
// and takes the names from secret_names.h. All functions take time in proportion to the text, and allocate nothing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>

namespace kparse {

/// What outputs show in place of a secret.
inline constexpr std::string_view redacted_text = "(redacted)";

/// Whether the whole value is redacted, whatever the broker says of it. The level of a logger such as
/// DelegationTokenManager is not.
[[nodiscard]] bool is_secret_config(std::string_view name, std::string_view value) noexcept;
/// Whether such a config is redacted only as a precaution, because it says where a secret is or how it is used.
[[nodiscard]] bool only_describes_secret(std::string_view name, std::string_view value) noexcept;

/// Whether the whole value of a record's header is redacted. An empty one never is.
[[nodiscard]] bool is_secret_header(std::string_view name, std::string_view value) noexcept;

/// Each includes the ones before it.
enum class Forms : std::uint8_t {
  /// For an application's data: a URL's password or secret parameter, and a private key in PEM.
  certain,
  /// For configs, headers and error messages: a JWT, HTTP's Bearer and Basic, and `password=...` or `"password":"..."`.
  likely,
  /// For the JSON in which Connect stores configs: a string is also secret if is_secret_config() says so of its name.
  connect_config,
  /// For the JSON in which Connect stores the key with which its workers sign requests.
  connect_session,
};

/// The forms that apply to the value of a record with this key.
[[nodiscard]] Forms forms_in_value(std::string_view key, std::string_view value) noexcept;

/// Only text is searched: in a binary format, nothing shows where a URL ends and the next field begins.
[[nodiscard]] bool value_holds_credential(std::string_view key, std::string_view value) noexcept;

/// Calls `found` with the offset and size of each credential in `text`. They are not sorted, and may overlap.
using CredentialFound = std::function<void(std::size_t offset, std::size_t size)>;
void find_credentials(std::string_view text, Forms forms, const CredentialFound& found);
[[nodiscard]] bool holds_credential(std::string_view text, Forms forms) noexcept;

}  // namespace kparse
