// SPDX-License-Identifier: MIT
#include "process/named_descriptor.h"

#include <fcntl.h>

#include <cerrno>
#include <charconv>
#include <filesystem>

namespace kparse::cli {
namespace {

bool is_descriptor_folder(const std::filesystem::path& folder) {
  std::error_code ignored;
  const std::filesystem::path real = std::filesystem::canonical(folder, ignored);
  for (const char* known : {"/dev/fd", "/proc/self/fd", "/proc/thread-self/fd"})
    if (folder == known || (!real.empty() && real == std::filesystem::canonical(known, ignored))) return true;
  return false;
}

}  // namespace

std::optional<int> named_descriptor(const std::string& name) {
  constexpr int most_links = 40;
  std::error_code error;
  std::filesystem::path path = std::filesystem::absolute(name, error);
  for (int links = 0; !error && links < most_links; ++links) {
    const std::string last = path.filename();
    int number = -1;
    const auto parsed = std::from_chars(last.data(), last.data() + last.size(), number);
    if (number >= 0 && parsed.ptr == last.data() + last.size() && is_descriptor_folder(path.parent_path()))
      return number;
    path = path.parent_path() / std::filesystem::read_symlink(path, error);
  }
  return std::nullopt;
}

bool is_inherited_for_writing(int descriptor) noexcept {
  // What kparse opens itself has FD_CLOEXEC, which no inherited descriptor can have.
  const bool usable = ::fcntl(descriptor, F_GETFD) == 0 && (::fcntl(descriptor, F_GETFL) & O_ACCMODE) != O_RDONLY;
  if (!usable) errno = EBADF;
  return usable;
}

}  // namespace kparse::cli
