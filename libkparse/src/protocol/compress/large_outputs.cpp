// SPDX-License-Identifier: MIT
#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <utility>
#include <vector>

#include "protocol/compress/scratch.h"

namespace kparse {

struct LargeOutputs::Impl {
  std::mutex mutex;
  std::condition_variable returned;
  std::vector<Buffer> idle;
};

LargeOutputs::LargeOutputs(unsigned count) : impl_(std::make_unique<Impl>()) { impl_->idle.resize(count); }
LargeOutputs::~LargeOutputs() = default;

void Scratch::share(LargeOutputs& large) noexcept { impl_->out.share(*large.impl_); }
void Scratch::release() noexcept { impl_->out.give_back(); }

bool Buffer::borrow(std::size_t n) noexcept {
  std::unique_lock lock(lender_->mutex);
  lender_->returned.wait(lock, [this] { return !lender_->idle.empty(); });
  Buffer large = std::move(lender_->idle.back());
  lender_->idle.pop_back();
  lock.unlock();
  borrowed_ = true;
  if (large.capacity_ > capacity_) {
    std::copy_n(data(), size_, large.data());
    data_ = std::move(large.data_);
    capacity_ = large.capacity_;
  }
  return reserve(n);
}

void Buffer::give_back() noexcept {
  if (!std::exchange(borrowed_, false)) return;
  const std::lock_guard lock(lender_->mutex);
  Buffer& large = lender_->idle.emplace_back();
  large.data_ = std::move(data_);
  large.capacity_ = std::exchange(capacity_, 0);
  size_ = 0;
  lender_->returned.notify_one();
}

}  // namespace kparse
