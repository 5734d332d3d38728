// SPDX-License-Identifier: MIT
#include "capture/file/window.h"

#include <cstring>
#include <system_error>
#include <utility>

namespace kparse::capture {

Window::~Window() {
  if (shared_) shared_->close();
}

const std::uint8_t* Window::fill(std::size_t n) {
  if (offset() >= long_from && !ended_ && std::exchange(ahead_wanted_, false)) {
    try {
      ahead_ = std::make_unique<ReadAhead>(*from_, read_size_);
    } catch (const std::system_error&) {  // it only saves time
    }
  }
  while (end_ - at_ < n) {
    if (ahead_ && ahead_->ready() ? take_piece(ahead_->next()) : read_more()) continue;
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
  const std::size_t got = shared_ ? shared_->read(&buffer_[end_]) : from_->read(&buffer_[end_], read_size_);
  end_ += got;
  return got > 0;
}

bool Window::take_piece(Piece& p) {
  if (p.size == 0) return false;
  if (const std::size_t left = end_ - at_; left <= Piece::headroom) {
    const std::size_t to = Piece::headroom - left;
    std::memcpy(&p.buffer[to], buffer_.data() + at_, left);
    buffer_.swap(p.buffer);
    base_ = offset() - to;
    at_ = to;
    end_ = Piece::headroom;
  } else {
    move_to_front();
    if (buffer_.size() < end_ + p.size) buffer_.resize(end_ + p.size);
    std::memcpy(&buffer_[end_], &p.buffer[Piece::headroom], p.size);
  }
  end_ += p.size;
  return true;
}

std::shared_ptr<SharedSource> Window::share() {
  if (!shared_ && offset() >= long_from && !ended_) shared_ = std::make_shared<SharedSource>(*from_, read_size_);
  return shared_;
}

bool Window::borrow(std::uint64_t turn, std::vector<std::uint8_t>& pledge) {
  bool any = false;
  while (std::optional<Piece> p = shared_ ? shared_->take(turn) : std::nullopt) {
    any = take_piece(*p);
    pledge = std::move(p->buffer);
  }
  return any;
}

void Window::give_back(std::vector<std::uint8_t>& pledge) noexcept {
  const std::size_t left = end_ - at_;
  if (left >= pledge.size()) return;
  std::memcpy(pledge.data(), buffer_.data() + at_, left);
  buffer_.swap(pledge);
  base_ += at_;
  at_ = 0;
  end_ = left;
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
