// SPDX-License-Identifier: MIT
#include "capture/file/read_ahead.h"

#include <new>

#include "kparse/error.h"

namespace kparse::capture {

ReadAhead::~ReadAhead() {
  {
    const std::lock_guard lock(mutex_);
    over_ = true;
  }
  changed_.notify_all();
  thread_.join();
}

Piece& ReadAhead::next() {
  std::unique_lock lock(mutex_);
  const std::uint64_t n = asked_++;
  if (n == 0) changed_.notify_all();
  changed_.wait(lock, [&] { return filled_ > n || out_of_memory_; });
  if (filled_ <= n) throw_no_memory();
  const bool low = filled_ - n <= ring_.size() / 2;  // waking a thread costs as much as some packets do
  lock.unlock();
  if (low) changed_.notify_all();
  return ring_[n % ring_.size()];
}

void ReadAhead::run(ByteSource& from, std::size_t piece_size) noexcept {
  try {
    work(from, piece_size);
  } catch (const std::bad_alloc&) {
    const std::lock_guard lock(mutex_);
    out_of_memory_ = true;
    changed_.notify_all();
  }
}

void ReadAhead::work(ByteSource& from, std::size_t piece_size) {
  for (Piece& p : ring_) Piece::fit(p.buffer, piece_size);
  ready_ = true;
  std::unique_lock lock(mutex_);
  for (bool more = true; more;) {
    changed_.wait(lock, [&] { return over_ || (asked_ > 0 && filled_ + 1 < asked_ + ring_.size()); });
    if (over_) return;
    Piece& p = ring_[filled_ % ring_.size()];
    lock.unlock();
    Piece::fit(p.buffer, piece_size);
    p.size = from.read(p.buffer.data() + Piece::headroom, piece_size);
    more = p.size > 0;
    lock.lock();
    ++filled_;
    changed_.notify_all();
  }
}

}  // namespace kparse::capture
