// SPDX-License-Identifier: MIT
// Gives up the rights that were needed only to open an interface.
#pragma once

#include <string>

namespace kparse::cli {

/// Becomes `user`. If that is empty, root becomes the user who ran sudo, or else "nobody". In every case the process
/// loses its capabilities and cannot gain new ones. Call it before starting threads. Returns why it failed, or "".
[[nodiscard]] std::string drop_privileges(const std::string& user);

/// Under sudo, makes the user who ran it the owner of an open file.
void give_to_invoking_user(int descriptor) noexcept;

}  // namespace kparse::cli
