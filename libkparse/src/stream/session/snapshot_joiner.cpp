// SPDX-License-Identifier: MIT
#include "stream/session/snapshot_joiner.h"
#include "base/wire/batch_header.h"

#include <algorithm>

namespace kparse {
namespace {

/// Size of the batch that begins here, 0 when that isn't one.
std::size_t batch_size(const std::uint8_t* at) noexcept {
  const auto length = batch_format::batch_length.read({at, log_overhead});
  return length < smallest_length(0) ? 0 : log_overhead + static_cast<std::size_t>(length);
}

}  // namespace

bool SnapshotJoiner::follows(const SnapshotSlice& s) {
  if (s.position < 0) return false;
  const auto position = static_cast<std::uint64_t>(s.position);
  const bool same = s.topic == topic_ && s.partition == partition_ && s.end_offset == end_offset_ && s.epoch == epoch_;
  if (!same || position == 0) {
    tail_.clear();
    joined_ = position == 0;
    topic_ = s.topic;
    partition_ = s.partition;
    end_offset_ = s.end_offset;
    epoch_ = s.epoch;
  } else if (position != next_) {
    lose();
  }
  if (joined_) next_ = position + s.bytes.size();
  return joined_;
}

SnapshotJoiner::Step SnapshotJoiner::complete_tail(Bytes& rest) {
  auto take = [&](std::size_t up_to) {
    const std::size_t n = std::min(up_to - tail_.size(), rest.size());
    tail_.insert(tail_.end(), rest.begin(), rest.begin() + static_cast<std::ptrdiff_t>(n));
    rest = rest.subspan(n);
    return tail_.size() == up_to;
  };
  if (tail_.size() < log_overhead && !take(log_overhead)) return Step::wanting;
  const std::size_t size = batch_size(tail_.data());
  if (size == 0 || size > max_batch) {
    lose();
    return Step::broken;
  }
  return take(size) ? Step::whole : Step::wanting;
}

bool SnapshotJoiner::keep(Bytes rest) {
  const std::size_t size = rest.size() >= log_overhead ? batch_size(rest.data()) : log_overhead;
  if (size == 0 || size > max_batch) {
    lose();
    return false;
  }
  tail_.assign(rest.begin(), rest.end());
  return true;
}

void SnapshotJoiner::lose() noexcept {
  tail_.clear();
  joined_ = false;
}

}  // namespace kparse
