// SPDX-License-Identifier: MIT
// A bounded queue of bytes from a thread that must not wait to one that may.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <initializer_list>
#include <mutex>
#include <string>
#include <string_view>

namespace kparse::cli {

/// Memory: up to the limit, and as much again in the reader's hands.
class ByteQueue {
 public:
  static constexpr std::size_t default_limit = std::size_t{64} << 20;

  /// Appends all parts, or nothing if more than `limit` bytes would then be waiting.
  [[nodiscard]] bool push(std::initializer_list<std::string_view> parts, std::size_t limit = default_limit);
  /// Nothing more will be pushed.
  void close() noexcept;
  [[nodiscard]] bool closed() const noexcept;
  /// Replaces `bytes` with all that has gathered after up to 20 ms, which may be nothing. False: closed and empty.
  [[nodiscard]] bool take(std::string& bytes);

 private:
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::string bytes_;
  bool closed_ = false;
};

}  // namespace kparse::cli
