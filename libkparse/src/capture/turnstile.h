// SPDX-License-Identifier: MIT
// Lets threads through one at a time, in the order of their numbers.
#pragma once

#include <array>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <thread>

namespace kparse::capture {

class Turnstile {
 public:
  [[nodiscard]] bool is_at(std::uint64_t number) const noexcept { return at_ == number; }

  void enter(std::uint64_t number) {
    // Most waits are shorter than it takes to wake a thread.
    const auto until = std::chrono::steady_clock::now() + std::chrono::microseconds(300);
    while (!is_at(number) && std::chrono::steady_clock::now() < until) std::this_thread::yield();
    if (is_at(number)) return;
    std::unique_lock lock(mutex_);
    bell_of(number).wait(lock, [&] { return is_at(number); });
  }
  void leave() {
    const std::lock_guard lock(mutex_);
    bell_of(++at_).notify_all();
  }

 private:
  std::condition_variable& bell_of(std::uint64_t number) noexcept { return bells_[number % bells_.size()]; }

  alignas(64) std::atomic<std::uint64_t> at_ = 0;
  std::mutex mutex_;
  std::array<std::condition_variable, 16> bells_;
};

}  // namespace kparse::capture
