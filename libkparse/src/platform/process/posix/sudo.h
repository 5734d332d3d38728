// SPDX-License-Identifier: MIT
// The user on whose behalf root runs kparse.
#pragma once

#include <unistd.h>

#include <charconv>
#include <cstdlib>
#include <cstring>
#include <optional>

namespace kparse::platform {

struct Account {
  uid_t user;
  gid_t group;
};

/// Nothing unless this process is root's, and was started by sudo.
[[nodiscard]] inline std::optional<Account> invoking_user() noexcept {
  const auto read_id = [](const char* text, unsigned& id) {
    return text != nullptr && std::from_chars(text, text + std::strlen(text), id).ec == std::errc();
  };
  unsigned user = 0, group = 0;
  if (::getuid() != 0 || !read_id(std::getenv("SUDO_UID"), user) || !read_id(std::getenv("SUDO_GID"), group))
    return std::nullopt;
  return user != 0 ? std::optional(Account{user, group}) : std::nullopt;
}

}  // namespace kparse::platform
