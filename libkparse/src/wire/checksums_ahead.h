// SPDX-License-Identifier: MIT
// Lets one thread compute the checksums of batches for the threads that analyse them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "kparse/bytes.h"

namespace kparse {

/// Results of crc32c() that were computed early. They are found by the address and size of their input, never by its
/// content. One thread fills it, and after finish() several may use it.
class ChecksumsAhead {
 public:
  /// While it lives, crc32c() on this thread returns the results of `ahead` where it has them.
  class InUse {
   public:
    explicit InUse(const ChecksumsAhead& ahead) noexcept;
    ~InUse();
    InUse(const InUse&) = delete;
    InUse& operator=(const InUse&) = delete;

    /// Null if these bytes were not added.
    [[nodiscard]] const std::uint32_t* find(Bytes data) noexcept;

   private:
    const ChecksumsAhead& ahead_;
    std::size_t next_ = 0;  ///< The entry after the last one found, which is nearly always the next one wanted.
  };

  /// `data` must stay unchanged until clear(). Throws std::bad_alloc without memory.
  void add(Bytes data);
  /// After the last add().
  void finish() noexcept;
  void clear() noexcept { entries_.clear(); }
  /// The memory that its entries take.
  [[nodiscard]] std::size_t bytes() const noexcept { return entries_.size() * sizeof(Entry); }

 private:
  struct Entry {
    const std::uint8_t* data;
    std::uint32_t size, crc;
  };

  std::vector<Entry> entries_;
};

namespace detail {
/// For crc32c().
extern constinit thread_local ChecksumsAhead::InUse* checksums_in_use;
}  // namespace detail

}  // namespace kparse
