// SPDX-License-Identifier: MIT
#include "capture/read_ahead.h"

namespace kparse::capture {

ReadAhead::~ReadAhead() {
  {
    const std::lock_guard lock(mutex_);
    over_ = true;
  }
  changed_.notify_all();
  thread_.join();
}

ReadAhead::Piece& ReadAhead::next() {
  std::unique_lock lock(mutex_);
  const std::uint64_t n = asked_++;
  changed_.wait(lock, [&] { return filled_ > n; });
  const bool low = filled_ - n <= ring_.size() / 2;  // waking a thread costs as much as some packets do
  lock.unlock();
  if (low) changed_.notify_all();
  return ring_[n % ring_.size()];
}

void ReadAhead::work(ByteSource& from) {
  for (std::uint64_t n = 0;; ++n) {
    Piece& p = ring_[n % ring_.size()];
    if (p.buffer.size() != headroom + piece_size) p.buffer = std::vector<std::uint8_t>(headroom + piece_size);
    const std::size_t size = p.size = from.read(p.buffer.data() + headroom, piece_size);
    std::unique_lock lock(mutex_);
    ++filled_;
    changed_.notify_all();
    if (size == 0) return;
    changed_.wait(lock, [&] { return over_ || filled_ + 1 < asked_ + ring_.size(); });
    if (over_) return;
  }
}

}  // namespace kparse::capture
