// SPDX-License-Identifier: MIT
// What the lengths of batches say about where a message's records end.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "kparse/bytes.h"

namespace kparse::diagnose {

inline constexpr std::size_t batch_length_at = 8, batch_magic_at = 16;

/// The size in bytes that the first batch declares, which may exceed `records`. It is 0 if no batch begins there.
[[nodiscard]] inline std::size_t declared_batch_size(Bytes records) noexcept {
  constexpr std::size_t length_end = 12;
  constexpr std::int32_t shortest = 14;
  if (records.size() <= batch_magic_at || records[batch_magic_at] > 2) return 0;
  const auto length = load_be<std::int32_t>(&records[batch_length_at]);
  return length < shortest ? 0 : length_end + static_cast<std::size_t>(length);
}

/// The size in bytes of the first batch, or 0 unless all of one is there.
[[nodiscard]] inline std::size_t whole_batch_size(Bytes records) noexcept {
  const std::size_t size = declared_batch_size(records);
  if (size == 0 || size > records.size()) return 0;
  if (records[batch_magic_at] == 2) return size;
  // A partition's offsets can look like a length and magic 0, so the key and the value must fill the message.
  std::size_t at = records[batch_magic_at] == 0 ? 18 : 26;
  for (int part = 0; part < 2; ++part) {
    if (at + 4 > size) return 0;
    const auto length = load_be<std::int32_t>(&records[at]);
    if (length < -1) return 0;
    at += 4 + static_cast<std::size_t>(std::max(length, 0));
  }
  return at == size ? size : 0;
}

/// A broker may cut the last batch anywhere, but an end within a few bytes of a batch's end suggests a wrong length.
[[nodiscard]] inline bool are_plausible_records(Bytes records, bool may_be_cut) noexcept {
  constexpr std::size_t near_miss = 4;
  constexpr int max_batches = 16;  // This runs for every mistake that is tried.
  for (int batch = 0; batch < max_batches && !records.empty(); ++batch) {
    const std::size_t size = declared_batch_size(records);
    if (size == 0) return may_be_cut && batch > 0 && records.size() > near_miss;
    if (size > records.size()) return may_be_cut && size - records.size() > near_miss;
    records = records.subspan(size);
  }
  return true;
}

}  // namespace kparse::diagnose
