// SPDX-License-Identifier: MIT
// The client ids that libraries use unless the application sets one.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace kparse::model {

struct DefaultId {
  std::string_view software;  ///< As in ApiVersions, if the library sends a name there.
  std::string_view version;   ///< A part of the id, or "".
};

[[nodiscard]] std::optional<DefaultId> default_id(std::string_view client_id) noexcept;
/// Whether unrelated applications may share the id. Some default ids do name a group or a program.
[[nodiscard]] bool is_anonymous(std::string_view client_id) noexcept;

/// What tells a client from others: its id, "ID@HOST" for an anonymous id, or else its host.
[[nodiscard]] std::string client_label(const std::string& client_id, const std::string& host);
/// Such a label without the "@HOST".
[[nodiscard]] std::string_view id_in_label(std::string_view label) noexcept;

}  // namespace kparse::model
