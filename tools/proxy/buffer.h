// SPDX-License-Identifier: MIT
// Bytes that wait to be parsed or sent.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "kparse/bytes.h"

namespace kparse::proxy {

using MutableBytes = std::span<std::uint8_t>;

class Buffer {
 public:
  /// Valid until the buffer is changed.
  [[nodiscard]] MutableBytes view() noexcept { return MutableBytes(bytes_).subspan(begin_); }
  [[nodiscard]] std::size_t size() const noexcept { return bytes_.size() - begin_; }
  [[nodiscard]] bool empty() const noexcept { return size() == 0; }

  void append(Bytes bytes) {
    if (begin_ >= size()) {
      bytes_.erase(bytes_.begin(), bytes_.begin() + static_cast<std::ptrdiff_t>(begin_));
      begin_ = 0;
    }
    bytes_.insert(bytes_.end(), bytes.begin(), bytes.end());
  }
  /// Removes the first `count` bytes.
  void consume(std::size_t count) noexcept {
    begin_ += count;
    if (empty()) clear();
  }
  void clear() noexcept {
    constexpr std::size_t kept_capacity = std::size_t{4} << 20;
    if (bytes_.capacity() > kept_capacity) bytes_ = std::vector<std::uint8_t>();
    bytes_.clear();
    begin_ = 0;
  }

 private:
  std::vector<std::uint8_t> bytes_;
  std::size_t begin_ = 0;
};

}  // namespace kparse::proxy
