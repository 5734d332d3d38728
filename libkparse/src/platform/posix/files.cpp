// SPDX-License-Identifier: MIT
#include "platform/files.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <filesystem>

namespace kparse::platform {
namespace {

namespace fs = std::filesystem;

constexpr int most_links = 40;

FileStatus from_stat(const struct stat& status) noexcept {
  const FileKind kind = S_ISREG(status.st_mode)    ? FileKind::regular
                        : S_ISDIR(status.st_mode)  ? FileKind::folder
                        : S_ISFIFO(status.st_mode) ? FileKind::pipe
                        : S_ISSOCK(status.st_mode) ? FileKind::socket
                        : S_ISCHR(status.st_mode)  ? FileKind::device
                                                   : FileKind::other;
#ifdef __APPLE__
  const timespec modified = status.st_mtimespec;
#else
  const timespec modified = status.st_mtim;
#endif
  return {kind,
          {static_cast<std::uint64_t>(status.st_dev), status.st_ino},
          static_cast<std::uint64_t>(status.st_size),
          static_cast<std::uint64_t>(modified.tv_sec) * 1'000'000'000 + modified.tv_nsec};
}

bool lacks_permissions(const std::string& path, mode_t bits) noexcept {
  struct stat status{};
  return ::stat(path.c_str(), &status) == 0 && (status.st_mode & bits) == 0;
}

bool is_descriptor_folder(const std::string& folder) {
  const std::string real = real_path(folder);
  for (const char* known : {"/dev/fd", "/proc/self/fd", "/proc/thread-self/fd"})
    if (real == real_path(known)) return true;
  return false;
}

}  // namespace

std::string error_text(int error) { return std::generic_category().message(error); }

FileStatus status_of(const std::string& path) {
#ifndef __linux__
  // stat() would give the device of /dev, so that a guard could miss that two names are one file.
  if (const std::optional<int> descriptor = named_descriptor(path)) return status_of(*descriptor);
#endif
  struct stat status{};
  return ::stat(path.c_str(), &status) == 0 ? from_stat(status) : FileStatus();
}

FileStatus status_of(int descriptor) {
  struct stat status{};
  return ::fstat(descriptor, &status) == 0 ? from_stat(status) : FileStatus();
}

bool is_link(const std::string& path) {
  struct stat status{};
  return ::lstat(path.c_str(), &status) == 0 && S_ISLNK(status.st_mode);
}

std::string absolute_path(const std::string& path) {
  std::error_code ignored;
  return fs::absolute(path, ignored).lexically_normal();
}

std::string real_path(const std::string& path) {
  std::error_code error;
  const fs::path real = fs::canonical(path, error);
  if (!error) return real;
  fs::path end = path;
  for (int links = 0; links < most_links && is_link(end); ++links)
    end = end.parent_path() / fs::read_symlink(end, error);
  return end;
}

std::string identity_of_new_file(const std::string& path) {
  std::error_code error;
  std::string identity = fs::weakly_canonical(fs::absolute(real_path(path), error), error);
#ifdef __APPLE__
  if (::pathconf(parent_of(identity).c_str(), _PC_CASE_SENSITIVE) == 0)
    for (char& c : identity) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
#endif
  return error ? path : identity;
}

FolderListing list_folder(const std::string& folder, bool with_hidden) {
  FolderListing listing;
  std::error_code error;
  for (fs::directory_iterator it(folder, error), end; !error && it != end; it.increment(error))
    if (with_hidden || !file_name(it->path().native()).starts_with('.')) listing.paths.push_back(it->path());
  if (error) listing.error = error.message();
  std::ranges::sort(listing.paths);
  return listing;
}

bool create_private_folders(const std::string& path) {
  std::error_code error;
  const bool is_new = !exists(path);  // libc++'s create_directories() does not say so of a path that ends with a slash.
  fs::create_directories(path, error);
  if (is_new && !error) ::chmod(path.c_str(), 0700);
  errno = error.value();
  return !error;
}

std::string create_temporary_folder(const std::string& parent) {
  std::string path = join(parent, ".kparse-XXXXXX");
  return ::mkdtemp(path.data()) != nullptr ? path : "";
}

std::string temporary_folder() {
  const char* const named = std::getenv("TMPDIR");
  return named != nullptr && *named != '\0' ? named : "/tmp";
}

std::uint64_t free_space(const std::string& folder) {
  std::error_code error;
  const fs::space_info space = fs::space(folder, error);
  return error ? 0 : space.available;
}

bool rename_file(const std::string& from, const std::string& to) { return std::rename(from.c_str(), to.c_str()) == 0; }

void remove_path(const std::string& path) noexcept { (void)std::remove(path.c_str()); }

bool is_write_protected(const std::string& path) {
  return lacks_permissions(path, S_IWUSR | S_IWGRP | S_IWOTH) ||
         (::faccessat(AT_FDCWD, path.c_str(), W_OK, AT_EACCESS) != 0 && errno == EACCES);
}

std::optional<int> named_descriptor(const std::string& name) {
  std::error_code error;
  fs::path path = fs::absolute(name, error);
  for (int links = 0; !error && links < most_links; ++links) {
    const std::string last = path.filename();
    int number = -1;
    const auto parsed = std::from_chars(last.data(), last.data() + last.size(), number);
    if (number >= 0 && parsed.ptr == last.data() + last.size() && is_descriptor_folder(path.parent_path()))
      return number;
    path = path.parent_path() / fs::read_symlink(path, error);
  }
  return std::nullopt;
}

}  // namespace kparse::platform
