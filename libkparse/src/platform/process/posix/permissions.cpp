// SPDX-License-Identifier: MIT
#include "platform/process/permissions.h"

#include <sys/stat.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/xattr.h>
#endif

#include <mutex>

#include "platform/files.h"
#include "platform/process/posix/sudo.h"

namespace kparse::platform {
namespace {

constexpr mode_t private_mode = 0600, usual_mode = 0666, all_mode_bits = 0777;

mode_t current_umask() {
  // Reading it means setting it. A file that another thread creates meanwhile is private.
  static std::mutex mutex;
  const std::lock_guard lock(mutex);
  const mode_t mask = ::umask(S_IRWXG | S_IRWXO);
  ::umask(mask);
  return mask;
}

bool is_trusted_user(uid_t user) noexcept {
  const std::optional<Account> invoking = invoking_user();
  return user == 0 || user == ::geteuid() || (invoking && user == invoking->user);
}

/// With an access control list, the mode's bits for the group are only an upper limit for the list's entries.
enum class ListedReaders : std::uint8_t { no_list, all, some };

ListedReaders listed_readers([[maybe_unused]] const std::string& path) {
#ifdef __linux__
  // The layout is that of linux/posix_acl_xattr.h.
  constexpr std::size_t first_permissions = 6, entry_size = 8;
  std::string list(std::size_t{1} << 16U, '\0');
  const ssize_t size = ::getxattr(path.c_str(), "system.posix_acl_access", list.data(), list.size());
  if (size <= 0) return ListedReaders::no_list;
  for (std::size_t at = first_permissions; at < static_cast<std::size_t>(size); at += entry_size)
    if ((list[at] & S_IROTH) == 0) return ListedReaders::some;
  return ListedReaders::all;
#else
  return ListedReaders::no_list;
#endif
}

/// What remains of `wanted` for the file `name` of this group. Whoever may not read it may not write it either.
mode_t permitted_mode(mode_t wanted, const std::string& name, gid_t group, Readers readers) {
  const mode_t readable = wanted & ~current_umask();
  const bool is_their_group = readers.scope == Readers::Scope::group && readers.group == group &&
                              listed_readers(name) == ListedReaders::no_list;
  mode_t kept = 0;
  if ((readable & S_IRGRP) != 0 && (is_their_group || !readers.are_restricted())) kept |= S_IRWXG;
  if ((readable & S_IROTH) != 0 && !readers.are_restricted()) kept |= S_IRWXO;
  return kept == 0 ? private_mode : wanted & (S_IRWXU | kept);
}

}  // namespace

Readers readers_of(const std::string& path) {
  struct stat status{};
  const std::optional<int> descriptor = named_descriptor(path);
  if ((descriptor ? ::fstat(*descriptor, &status) : ::stat(path.c_str(), &status)) != 0 || !S_ISREG(status.st_mode))
    return {};
  const ListedReaders listed = listed_readers(path);
  if ((status.st_mode & S_IRGRP) == 0 || listed == ListedReaders::some) return owner_only;
  return (status.st_mode & S_IROTH) != 0 ? Readers() : Readers{Readers::Scope::group, status.st_gid};
}

bool grant_permissions(int descriptor, const std::string& former, Readers readers) {
  struct stat own{};
  struct stat earlier{};
  if (::fstat(descriptor, &own) != 0) return true;
  const std::string name = descriptor_name(descriptor);
  if (::stat(former.c_str(), &earlier) != 0) {
    ::fchmod(descriptor, permitted_mode(usual_mode & ~current_umask(), name, own.st_gid, readers));
    return true;
  }
  const mode_t wanted = earlier.st_mode & all_mode_bits;
  const bool keeps_owner = !readers.are_restricted() || is_trusted_user(earlier.st_uid);
  const bool has_group = earlier.st_gid == own.st_gid || ::fchown(descriptor, own.st_uid, earlier.st_gid) == 0;
  const gid_t group = has_group ? earlier.st_gid : own.st_gid;
  ::fchmod(descriptor, permitted_mode(wanted, name, group, readers & readers_of(former)));
  if (!keeps_owner) return true;
  const bool has_owner = earlier.st_uid == own.st_uid || ::fchown(descriptor, earlier.st_uid, group) == 0;
  return (has_owner && has_group) || permitted_mode(wanted, former, earlier.st_gid, readers) != wanted;
}

bool restrict_permissions(int descriptor, Readers readers) {
  struct stat status{};
  if (::fstat(descriptor, &status) != 0) return false;
  if (!S_ISREG(status.st_mode)) return true;
  const bool changes_owner = readers.are_restricted() && !is_trusted_user(status.st_uid);
  if (changes_owner && ::fchown(descriptor, ::geteuid(), status.st_gid) != 0) return false;
  const mode_t before = status.st_mode & all_mode_bits;
  const mode_t mode = permitted_mode(before, descriptor_name(descriptor), status.st_gid, readers);
  if (mode == before || ::fchmod(descriptor, mode) == 0) return true;
  // The owner fails only on a file system without modes, where a new file would be no better.
  return !readers.are_restricted() || status.st_uid == ::geteuid() || ::geteuid() == 0;
}

bool has_trusted_owner(const std::string& path) {
  struct stat link{};
  struct stat file{};
  return ::lstat(path.c_str(), &link) == 0 && ::stat(path.c_str(), &file) == 0 && is_trusted_user(link.st_uid) &&
         is_trusted_user(file.st_uid);
}

}  // namespace kparse::platform
