// SPDX-License-Identifier: MIT
#include "proxy/child.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "cli/environment.h"

namespace kparse::proxy {
namespace {

std::atomic<int> signals_received = 0;
std::atomic<int> signal_to_pass_on = 0;
std::atomic<bool> command_is_running = false;

bool is_from_terminal(const siginfo_t& info) noexcept {
#ifdef KPARSE_NO_SI_KERNEL
  return info.si_pid == 0;
#else
  return info.si_code == SI_KERNEL;
#endif
}

void on_signal(int number, siginfo_t* info, void* /*context*/) {
  // A terminal sends Ctrl-C to the command as well, and many clients skip their clean-up on a second one.
  if (!is_from_terminal(*info)) signal_to_pass_on = number;
  if (++signals_received > 1 && !command_is_running) {
    (void)std::signal(number, SIG_DFL);
    (void)std::raise(number);
  }
}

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

bool has_terminal() noexcept {
  const int terminal = ::open("/dev/tty", O_RDONLY | O_CLOEXEC);
  if (terminal >= 0) ::close(terminal);
  return terminal >= 0;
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
int spawn(pid_t& pid, char* const* arguments, char* const* environment, bool own_group) noexcept {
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
                                                           (own_group ? POSIX_SPAWN_SETPGROUP : 0)));
  int error = close_other_descriptors(actions);
  if (error == 0) error = posix_spawnp(&pid, arguments[0], &actions, &attributes, arguments, environment);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  return error;
}

}  // namespace

Child::~Child() {
  if (pid_ == 0) return;
  send(SIGKILL);
  ::waitpid(pid_, nullptr, 0);
}

void Child::send(int signal) const noexcept { ::kill(own_group_ ? -pid_ : pid_, signal); }

bool Child::interrupted() noexcept { return signals_received > 0; }

std::string Child::start(std::vector<std::string> command, const std::string& address) {
  for (std::string& argument : command)
    for (std::size_t at = 0; (at = argument.find("{}", at)) != std::string::npos; at += address.size())
      argument.replace(at, 2, address);
  std::vector<std::string> environment = environment_with(address);

  (void)std::signal(SIGCHLD, SIG_DFL);  // If it was inherited as ignored, the exit status would be lost.
  struct sigaction action {};
  action.sa_sigaction = on_signal;
  action.sa_flags = SA_SIGINFO | SA_RESTART;
  ::sigaction(SIGINT, &action, nullptr);
  ::sigaction(SIGTERM, &action, nullptr);
  if (std::signal(SIGHUP, SIG_IGN) != SIG_IGN) ::sigaction(SIGHUP, &action, nullptr);

  // In a group of its own, signals also reach what a wrapper script has started. On a terminal it could not read then.
  own_group_ = !has_terminal();
  const int error = spawn(pid_, pointers_to(command).data(), pointers_to(environment).data(), own_group_);
  command_is_running = error == 0;
  if (error == 0) return "";
  pid_ = 0;
  status_ = error == ENOENT ? 127 : 126;
  return fmt::format("cannot run '{}': {}", command[0], error == ENOENT ? "command not found" : std::strerror(error));
}

bool Child::supervise(bool should_end, cli::PacketSink& sink) {
  if (pid_ == 0) return false;
  if (int status = 0; ::waitpid(pid_, &status, WNOHANG) == pid_) {
    pid_ = 0;
    command_is_running = false;
    status_ = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
    if (terminated_by_proxy_ && status_ == 128 + SIGTERM) status_ = 0;
    return false;
  }
  const int received = signals_received;
  if (const int number = signal_to_pass_on.exchange(0)) send(number);
  if (!deadline_ && (received > 0 || should_end)) {
    deadline_ = Clock::now() + command_exit_timeout;
    terminated_by_proxy_ = received == 0;
    if (terminated_by_proxy_) send(SIGTERM);
  }
  if (deadline_ && Clock::now() >= *deadline_ && !std::exchange(killed_, true)) {
    sink.note("the command has not exited, and is killed");
    send(SIGKILL);
  }
  return true;
}

}  // namespace kparse::proxy
