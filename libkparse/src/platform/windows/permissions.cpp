// SPDX-License-Identifier: MIT
// Access control lists in the place of Unix's modes.
#include <aclapi.h>

#include <array>

#include "platform/descriptors.h"
#include "platform/windows/win32.h"

namespace kparse::platform {
namespace {

/// Null if it is unknown.
PSID current_user() noexcept {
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

/// OWNER RIGHTS stands for whoever owns the file. A file server may know the user by another SID.
PSID owner_rights() noexcept {
  static SID owner{SID_REVISION, 1, {SECURITY_CREATOR_SID_AUTHORITY}, {SECURITY_CREATOR_OWNER_RIGHTS_RID}};
  return &owner;
}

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

struct AccessList {
  ACL* list = nullptr;  ///< Null if it cannot be read, or if the file system has none.
  PSECURITY_DESCRIPTOR descriptor = nullptr;

  explicit AccessList(const std::string& path) {
    if (const win32::Handle file = win32::open(path, READ_CONTROL))
      GetSecurityInfo(file.get(), SE_FILE_OBJECT, DACL_SECURITY_INFORMATION, nullptr, nullptr, &list, nullptr,
                      &descriptor);
  }
  ~AccessList() { LocalFree(descriptor); }
  AccessList(const AccessList&) = delete;
  AccessList& operator=(const AccessList&) = delete;
};

/// Null on a share that does not allow it. The file then stays private.
win32::Handle open_for_permissions(int descriptor) noexcept {
  HANDLE file = ReOpenFile(win32::handle_of(descriptor), READ_CONTROL | WRITE_DAC, win32::share_all, 0);
  return win32::Handle(file != INVALID_HANDLE_VALUE ? file : nullptr);
}

}  // namespace

SECURITY_ATTRIBUTES* win32::owner_only(bool for_folder) noexcept {
  if (OwnerOnly& made = owner_only_for(for_folder); made.valid) return &made.attributes;
  errno = EACCES;
  return nullptr;
}

void use_default_permissions(int descriptor) noexcept {
  // The user's entry stays, because the folder may have nothing to inherit.
  if (const win32::Handle file = open_for_permissions(descriptor))
    SetSecurityInfo(file.get(), SE_FILE_OBJECT, DACL_SECURITY_INFORMATION | UNPROTECTED_DACL_SECURITY_INFORMATION,
                    nullptr, nullptr, owner_only_for(false).list, nullptr);
}

bool copy_permissions(const std::string& from, int descriptor) {
  const AccessList former(from);
  SECURITY_DESCRIPTOR_CONTROL control = 0;
  DWORD revision = 0;
  if (former.list == nullptr || !GetSecurityDescriptorControl(former.descriptor, &control, &revision)) return true;
  if ((control & SE_DACL_AUTO_INHERITED) != 0)  // Windows keeps that flag only on request.
    SetSecurityDescriptorControl(former.descriptor, SE_DACL_AUTO_INHERIT_REQ, SE_DACL_AUTO_INHERIT_REQ);
  // Unlike SetSecurityInfo(), this adds nothing from the folder.
  if (const win32::Handle file = open_for_permissions(descriptor))
    SetKernelObjectSecurity(file.get(), DACL_SECURITY_INFORMATION, former.descriptor);
  return true;
}

bool is_private(const std::string& path) {
  const AccessList access(path);
  if (access.list == nullptr || current_user() == nullptr) return false;
  void* found = nullptr;
  for (DWORD i = 0; GetAce(access.list, i, &found); ++i) {
    auto& entry = *static_cast<ACCESS_ALLOWED_ACE*>(found);
    if (entry.Header.AceType == ACCESS_ALLOWED_ACE_TYPE && !EqualSid(&entry.SidStart, current_user()) &&
        !EqualSid(&entry.SidStart, owner_rights()) && !IsWellKnownSid(&entry.SidStart, WinLocalSystemSid))
      return false;
  }
  return true;
}

bool is_write_protected(const std::string& path) {
  const DWORD attributes = GetFileAttributesW(win32::native_path(real_path(path)).c_str());
  return (attributes != INVALID_FILE_ATTRIBUTES && (attributes & FILE_ATTRIBUTE_READONLY) != 0) ||
         (!win32::open(path, FILE_WRITE_DATA) && errno == EACCES);
}

}  // namespace kparse::platform
