// SPDX-License-Identifier: MIT
// Files and folders by name. A function that fails sets errno.
//
// On every system, /dev/null, /dev/stdin, /dev/stdout, /dev/stderr and /dev/fd/N mean what they do on Unix.
#pragma once

#include <cerrno>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/paths.h"

namespace kparse::platform {

[[nodiscard]] std::string error_text(int error = errno);

/// The same for all names of one file.
struct FileId {
  std::uint64_t device = 0, number = 0;

  auto operator<=>(const FileId&) const = default;
};

/// A `device` is a character device, such as a terminal.
enum class FileKind : std::uint8_t { none, regular, folder, pipe, socket, device, other };

struct FileStatus {
  FileKind kind = FileKind::none;  ///< `none` after a failure. errno is ENOTDIR if the path leads through a file.
  FileId id = {};
  std::uint64_t size = 0;
  std::uint64_t modified = 0;  ///< In a unit of the system.

  bool operator==(const FileStatus&) const = default;
};

/// It follows symbolic links, and does not open a pipe.
[[nodiscard]] FileStatus status_of(const std::string& path);
[[nodiscard]] FileStatus status_of(int descriptor);
[[nodiscard]] inline bool exists(const std::string& path) { return status_of(path).kind != FileKind::none; }
[[nodiscard]] inline bool is_file(const std::string& path) { return status_of(path).kind == FileKind::regular; }
[[nodiscard]] inline bool is_folder(const std::string& path) { return status_of(path).kind == FileKind::folder; }
[[nodiscard]] inline bool is_fifo(const std::string& path) { return status_of(path).kind == FileKind::pipe; }
[[nodiscard]] bool is_link(const std::string& path);

/// Without "." and "..". Links are not followed.
[[nodiscard]] std::string absolute_path(const std::string& path);
/// Absolute, and without links. If it does not exist: `path` itself, or on Unix the name that a dangling link leads to.
[[nodiscard]] std::string real_path(const std::string& path);
/// For a file that does not exist yet: a text that is the same for all names that would create it.
[[nodiscard]] std::string identity_of_new_file(const std::string& path);

struct FolderListing {
  std::vector<std::string> paths;  ///< Sorted. Names that begin with a dot are left out unless they are asked for.
  std::string error;               ///< Empty if the whole folder was read.
};
[[nodiscard]] FolderListing list_folder(const std::string& folder, bool with_hidden = false);

/// Creates the missing folders above it too. Only the owner can enter the last one.
[[nodiscard]] bool create_private_folders(const std::string& path);
/// A private folder with a new, hidden name in `parent`. Returns its path, or "".
[[nodiscard]] std::string create_temporary_folder(const std::string& parent);
/// TMPDIR, or else the system's.
[[nodiscard]] std::string temporary_folder();
/// Bytes that this user can still write there, or 0 if that is unknown.
[[nodiscard]] std::uint64_t free_space(const std::string& folder);

/// Replaces `to` in one step, if it exists.
[[nodiscard]] bool rename_file(const std::string& from, const std::string& to);
/// A file, or an empty folder.
void remove_path(const std::string& path) noexcept;

/// A file that nobody may write is protected from an administrator too.
[[nodiscard]] bool is_write_protected(const std::string& path);

/// The number behind /dev/stdout, /dev/fd/N and the like, or a link to one of them. It need not be open. Opening such
/// a name again would lose the position and the append mode that the caller has set.
[[nodiscard]] std::optional<int> named_descriptor(const std::string& name);
/// A name by which this process can read the open file.
[[nodiscard]] inline std::string descriptor_name(int descriptor) { return "/dev/fd/" + std::to_string(descriptor); }

}  // namespace kparse::platform
