// SPDX-License-Identifier: MIT
// Recognizes a record that a client sends again in another batch.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>

#include "base/wire/batch_header.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/passes/facts.h"
#include "kparse/crc.h"
#include "kparse/record_walk.h"

namespace kparse::lint {

struct RecordMark {
  /// A hash of the size and both ends of its key and value. Some releases of Java lose the headers in a split.
  std::uint64_t content = 0;
  std::uint64_t time = 0;
  friend bool operator==(const RecordMark&, const RecordMark&) = default;
};

[[nodiscard]] inline std::uint64_t with_sample(std::uint64_t hash, Bytes part) noexcept {
  const std::size_t sampled = std::min<std::size_t>(part.size(), 64);
  if (sampled > 0) hash = mixed(hash, std::uint64_t{crc32c(part.first(sampled))} << 32 | crc32c(part.last(sampled)));
  return mixed(hash, part.size());
}

/// Calls `use(RecordMark)` for the first and the last record of a complete batch, or with `all` for each.
template <class F>
void mark_records(const BatchFacts& facts, bool all, const F& use) {
  const Batch& batch = facts.batch;
  if (batch.magic < 2) {
    for (Bytes rest = batch.codec == Codec::none ? facts.bytes : batch.opened; !rest.empty();) {
      const std::size_t size = declared_batch_size(rest), key_at = message_format::header_size(batch.magic);
      if (size < key_at || size > rest.size()) return;
      const auto time = static_cast<std::uint64_t>(batch.magic == 1 ? message_format::timestamp.read(rest) : 0);
      use(RecordMark{with_sample(0, rest.first(size).subspan(key_at)), time});
      rest = rest.subspan(size);
    }
    return;
  }
  const std::uint8_t* at = batch.opened.data();
  const std::uint8_t* const end = at + batch.opened.size();
  for (std::int32_t index = 0; index < facts.records && at != nullptr; ++index) {
    if (!all && index > 0 && index + 1 < facts.records) {
      Bytes skipped;
      at = detail::read_nullable(at, end, skipped);
      continue;
    }
    Record record;
    std::int64_t time_delta = 0;
    std::int32_t offset_delta = 0;
    at = detail::read_record<false>(at, end, record, time_delta, offset_delta);
    if (at == nullptr) return;
    use(RecordMark{with_sample(with_sample(0, record.key), record.value),
                   static_cast<std::uint64_t>(batch.base_timestamp) + static_cast<std::uint64_t>(time_delta)});
  }
}

/// A client may stamp a record anew, so the time decides only where the content repeats.
[[nodiscard]] inline bool has_record(std::span<const RecordMark> batch, const RecordMark& record, bool repeats) {
  return std::ranges::find(batch, record) != batch.end() ||
         (!repeats && std::ranges::count(batch, record.content, &RecordMark::content) == 1);
}

}  // namespace kparse::lint
