// SPDX-License-Identifier: MIT
// Who may read a file. On Windows, only a private file and any other are told apart.
#pragma once

#include <cstdint>
#include <string>

namespace kparse::platform {

/// The users who may read some content, besides the one who runs kparse.
struct Readers {
  enum class Scope : std::uint8_t { nobody, group, everyone };
  Scope scope = Scope::everyone;
  std::uint32_t group = 0;  ///< For Scope::group.

  bool operator==(const Readers&) const = default;
  [[nodiscard]] constexpr bool are_restricted() const noexcept { return scope != Scope::everyone; }
  /// Those who are in both.
  [[nodiscard]] constexpr Readers operator&(Readers other) const noexcept {
    if (!are_restricted()) return other;
    return !other.are_restricted() || other == *this ? *this : Readers{Scope::nobody};
  }
};
inline constexpr Readers owner_only{Readers::Scope::nobody};

/// By the file's own permissions, through any links. Only a regular file restricts anything.
[[nodiscard]] Readers readers_of(const std::string& path);

/// Opens a new, private file to those of `readers` whom the umask allows. If it is to replace the file `former`, it
/// gets at most that file's permissions, and its group. It also gets its owner, unless that user must not read it.
///
/// Returns false if the owner can be kept only by copying the content into `former`, whose permissions are then right.
[[nodiscard]] bool grant_permissions(int descriptor, const std::string& former, Readers readers);

/// The same for an existing file that is written in place. It leaves anything but a regular file alone.
/// Returns false, and sets errno, if the file remains another user's who must not read it.
[[nodiscard]] bool restrict_permissions(int descriptor, Readers readers);

/// Whether the file, and a link of this name, belong to the user who runs kparse (also through sudo) or to the
/// administrator.
[[nodiscard]] bool has_trusted_owner(const std::string& path);

}  // namespace kparse::platform
