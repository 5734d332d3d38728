// SPDX-License-Identifier: MIT
#include "live/privileges.h"

#include <grp.h>
#include <pwd.h>
#include <unistd.h>
#ifdef __linux__
#include <linux/capability.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#endif

#include <array>
#include <cerrno>
#include <cstring>
#include <optional>

#include "base/support/format.h"
#include "platform/process/posix/sudo.h"

namespace kparse::cli {
namespace {

using platform::Account;
using platform::invoking_user;

constexpr Account nobody{65534, 65534};

bool become(const Account& account) noexcept {
  if (::geteuid() == account.user && ::getuid() == account.user) return true;
  // A user namespace may forbid setgroups() and still allow the rest.
  return (::setgroups(1, &account.group) == 0 || errno == EPERM) && ::setgid(account.group) == 0 &&
         ::setuid(account.user) == 0;
}

bool drop_capabilities() noexcept {
#ifdef __linux__
  __user_cap_header_struct header{.version = _LINUX_CAPABILITY_VERSION_3, .pid = 0};
  std::array<__user_cap_data_struct, 2> none{};
  return ::syscall(SYS_capset, &header, none.data()) == 0 && ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0;
#else
  return true;
#endif
}

}  // namespace

std::string drop_privileges(const std::string& user) {
  if (!user.empty()) {
    const passwd* const entry = ::getpwnam(user.c_str());
    if (entry == nullptr) return format_text("--user: there is no user '{}'", user);
    if (!become({entry->pw_uid, entry->pw_gid}))
      return format_text("--user: cannot become '{}': {}", user, std::strerror(errno));
  } else if (::getuid() != 0) {
    if (!become({::getuid(), ::getgid()})) return format_text("cannot drop privileges: {}", std::strerror(errno));
  } else {
    // This fails in a container that has no other user or lacks CAP_SETUID. Root then only loses its capabilities.
    (void)become(invoking_user().value_or(nobody));
  }
  return drop_capabilities() ? "" : format_text("cannot drop capabilities: {}", std::strerror(errno));
}

void give_to_invoking_user(int descriptor) noexcept {
  const auto account = invoking_user();
  if (!account) return;
  [[maybe_unused]] const int failed = ::fchown(descriptor, account->user, account->group);
}

}  // namespace kparse::cli
