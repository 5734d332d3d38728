// SPDX-License-Identifier: MIT
// The headers of a record without their values. Ids, trace contexts and content types keep their lengths from record to
// record, so one comparison tells that the headers of the next are whole, and what they are called.
#pragma once

#include <cstdint>
#include <cstring>
#include <vector>

#include "kparse/records.h"

namespace kparse::report {

class HeaderLayout {
 public:
  /// `reader`: of `headers`, which are whole. Nothing is learnt of very short or long ones.
  void learn(Bytes headers, HeaderReader reader) {
    forget();
    if (headers.size() < sizeof(Block) || headers.size() > max_size) return;
    size_ = headers.size();
    bytes_.assign(headers.begin(), headers.end());
    bytes_.resize(2 * size_, 0xff);
    for (RecordHeader h; reader.next(h);)
      if (!h.value.empty()) std::memset(&bytes_[size_ + (h.value.data() - headers.data())], 0, h.value.size());
  }
  void forget() noexcept { size_ = SIZE_MAX; }

  /// Do they differ from those that were learnt in nothing but the bytes of their values?
  [[nodiscard, gnu::always_inline]] bool fits(Bytes headers) const noexcept {
    if (headers.size() != size_) return false;
    const std::uint8_t *const learnt = bytes_.data(), *const mask = learnt + size_;
    const std::size_t last = size_ - sizeof(Block);
    Block differs = (load(headers.data() + last) ^ load(learnt + last)) & load(mask + last);
    for (std::size_t at = 0; at < last; at += sizeof(Block))
      differs |= (load(headers.data() + at) ^ load(learnt + at)) & load(mask + at);
    return (differs[0] | differs[1]) == 0;
  }

 private:
  static constexpr std::size_t max_size = 512;
  using Block = std::uint64_t __attribute__((vector_size(16)));
  [[gnu::always_inline]] static Block load(const std::uint8_t *at) noexcept {
    Block b;
    std::memcpy(&b, at, sizeof b);
    return b;
  }

  std::size_t size_ = SIZE_MAX;
  std::vector<std::uint8_t> bytes_;  ///< the headers, then as many bytes that are 0 where a value is
};

}  // namespace kparse::report
