// SPDX-License-Identifier: MIT
// Lets one thread decompress batches while another is still analysing earlier ones.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "kparse/compress.h"

namespace kparse {

/// Results of decompress() that were computed early. They are found by the address of their input, never by its
/// content. Only successes are kept, so a caller cannot tell whether its result came from here. One thread fills it,
/// and after finish() several may use it.
class DecompressedAhead {
 public:
  static constexpr std::size_t max_bytes = 8U << 20;  ///< of all outputs together

  /// While it lives, decompress() on this thread returns the results of `ahead` where it has them.
  class InUse {
   public:
    explicit InUse(const DecompressedAhead& ahead) noexcept;
    ~InUse();
    InUse(const InUse&) = delete;
    InUse& operator=(const InUse&) = delete;
  };

  /// Only calls of decompress() with these arguments get its results.
  DecompressedAhead(const DecompressLimits& limits, Lz4Header header) : limits_(limits), header_(header) {}

  /// `in` must stay unchanged until clear(). False: it is damaged or there is no room. Add no more then, which bounds
  /// the work that is thrown away.
  bool add(Codec codec, Bytes in);
  /// After the last add().
  void finish() noexcept;
  void clear() noexcept;
  /// The size of all outputs.
  [[nodiscard]] std::size_t bytes() const noexcept { return outputs_.size(); }

  /// The result for these arguments in the object that is in use on this thread, or null.
  [[nodiscard]] static const Decompressed* find(Codec codec, Bytes in, const DecompressLimits& limits,
                                                Lz4Header header) noexcept;

 private:
  struct Entry {
    Codec codec;
    Bytes in;
    Decompressed result;
  };

  const DecompressLimits limits_;
  const Lz4Header header_;
  Scratch scratch_;
  std::vector<Entry> entries_;
  std::vector<std::uint8_t> outputs_;  ///< never moves, because the results point into it
};

}  // namespace kparse
