// SPDX-License-Identifier: MIT
// Files that are read through a function, such as objects in remote storage. They have a path, so that everything that
// takes the name of a capture takes them too, also as archives and for a second reading.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace kparse::capture {

struct VirtualFile {
  std::uint64_t size = 0;  ///< In bytes, or 0 if it is not known.
  /// As pread(), but -1 is the only error. Any thread may call it.
  std::function<std::int64_t(std::uint64_t offset, std::uint8_t* to, std::size_t room)> read;
};

/// Gives a file a path, which holds in the whole process as long as this object lives, and is never used again.
class VirtualPath {
 public:
  explicit VirtualPath(VirtualFile file);
  ~VirtualPath();
  VirtualPath(const VirtualPath&) = delete;
  VirtualPath& operator=(const VirtualPath&) = delete;

  [[nodiscard]] const std::string& text() const noexcept { return text_; }

 private:
  std::string text_;
};

/// Null for other paths. If `path` goes on after that of the file, as for a member of an archive, it is shortened, and
/// `member` gets the rest.
[[nodiscard]] std::shared_ptr<const VirtualFile> find_virtual_file(std::string& path, std::string& member);

/// The size of a regular or virtual file. Nothing for anything else.
[[nodiscard]] std::optional<std::uint64_t> regular_file_size(const std::string& path);

}  // namespace kparse::capture
