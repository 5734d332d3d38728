// SPDX-License-Identifier: MIT
// Lets a signal end the proxy even if nothing reads its output.
#pragma once

#include <pthread.h>

#include <atomic>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

namespace kparse::cli {

/// Once `should_exit` returns true, a standard stream that stays full for two seconds is redirected to /dev/null, and
/// the thread that made this object is woken from its write.
class StalledOutputWatch {
 public:
  /// `should_exit` is called on another thread.
  explicit StalledOutputWatch(std::function<bool()> should_exit);
  ~StalledOutputWatch();
  StalledOutputWatch(const StalledOutputWatch&) = delete;
  StalledOutputWatch& operator=(const StalledOutputWatch&) = delete;

  [[nodiscard]] bool gave_up() const noexcept { return gave_up_; }

 private:
  void watch();

  const std::function<bool()> should_exit_;
  const pthread_t writer_ = ::pthread_self();
  std::atomic<bool> gave_up_ = false;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool ending_ = false;
  std::thread thread_;
};

}  // namespace kparse::cli
