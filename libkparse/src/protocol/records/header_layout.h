// SPDX-License-Identifier: MIT
// The headers of a record without their values. Ids, trace contexts and content types keep their lengths from record to
// record, so one comparison tells that the headers of the next are whole, and what they are called.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstring>
#include <vector>

#include "kparse/records.h"

namespace kparse {

class HeaderLayout {
 public:
  static constexpr std::size_t max_size = 512;  ///< bytes

  /// `reader`: of `headers`, which are whole. Nothing is learnt of very short or long ones.
  /// Allocates while layouts grow.
  void learn(Bytes headers, HeaderReader reader) {
    forget();
    if (headers.size() < sizeof(Block) || headers.size() > max_size) return;
    size_ = headers.size();
    std::array<std::uint8_t, max_size> mask;
    std::memset(mask.data(), 0xff, size_);
    for (RecordHeader h; reader.next(h);)
      if (!h.value.empty()) std::memset(&mask[h.value.data() - headers.data()], 0, h.value.size());
    pieces_.clear();
    for (std::size_t at = 0; at < size_; at += mask[at] ? sizeof(Block) : 1) {
      const std::size_t from = std::min(at, size_ - sizeof(Block));
      if (mask[at]) pieces_.push_back({load(&headers[from]), load(&mask[from]), from});
    }
  }
  void forget() noexcept { size_ = SIZE_MAX; }

  /// Do they differ from those that were learnt in nothing but the bytes of their values?
  [[nodiscard, gnu::always_inline]] bool fits(Bytes headers) const noexcept {
    if (headers.size() != size_) [[unlikely]]
      return false;
    Block differs{};
    for (const Piece& p : pieces_) differs |= (load(headers.data() + p.at) ^ p.bytes) & p.mask;
    return (differs[0] | differs[1]) == 0;
  }

 private:
  using Block = std::uint64_t __attribute__((vector_size(16)));
  [[gnu::always_inline]] static Block load(const std::uint8_t* at) noexcept {
    Block b;
    std::memcpy(&b, at, sizeof b);
    return b;
  }

  struct Piece {
    Block bytes, mask;  ///< 0 where a value is
    std::size_t at;
  };

  std::size_t size_ = SIZE_MAX;
  std::vector<Piece> pieces_;  ///< together they have all names and lengths
};

}  // namespace kparse
