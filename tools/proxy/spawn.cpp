// SPDX-License-Identifier: MIT
#include "proxy/spawn.h"

#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <string_view>

#include "base/support/format.h"
#include "base/support/url.h"
#include "platform/process/posix/environ.h"

namespace kparse::proxy {
namespace {

std::vector<char*> pointers_to(std::vector<std::string>& strings) {
  std::vector<char*> pointers;
  pointers.reserve(strings.size() + 1);
  for (std::string& string : strings) pointers.push_back(string.data());
  pointers.push_back(nullptr);
  return pointers;
}

std::vector<std::string> environment_with(const std::string& address) {
  constexpr std::string_view own = "KPARSE_PROXY=", common = "KAFKA_BOOTSTRAP_SERVERS=";
  std::vector<std::string> environment = {std::string(own) + address, std::string(common) + address};
  for (char** entry = environ; *entry != nullptr; ++entry)
    if (const std::string_view text = *entry; !text.starts_with(own) && !text.starts_with(common))
      environment.emplace_back(text);
  return environment;
}

/// Keeps all but the standard streams from the command. Returns an errno value.
int close_other_descriptors(posix_spawn_file_actions_t& actions) noexcept {
#ifdef KPARSE_NO_SPAWN_CLOSEFROM
  constexpr int searched = 65536;  // The system's limit may be a billion.
  int error = 0;
  for (int fd = STDERR_FILENO + 1; fd < searched && error == 0; ++fd)
    if (::fcntl(fd, F_GETFD) == 0) error = posix_spawn_file_actions_addclose(&actions, fd);
  return error;
#else
  return posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
#endif
}

/// Returns an errno value.
int redirect_streams(posix_spawn_file_actions_t& actions, const SpawnOptions& options) noexcept {
  constexpr int flags = O_WRONLY | O_CREAT | O_TRUNC;
  constexpr mode_t mode = 0600;  // A client may log its credentials.
  int error = posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  if (error == 0)
    error = posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, options.output.c_str(), flags, mode);
  return error != 0 ? error
                    : posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, options.errors.c_str(), flags, mode);
}

}  // namespace

Spawned spawn(std::vector<std::string> command, const std::string& address, const SpawnOptions& options) {
  std::vector<std::string> environment = environment_with(address);
  const std::vector<char*> arguments = pointers_to(command), variables = pointers_to(environment);
  (void)std::signal(SIGCHLD, SIG_DFL);  // If it was inherited as ignored, the exit status would be lost.
  posix_spawn_file_actions_t actions;
  posix_spawnattr_t attributes;
  posix_spawn_file_actions_init(&actions);
  posix_spawnattr_init(&attributes);
  sigset_t all, none;
  sigfillset(&all);
  sigemptyset(&none);
  posix_spawnattr_setsigdefault(&attributes, &all);
  posix_spawnattr_setsigmask(&attributes, &none);
  posix_spawnattr_setflags(&attributes, static_cast<short>(POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK |
                                                           (options.own_group ? POSIX_SPAWN_SETPGROUP : 0)));
  pid_t pid = 0;
  int error = options.output.empty() ? 0 : redirect_streams(actions, options);
  if (error == 0) error = close_other_descriptors(actions);
  if (error == 0) error = posix_spawnp(&pid, arguments[0], &actions, &attributes, arguments.data(), variables.data());
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  if (error == 0) return {pid, "", 0};
  return {0,
          format_text("cannot run '{}': {}", url::shown_argument(command[0]),
                      error == ENOENT ? "command not found" : std::strerror(error)),
          error == ENOENT ? 127 : 126};
}

}  // namespace kparse::proxy
