// SPDX-License-Identifier: MIT
#include "capture/file/shared_source.h"

#include <cstring>
#include <utility>

namespace kparse::capture {

std::size_t SharedSource::read_source(std::uint8_t* to) {
  const std::size_t got = from_ ? from_->read(to, piece_size_) : 0;
  if (got == 0) from_ = nullptr;
  return got;
}

void SharedSource::fetch(std::uint64_t turn, std::vector<std::uint8_t>& buffer) {
  Piece::fit(buffer, piece_size_);
  const std::lock_guard source(source_mutex_);
  const std::size_t got = read_source(buffer.data() + Piece::headroom);
  if (got == 0) return;
  const std::lock_guard fetched(fetched_mutex_);
  fetched_.push_back({turn, {std::exchange(buffer, {}), got}});
}

std::optional<Piece> SharedSource::take(std::uint64_t turn) {
  const std::lock_guard fetched(fetched_mutex_);
  if (fetched_.empty() || fetched_.front().turn > turn) return std::nullopt;
  Piece p = std::move(fetched_.front().piece);
  fetched_.pop_front();
  return p;
}

std::size_t SharedSource::read(std::uint8_t* to) {
  const std::lock_guard source(source_mutex_);
  const std::optional<Piece> p = take(UINT64_MAX);
  if (!p) return read_source(to);
  std::memcpy(to, p->buffer.data() + Piece::headroom, p->size);
  return p->size;
}

void SharedSource::close() {
  const std::lock_guard source(source_mutex_);
  from_ = nullptr;
}

}  // namespace kparse::capture
