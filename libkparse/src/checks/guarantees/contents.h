// SPDX-License-Identifier: MIT
// The records of a batch, for comparing copies that a server has encoded differently.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "kparse/compress.h"
#include "kparse/records.h"

namespace kparse::model {

struct RecordDigest {
  static constexpr std::uint32_t null = 0;  ///< The other checksums are odd.

  std::int64_t timestamp;             ///< The producer's, in ms. Not positive if there is none.
  std::int32_t delta;                 ///< From the first offset of the batch.
  std::uint32_t key, value, headers;  ///< `headers` is null in a format without them.
};

/// "another key", "other headers" and so on. Empty if they agree.
[[nodiscard]] std::string_view difference_of(const RecordDigest& a, const RecordDigest& b) noexcept;

/// Kafka stores most batches unchanged, so they are decoded only when their checksums differ.
class Contents {
 public:
  /// Copies the bytes. `total` counts the memory of all Contents, and must outlive them.
  Contents(Bytes batches, bool produced, std::size_t& total);
  Contents(Contents&&) noexcept = default;
  Contents& operator=(const Contents&) = delete;
  ~Contents() { total_ -= memory(); }

  static constexpr std::size_t max_total = 4U << 20;

  /// In the order of their offsets. Empty if the batch is damaged, or there is no room for them.
  std::span<const RecordDigest> records(Scratch& scratch);

 private:
  [[nodiscard]] std::size_t memory() const noexcept { return bytes_.size() + records_.size() * sizeof(RecordDigest); }

  std::vector<std::uint8_t> bytes_;
  std::vector<RecordDigest> records_;
  std::size_t& total_;
  bool produced_;  ///< The server has yet to assign the offsets.
};

}  // namespace kparse::model
