// SPDX-License-Identifier: MIT
#include "platform/process/raw_terminal.h"

#include <fcntl.h>
#include <termios.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <exception>
#include <system_error>
#include <utility>

#include "platform/descriptors.h"

namespace kparse::platform {
namespace {

// Wrapping is off, so that a character that is wider than we think cannot scroll the screen.
constexpr std::string_view enter_screen = "\x1b[?1049h\x1b[?25l\x1b[?7l";
constexpr std::string_view leave_screen = "\x1b[0m\x1b[?7h\x1b[?25h\x1b[?1049l";
constexpr std::array handled_signals = {SIGINT, SIGTERM, SIGHUP,  SIGQUIT, SIGABRT, SIGSEGV,
                                        SIGBUS, SIGFPE,  SIGTSTP, SIGCONT, SIGWINCH};

// Signal handlers use these.
int tty_fd = -1;
termios user_modes;
std::array<struct sigaction, NSIG> earlier_actions;
std::terminate_handler earlier_terminate = nullptr;
std::atomic<bool> screen_taken = false, interrupted = false, suspend_asked = false, continued = false, resized = false;

void take_terminal() noexcept {
  termios modes = user_modes;
  modes.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO);
  modes.c_cc[VMIN] = 1;
  modes.c_cc[VTIME] = 0;
  ::tcsetattr(tty_fd, TCSANOW, &modes);
  if (!screen_taken.exchange(true)) write(standard_output, enter_screen);
}

void give_terminal_back() noexcept {
  if (!screen_taken.exchange(false)) return;
  write(standard_output, leave_screen);
  ::tcsetattr(tty_fd, TCSANOW, &user_modes);
}

void on_terminal_signal(int number) {
  const int saved_errno = errno;
  const struct sigaction& earlier = earlier_actions[static_cast<std::size_t>(number)];
  const bool interrupt = number == SIGINT || number == SIGTERM;
  if (number == SIGWINCH) {
    resized = true;
  } else if (number == SIGCONT) {
    continued = true;
  } else if (number == SIGTSTP) {
    suspend_asked = true;
  } else if (interrupt && earlier.sa_handler != SIG_DFL && !interrupted.exchange(true)) {
    earlier.sa_handler(number);  // The first one ends the run in good order.
  } else {
    give_terminal_back();
    std::signal(number, SIG_DFL);
    std::raise(number);
  }
  errno = saved_errno;
}

void catch_signal(int number) noexcept {
  struct sigaction action{};
  action.sa_handler = on_terminal_signal;
  sigemptyset(&action.sa_mask);
  ::sigaction(number, &action, nullptr);
}

/// Not done in the handler, which may have interrupted the drawing.
void suspend_process() noexcept {
  give_terminal_back();
  std::signal(SIGTSTP, SIG_DFL);
  std::raise(SIGTSTP);
  catch_signal(SIGTSTP);
  continued = true;
}

/// The length of the key that `bytes` begin with, or 0 if it is incomplete.
std::size_t key_length(std::string_view bytes) noexcept {
  if (bytes.front() != '\x1b') return 1;
  if (bytes.size() < 2) return 0;
  if (bytes[1] != '[' && bytes[1] != 'O') return 1;
  for (std::size_t i = 2; i < bytes.size(); ++i)
    if (bytes[i] >= '@' || i >= 16) return i + 1;
  return 0;
}

}  // namespace

bool RawTerminal::available() {
  const char* const type = std::getenv("TERM");
  if (type != nullptr && std::string_view(type) == "dumb") return false;
  const int fd = ::open("/dev/tty", O_RDONLY | O_CLOEXEC);
  if (fd >= 0) ::close(fd);
  return fd >= 0;
}

RawTerminal::RawTerminal() {
  tty_fd = ::open("/dev/tty", O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  // A background job stops in tcdrain() until it is in the foreground. Before that, the modes would be the shell's.
  if (tty_fd < 0 || (::tcdrain(tty_fd) != 0 && errno != EINTR) || ::tcgetattr(tty_fd, &user_modes) != 0) {
    const int why = errno;
    if (tty_fd >= 0) ::close(tty_fd);
    throw std::system_error(why, std::generic_category(), "cannot use the terminal (try --plain)");
  }
  for (const int number : handled_signals) {
    struct sigaction& earlier = earlier_actions[static_cast<std::size_t>(number)];
    ::sigaction(number, nullptr, &earlier);
    if (earlier.sa_handler != SIG_IGN) catch_signal(number);
  }
  earlier_terminate = std::set_terminate([] {
    give_terminal_back();
    earlier_terminate();
    std::abort();
  });
  take_terminal();
}

RawTerminal::~RawTerminal() {
  give_terminal_back();
  std::set_terminate(earlier_terminate);
  for (const int number : handled_signals)
    ::sigaction(number, &earlier_actions[static_cast<std::size_t>(number)], nullptr);
  ::close(tty_fd);
}

RawTerminal::Input RawTerminal::read(std::chrono::milliseconds wait) {
  Input input;
  if (wait_for_input(tty_fd, static_cast<int>(wait.count()))) {
    std::array<char, 256> bytes{};
    const ssize_t count = ::read(tty_fd, bytes.data(), bytes.size());
    if (count > 0) unfinished_.append(bytes.data(), static_cast<std::size_t>(count));
    input.closed = count == 0 || (count < 0 && errno != EINTR && errno != EAGAIN);
  } else if (unfinished_ == "\x1b") {
    input.keys.push_back(std::exchange(unfinished_, ""));  // Nothing followed, so it was the Escape key.
  }
  while (const std::size_t length = unfinished_.empty() ? 0 : key_length(unfinished_)) {
    input.keys.push_back(unfinished_.substr(0, length));
    unfinished_.erase(0, length);
  }
  if (suspend_asked.exchange(false)) suspend_process();
  input.redraw = resized.exchange(false);
  if (continued.exchange(false)) {
    take_terminal();
    input.redraw = true;
  }
  return input;
}

}  // namespace kparse::platform
