// SPDX-License-Identifier: MIT
// Bytes of one direction that wait for more, and which packets brought them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <utility>
#include <vector>

#include "kparse/bytes.h"
#include "stream/frame/frame_memory.h"
#include "kparse/prefetch.h"
#include "kparse/stamp.h"

namespace kparse::frame {

struct Stamps {
  Stamp carried;  ///< the packet with the byte
  Stamp now;      ///< the packet that made it available
};

/// Grows with what comes, by doubling; gives its memory back as soon as it is empty: to its thread, which keeps up
/// to 8 MiB for the next.
class StreamBuffer {
 public:
  /// While it lives the buffer mustn't change, and keep_frame() may take its memory: it is empty afterwards, then.
  class Offer {
   public:
    static constexpr std::size_t worth_from = 4096;  ///< bytes; fewer are copied faster

    explicit Offer(StreamBuffer&) noexcept;
    Offer(const Offer&) = delete;
    ~Offer();
    [[nodiscard]] FrameMemory keep(Bytes part) noexcept;

   private:
    struct Kept;
    StreamBuffer& buffer_;
    Offer* const outer_;
    std::shared_ptr<Kept> kept_;
  };

  StreamBuffer() = default;
  ~StreamBuffer();
  StreamBuffer(const StreamBuffer&) = delete;
  StreamBuffer& operator=(const StreamBuffer&) = delete;

  [[nodiscard]] bool empty() const noexcept { return begin_ == end_; }
  [[nodiscard]] std::size_t size() const noexcept { return end_ - begin_; }
  [[nodiscard]] std::size_t capacity() const noexcept { return capacity_; }
  [[nodiscard]] Bytes view() const noexcept { return {data_ + begin_, end_ - begin_}; }
  [[nodiscard]] std::uint64_t offset() const noexcept { return offset_; }  ///< of the first byte in the stream

  /// False: no memory, nothing was added. `one_frame`: all bytes are of one, from its size field on; only the stamps of
  /// the first and the last piece matter.
  [[nodiscard]] bool append(std::uint64_t offset, Bytes, const Stamps&, bool one_frame);
  /// append() with `one_frame` of a third or later piece for which there is room. False: nothing was added.
  [[nodiscard]] bool extend(Bytes b, const Stamp& carried, const Stamp& now) noexcept {
    if (b.empty() || b.size() > capacity_ - end_ || later_.empty()) return false;
    Mark& last = later_.back();
    last.offset = offset_ + size();
    last.stamps.carried = carried;
    last.stamps.now = now;
    std::memcpy(data_ + std::exchange(end_, end_ + b.size()), b.data(), b.size());
    if (capacity_ - end_ >= 2 * claimed) claim(data_ + end_ + claimed);
    return true;
  }
  /// Its bytes and then these, which aren't added. Empty where there is no room for them.
  [[nodiscard]] Bytes with(Bytes b) noexcept {
    if (b.size() > capacity_ - end_) return {};
    std::memcpy(data_ + end_, b.data(), b.size());
    return {data_ + begin_, size() + b.size()};
  }
  /// clear(), then append() of the beginning of a frame of `expected` bytes, in the same memory. False: that isn't the
  /// size for it; nothing was done.
  [[nodiscard]] bool restart(std::uint64_t offset, Bytes b, std::size_t expected, const Stamp& carried,
                             const Stamp& now) noexcept {
    constexpr std::size_t most_reused = 2048;  // a short frame isn't to sit in the memory that a long one needs
    if (expected > capacity_ || capacity_ > most_reused) return false;
    begin_ = next_mark_ = 0;
    end_ = b.size();
    offset_ = offset;
    first_ = {carried, now};
    later_.clear();
    std::memcpy(data_, b.data(), b.size());
    return true;
  }
  [[nodiscard]] const Stamps& first() const noexcept { return first_; }  ///< of the first byte
  void drop(std::size_t n) noexcept;
  void clear() noexcept { drop(size()); }
  /// Of the byte at this offset, which must be in the buffer. O(log pieces).
  [[nodiscard]] const Stamps& stamps(std::uint64_t offset) const noexcept;
  void prefetch() const noexcept {
    if (!empty()) prefetch_bytes<384>(data_ + begin_);
  }

 private:
  struct Mark {
    std::uint64_t offset;
    Stamps stamps;
  };
  /// A buffer that another thread has read is in that one's cache, which may be far off: each store would wait for it.
  static constexpr std::size_t claimed = 1536;
  static void claim(const std::uint8_t* from) noexcept {
#pragma GCC unroll 24
    for (std::size_t n = 0; n < claimed; n += 64) {
#if defined(__x86_64__)
      asm volatile("prefetchw %0" : : "m"(from[n]));
#else
      __builtin_prefetch(from + n, 1);
#endif
    }
  }
  void mark(std::uint64_t offset, const Stamps&, bool one_frame);
  [[nodiscard]] bool make_room(std::size_t more, std::size_t expected) noexcept;

  std::uint8_t* data_ = nullptr;
  std::size_t capacity_ = 0, begin_ = 0, end_ = 0;
  std::uint64_t offset_ = 0;
  Stamps first_;
  std::vector<Mark> later_;  ///< of the other pieces, from next_mark_ on; empty if there is none
  std::size_t next_mark_ = 0;
};

}  // namespace kparse::frame
