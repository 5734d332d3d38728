// SPDX-License-Identifier: MIT
#include "proxy/child.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <utility>

#include "proxy/spawn.h"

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

bool has_terminal() noexcept {
  const int terminal = ::open("/dev/tty", O_RDONLY | O_CLOEXEC);
  if (terminal >= 0) ::close(terminal);
  return terminal >= 0;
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
  struct sigaction action{};
  action.sa_sigaction = on_signal;
  action.sa_flags = SA_SIGINFO | SA_RESTART;
  ::sigaction(SIGINT, &action, nullptr);
  ::sigaction(SIGTERM, &action, nullptr);
  if (std::signal(SIGHUP, SIG_IGN) != SIG_IGN) ::sigaction(SIGHUP, &action, nullptr);

  // In a group of its own, signals also reach what a wrapper script has started. On a terminal it could not read then.
  own_group_ = !has_terminal();
  const Spawned spawned = spawn(std::move(command), address, {.own_group = own_group_});
  pid_ = spawned.pid;
  status_ = spawned.status;
  command_is_running = pid_ != 0;
  return spawned.error;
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
