// SPDX-License-Identifier: MIT
// A moving window over a ByteSource: large reads, and any number of bytes in one piece when asked for.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "capture/file/byte_source.h"
#include "capture/file/read_ahead.h"
#include "capture/file/shared_source.h"

namespace kparse::capture {

class Window {
 public:
  /// No multiple of a page: AMD's processors copy at a quarter of their speed where source and destination are just
  /// over whole pages apart, and that mustn't last.
  static constexpr std::size_t large_read = (256u << 10) - 200;

  /// The source is always asked for `read_size`: how much an unpacker gives before a damage depends on that.
  explicit Window(ByteSource& from, std::size_t read_size = large_read)
      : from_(&from), read_size_(read_size), buffer_(read_size + read_size / 64) {}
  ~Window();

  /// The next `n` bytes in one piece, not consumed; null if the source ends before. Views given before end here.
  /// Memory grows with the bytes that really came, not with `n`.
  [[nodiscard]] const std::uint8_t* need(std::size_t n) { return n <= end_ - at_ ? buffer_.data() + at_ : fill(n); }
  /// `n` bytes that need() showed are done with; they stay readable until the next need().
  void consume(std::size_t n) noexcept { at_ += n; }
  /// Jumps over n bytes; false if the source ends before.
  bool skip(std::uint64_t n);
  /// Of the next byte, from the start of the source.
  [[nodiscard]] std::uint64_t offset() const noexcept { return base_ + at_; }
  /// Bytes at hand without reading.
  [[nodiscard]] Bytes rest() const noexcept { return {buffer_.data() + at_, end_ - at_}; }
  /// Of the source. Where another thread may have it: only once need() has failed.
  [[nodiscard]] std::optional<Damage> damage() const {
    return offset() < long_from || ended_ ? from_->damage() : std::nullopt;
  }
  /// If the source turns out to be long, another thread is to read it: see ReadAhead.
  void read_ahead() noexcept { ahead_wanted_ = true; }

  /// For threads that take turns, in place of read_ahead(). Null until the source has turned out to be long.
  [[nodiscard]] std::shared_ptr<SharedSource> share();
  /// Goes on in the buffer that was fetched for this turn, if there is one; `pledge` gets the present one. Views end.
  bool borrow(std::uint64_t turn, std::vector<std::uint8_t>& pledge);
  /// Exchanges them again, which costs a copy of rest(). Views end.
  void give_back(std::vector<std::uint8_t>& pledge) noexcept;

 private:
  static constexpr std::uint64_t long_from = 1u << 20;

  const std::uint8_t* fill(std::size_t n);
  void move_to_front() noexcept;
  bool read_more();
  bool take_piece(Piece&);

  ByteSource* from_;
  std::size_t read_size_;
  std::vector<std::uint8_t> buffer_;
  std::size_t at_ = 0, end_ = 0;
  std::uint64_t base_ = 0;  // offset that buffer_[0] has, or as headroom would have
  bool ahead_wanted_ = false, ended_ = false;
  std::unique_ptr<ReadAhead> ahead_;
  std::shared_ptr<SharedSource> shared_;
};

}  // namespace kparse::capture
