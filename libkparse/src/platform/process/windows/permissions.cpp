// SPDX-License-Identifier: MIT
#include "platform/process/permissions.h"

#include <aclapi.h>

#include "platform/files.h"
#include "platform/windows/win32.h"

namespace kparse::platform {
namespace {

using win32::current_user;
using win32::owner_rights;

struct AccessList {
  ACL* list = nullptr;  ///< Null if it cannot be read, or if the file system has none.
  PSID owner = nullptr;
  PSECURITY_DESCRIPTOR descriptor = nullptr;

  explicit AccessList(const std::string& path) {
    const std::optional<int> given = named_descriptor(path);
    const win32::Handle file = given ? nullptr : win32::open(path, READ_CONTROL);
    if (given || file)
      GetSecurityInfo(given ? win32::handle_of(*given) : file.get(), SE_FILE_OBJECT,
                      OWNER_SECURITY_INFORMATION | DACL_SECURITY_INFORMATION, &owner, nullptr, &list, nullptr,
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

void use_default_permissions(int descriptor) noexcept {
  // The user's entry stays, because the folder may have nothing to inherit.
  if (const win32::Handle file = open_for_permissions(descriptor))
    SetSecurityInfo(file.get(), SE_FILE_OBJECT, DACL_SECURITY_INFORMATION | UNPROTECTED_DACL_SECURITY_INFORMATION,
                    nullptr, nullptr, win32::owner_only_list(), nullptr);
}

void copy_permissions(const std::string& from, int descriptor) {
  const AccessList former(from);
  SECURITY_DESCRIPTOR_CONTROL control = 0;
  DWORD revision = 0;
  if (former.list == nullptr || !GetSecurityDescriptorControl(former.descriptor, &control, &revision)) return;
  if ((control & SE_DACL_AUTO_INHERITED) != 0)  // Windows keeps that flag only on request.
    SetSecurityDescriptorControl(former.descriptor, SE_DACL_AUTO_INHERIT_REQ, SE_DACL_AUTO_INHERIT_REQ);
  // Unlike SetSecurityInfo(), this adds nothing from the folder.
  if (const win32::Handle file = open_for_permissions(descriptor))
    SetKernelObjectSecurity(file.get(), DACL_SECURITY_INFORMATION, former.descriptor);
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

}  // namespace

Readers readers_of(const std::string& path) { return is_file(path) && is_private(path) ? owner_only : Readers(); }

bool grant_permissions(int descriptor, const std::string& former, Readers readers) {
  if (readers.are_restricted()) return true;
  !former.empty() && exists(former) ? copy_permissions(former, descriptor) : use_default_permissions(descriptor);
  return true;
}

bool restrict_permissions(int descriptor, Readers readers) {
  if (!readers.are_restricted() || status_of(descriptor).kind != FileKind::regular) return true;
  const win32::Handle file = open_for_permissions(descriptor);
  if (!file) return win32::fail();
  // This fails only on a file system without access control lists, where a new file would be no better.
  SetSecurityInfo(file.get(), SE_FILE_OBJECT, DACL_SECURITY_INFORMATION | PROTECTED_DACL_SECURITY_INFORMATION, nullptr,
                  nullptr, win32::owner_only_list(), nullptr);
  return true;
}

bool has_trusted_owner(const std::string& path) {
  const AccessList access(path);
  // A file system without owners, such as FAT, names none or everyone.
  if (access.owner == nullptr || IsWellKnownSid(access.owner, WinWorldSid)) return true;
  return (current_user() != nullptr && EqualSid(access.owner, current_user())) ||
         IsWellKnownSid(access.owner, WinBuiltinAdministratorsSid) || IsWellKnownSid(access.owner, WinLocalSystemSid);
}

}  // namespace kparse::platform
