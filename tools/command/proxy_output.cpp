// SPDX-License-Identifier: MIT
#include "command/proxy_output.h"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <csignal>
#include <utility>

namespace kparse::cli {

StalledOutputWatch::StalledOutputWatch(std::function<bool()> should_exit)
    : should_exit_(std::move(should_exit)), thread_([this] { watch(); }) {}

StalledOutputWatch::~StalledOutputWatch() {
  {
    const std::lock_guard lock(mutex_);
    ending_ = true;
  }
  changed_.notify_one();
  thread_.join();
}

void StalledOutputWatch::watch() {
  constexpr std::chrono::milliseconds interval(100);
  constexpr int patience = 20;
  std::array<int, STDERR_FILENO + 1> times_full{};
  std::unique_lock lock(mutex_);
  while (!changed_.wait_for(lock, interval, [this] { return ending_; })) {
    if (!should_exit_()) continue;
    for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) {
      pollfd state{stream, POLLOUT, 0};
      times_full[stream] = ::poll(&state, 1, 0) == 0 ? times_full[stream] + 1 : 0;
      const int null = times_full[stream] < patience ? -1 : ::open("/dev/null", O_WRONLY | O_CLOEXEC);
      if (null < 0) continue;
      gave_up_ = true;
      ::dup2(null, stream);
      ::close(null);
      // The interrupted write is restarted, and then finds the new file.
      (void)std::signal(SIGURG, [](int) {});
      ::pthread_kill(writer_, SIGURG);
    }
  }
}

}  // namespace kparse::cli
