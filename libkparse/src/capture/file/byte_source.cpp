// SPDX-License-Identifier: MIT
#include "capture/file/byte_source.h"

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "capture/file/fixed_sizes.h"
#include "capture/file/virtual_file.h"
#include "platform/descriptors.h"

namespace kparse::capture {

std::string text_of(const Damage& d) {
  if (d.compressed && d.offset == 0) return d.reason;  // It concerns the whole file.
  return d.reason + " at byte " + std::to_string(d.offset) + (d.compressed ? " of the compressed file" : "");
}

std::vector<std::uint8_t> first_bytes(ByteSource& source, std::size_t most) {
  std::vector<std::uint8_t> head(most);
  std::size_t size = 0;
  for (std::size_t got = 1; got > 0 && size < most; size += got) got = source.read(&head[size], most - size);
  head.resize(size);
  return head;
}

RawSource::~RawSource() {
  if (fd_ > 0) platform::close(fd_);
}

std::string RawSource::open() {
  if (fd_ >= 0 || virtual_) return {};
  virtual_ = find_virtual_file(name_, member_);
  if (virtual_) {
    regular_ = true;
    return {};
  }
  fd_ = name_ == "-" ? 0 : platform::open_for_reading(name_);
  // "captures.zip/broker1/a.pcap"
  for (std::size_t slash = name_.size(); fd_ < 0 && errno == ENOTDIR && (slash = name_.find_last_of(platform::separators, slash - 1)) != std::string::npos && slash > 0;) {
    fd_ = platform::open_for_reading(name_.substr(0, slash));
    if (fd_ < 0) continue;
    member_ = name_.substr(slash + 1);
    name_.resize(slash);
  }
  if (fd_ < 0) return platform::error_text();
  const platform::FileStatus status = platform::status_of(fd_);
  const platform::FileKind kind = status.kind;
  if (kind == platform::FileKind::none) return platform::error_text();
  if (kind == platform::FileKind::folder) return "Is a directory";
  regular_ = kind == platform::FileKind::regular && fd_ != 0;
  if (regular_) end_ = end_of_reading(name_, status.size);
  return {};
}

/// False: stopped. A blocking read would notice that only if a signal happened to interrupt this very thread.
bool RawSource::wait_for_data() const {
  constexpr int check_ms = 50;
  if (stop_ == nullptr && on_wait_ == nullptr) return true;
  for (std::int64_t waited_ms = 0; stop_ == nullptr || !stop_->load(std::memory_order_relaxed); waited_ms += check_ms) {
    if (regular_) return true;
    if (on_wait_ != nullptr) (*on_wait_)(waited_ms * 1'000'000);
    if (platform::wait_for_input(fd_, check_ms)) return true;
  }
  return false;
}

std::size_t RawSource::read(std::uint8_t* to, std::size_t room) {
  if (again_at_ < again_.size()) {
    const std::size_t n = std::min(room, again_.size() - again_at_);
    std::memcpy(to, again_.data() + again_at_, n);
    again_at_ += n;
    return n;
  }
  if (damage_) return 0;
  if (std::string why = open(); !why.empty()) {
    damage_ = Damage{std::move(why), offset_, false};
    return 0;
  }
  room = static_cast<std::size_t>(std::min<std::uint64_t>(room, end_ - std::min(end_, offset())));
  std::int64_t n = 0;
  do {
    if (!wait_for_data()) return 0;
    if (virtual_) {
      n = virtual_->read(offset_, to, room);
      errno = EIO;
      break;
    }
    // Outside Linux, all who open /dev/fd/N share one position.
    n = regular_ ? platform::read_at(fd_, to, room, offset_) : platform::read(fd_, to, room);
  } while (n < 0 && errno == EINTR);
  if (n < 0) {
    damage_ = Damage{platform::error_text(), offset_, false};
    n = 0;
  }
  offset_ += static_cast<std::uint64_t>(n);
  if (close_between_reads_ && regular_ && !virtual_) {
    platform::close(fd_);
    fd_ = -1;
  }
  return static_cast<std::size_t>(n);
}

bool RawSource::skip(std::uint64_t bytes) {
  if (!regular_ || again_at_ < again_.size()) return false;
  offset_ += bytes;
  return true;
}

void RawSource::unread(Bytes b) {
  again_.erase(again_.begin(), again_.begin() + static_cast<std::ptrdiff_t>(again_at_));
  again_.insert(again_.begin(), b.begin(), b.end());
  again_at_ = 0;
}

void RawSource::close_between_reads() noexcept {
  close_between_reads_ = true;
  if (regular_ && fd_ > 0) {
    platform::close(fd_);
    fd_ = -1;
  }
}

Packing packing_of(Bytes b) noexcept {
  if (b.size() >= 2 && b[0] == 0x1f && b[1] == 0x8b) return Packing::gzip;
  if (b.size() >= 4 && b[1] == 0xb5 && b[2] == 0x2f && b[3] == 0xfd && b[0] == 0x28) return Packing::zstd;
  // a skippable frame may come first (pzstd writes one)
  if (b.size() >= 4 && (b[0] & 0xf0) == 0x50 && b[1] == 0x2a && b[2] == 0x4d && b[3] == 0x18) return Packing::zstd;
  return Packing::none;
}

}  // namespace kparse::capture
