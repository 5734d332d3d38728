// SPDX-License-Identifier: MIT
#include "live/byte_queue.h"

#include <chrono>

namespace kparse::cli {
namespace {

// Waking the reader for each packet would add a system call to every message that the proxy forwards.
constexpr std::size_t worth_waking = std::size_t{256} << 10;
constexpr std::chrono::milliseconds longest_wait(20);

}  // namespace

bool ByteQueue::push(std::initializer_list<std::string_view> parts, std::size_t limit) {
  std::size_t size = 0;
  for (const std::string_view part : parts) size += part.size();
  const std::lock_guard lock(mutex_);
  const std::size_t before = bytes_.size();
  if (before + size > limit) return false;
  // Reserved first, so that running out of memory leaves no partial entry.
  if (bytes_.capacity() < before + size) bytes_.reserve(before + size);
  for (const std::string_view part : parts) bytes_ += part;
  if (before < worth_waking && bytes_.size() >= worth_waking) changed_.notify_one();
  return true;
}

void ByteQueue::close() noexcept {
  const std::lock_guard lock(mutex_);
  closed_ = true;
  changed_.notify_one();
}

bool ByteQueue::closed() const noexcept {
  const std::lock_guard lock(mutex_);
  return closed_;
}

bool ByteQueue::take(std::string& bytes) {
  bytes.clear();
  std::unique_lock lock(mutex_);
  changed_.wait_for(lock, longest_wait, [this] { return closed_ || bytes_.size() >= worth_waking; });
  bytes.swap(bytes_);
  return !closed_ || !bytes.empty();
}

}  // namespace kparse::cli
