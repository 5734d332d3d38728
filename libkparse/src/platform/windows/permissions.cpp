// SPDX-License-Identifier: MIT
// Access control lists in the place of Unix's modes.
#include <aclapi.h>

#include <array>

#include "platform/descriptors.h"
#include "platform/windows/win32.h"

namespace kparse::platform {

PSID win32::current_user() noexcept {
  static PSID user = []() -> PSID {
    alignas(TOKEN_USER) static std::array<char, sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE> buffer;
    HANDLE token = nullptr;
    if (!OpenProcessToken(GetCurrentProcess(), TOKEN_QUERY, &token)) return nullptr;
    const win32::Handle owner(token);
    DWORD size = 0;
    if (!GetTokenInformation(token, TokenUser, buffer.data(), sizeof buffer, &size)) return nullptr;
    return reinterpret_cast<TOKEN_USER*>(buffer.data())->User.Sid;
  }();
  return user;
}

PSID win32::owner_rights() noexcept {
  static SID owner{SID_REVISION, 1, {SECURITY_CREATOR_SID_AUTHORITY}, {SECURITY_CREATOR_OWNER_RIGHTS_RID}};
  return &owner;
}

namespace {

using win32::current_user;
using win32::owner_rights;

struct OwnerOnly {
  alignas(DWORD) std::array<char, sizeof(ACL) + 2 * (sizeof(ACCESS_ALLOWED_ACE) + SECURITY_MAX_SID_SIZE)> buffer{};
  ACL* list = reinterpret_cast<ACL*>(buffer.data());
  SECURITY_DESCRIPTOR descriptor{};
  SECURITY_ATTRIBUTES attributes{sizeof(SECURITY_ATTRIBUTES), &descriptor, FALSE};
  bool valid;

  OwnerOnly(DWORD access, DWORD inheritance) noexcept
      : valid(current_user() != nullptr && InitializeAcl(list, sizeof buffer, ACL_REVISION) &&
              AddAccessAllowedAceEx(list, ACL_REVISION, inheritance, access, current_user()) &&
              AddAccessAllowedAceEx(list, ACL_REVISION, inheritance, access, owner_rights()) &&
              InitializeSecurityDescriptor(&descriptor, SECURITY_DESCRIPTOR_REVISION) &&
              SetSecurityDescriptorDacl(&descriptor, TRUE, list, FALSE) &&
              SetSecurityDescriptorControl(&descriptor, SE_DACL_PROTECTED, SE_DACL_PROTECTED)) {}
};

OwnerOnly& owner_only_for(bool folder) noexcept {
  static OwnerOnly of_file(FILE_ALL_ACCESS & ~FILE_EXECUTE, 0);
  static OwnerOnly of_folder(FILE_ALL_ACCESS, OBJECT_INHERIT_ACE | CONTAINER_INHERIT_ACE);
  return folder ? of_folder : of_file;
}

}  // namespace

SECURITY_ATTRIBUTES* win32::owner_only(bool for_folder) noexcept {
  if (OwnerOnly& made = owner_only_for(for_folder); made.valid) return &made.attributes;
  errno = EACCES;
  return nullptr;
}

ACL* win32::owner_only_list() noexcept { return owner_only_for(false).list; }

bool is_write_protected(const std::string& path) {
  const DWORD attributes = GetFileAttributesW(win32::native_path(real_path(path)).c_str());
  return (attributes != INVALID_FILE_ATTRIBUTES && (attributes & FILE_ATTRIBUTE_READONLY) != 0) ||
         (!win32::open(path, FILE_WRITE_DATA) && errno == EACCES);
}

}  // namespace kparse::platform
