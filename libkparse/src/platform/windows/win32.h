// SPDX-License-Identifier: MIT
// Converts between kparse's conventions and those of the Windows API.
#pragma once

#include <io.h>
#include <windows.h>

#include <memory>
#include <string>
#include <string_view>

namespace kparse::platform::win32 {

[[nodiscard]] std::wstring wide(std::string_view text);
[[nodiscard]] std::string utf8(std::wstring_view text);
/// As the file system compares names.
[[nodiscard]] std::string upper_case(std::string_view text);

/// The result of a function that fills a buffer, and returns the size that it needs if that is too small.
template <class Fill>
[[nodiscard]] std::wstring filled_text(const Fill& fill) {
  std::wstring text(MAX_PATH, L'\0');
  for (;;) {
    const std::size_t room = text.size();
    text.resize(fill(text.data(), static_cast<DWORD>(room)));
    if (text.size() < room) return text;
    text += L'\0';
  }
}

/// Absolute. A device such as NUL begins with \\.\ then.
[[nodiscard]] std::wstring full_path(std::string_view path);
/// The same in the form that has no limit of 260 characters, where that is needed.
[[nodiscard]] std::wstring native_path(std::string_view path);
/// A hidden name in `folder` that nobody can guess.
[[nodiscard]] std::string random_path(std::string_view folder);

/// Sets errno and returns false.
bool fail(DWORD error = GetLastError()) noexcept;

struct Close {
  void operator()(HANDLE handle) const noexcept { CloseHandle(handle); }
};
using Handle = std::unique_ptr<void, Close>;

/// As on Unix, other programs may write, rename and delete a file that kparse has open.
inline constexpr DWORD share_all = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;

/// It opens a folder only for FILE_READ_ATTRIBUTES. A file that it creates is private. Null: errno has the reason.
[[nodiscard]] Handle open(const std::string& path, DWORD access, DWORD creation = OPEN_EXISTING, DWORD flags = 0);

[[nodiscard]] inline HANDLE handle_of(int descriptor) noexcept {
  return reinterpret_cast<HANDLE>(_get_osfhandle(descriptor));
}

/// Permissions for this user alone. Null if they cannot be made: nothing must be created then.
[[nodiscard]] SECURITY_ATTRIBUTES* owner_only(bool for_folder = false) noexcept;
/// The access control list of those attributes, for a file.
[[nodiscard]] ACL* owner_only_list() noexcept;
/// Null if it is unknown.
[[nodiscard]] PSID current_user() noexcept;
/// OWNER RIGHTS stands for whoever owns the file. A file server may know the user by another SID.
[[nodiscard]] PSID owner_rights() noexcept;

}  // namespace kparse::platform::win32
