// SPDX-License-Identifier: MIT
#include "capture/window.h"

#include <cstring>
#include <system_error>
#include <utility>

namespace kparse::capture {

const std::uint8_t* Window::fill(std::size_t n) {
  if (offset() >= long_from && !ended_ && std::exchange(ahead_wanted_, false)) {
    try {
      ahead_ = std::make_unique<ReadAhead>(*from_, read_size_);
    } catch (const std::system_error&) {  // it only saves time
    }
  }
  while (end_ - at_ < n) {
    if (ahead_ && ahead_->ready() ? take_piece() : read_more()) continue;
    ahead_.reset();
    ended_ = true;
    return nullptr;
  }
  return buffer_.data() + at_;
}

void Window::move_to_front() noexcept {
  if (at_ == 0) return;
  std::memmove(buffer_.data(), buffer_.data() + at_, end_ - at_);
  base_ += at_;
  end_ -= at_;
  at_ = 0;
}

bool Window::read_more() {
  move_to_front();
  if (buffer_.size() < end_ + read_size_) buffer_.resize(end_ + read_size_);
  const std::size_t got = from_->read(buffer_.data() + end_, read_size_);
  end_ += got;
  return got > 0;
}

bool Window::take_piece() {
  ReadAhead::Piece& p = ahead_->next();
  if (p.size == 0) return false;
  if (const std::size_t left = end_ - at_; left <= ReadAhead::headroom) {
    const std::size_t to = ReadAhead::headroom - left;
    std::memcpy(&p.buffer[to], buffer_.data() + at_, left);
    buffer_.swap(p.buffer);
    base_ = offset() - to;
    at_ = to;
    end_ = ReadAhead::headroom;
  } else {
    move_to_front();
    if (buffer_.size() < end_ + p.size) buffer_.resize(end_ + p.size);
    std::memcpy(&buffer_[end_], &p.buffer[ReadAhead::headroom], p.size);
  }
  end_ += p.size;
  return true;
}

bool Window::skip(std::uint64_t n) {
  while (n > end_ - at_) {
    n -= end_ - at_;
    at_ = end_;
    if (need(1) == nullptr) return false;
  }
  at_ += static_cast<std::size_t>(n);
  return true;
}

}  // namespace kparse::capture
