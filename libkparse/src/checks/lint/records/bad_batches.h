// SPDX-License-Identifier: MIT
// What a broker and the common consumers do with a bad batch. The table is bad_batches.def.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "kparse/records.h"

namespace kparse::lint {

struct BatchFacts;

enum class BadBatch : std::uint8_t {
#define KPARSE_BAD_BATCH(kind, error, java, librdkafka) kind,
#include "checks/lint/records/bad_batches.def"
#undef KPARSE_BAD_BATCH
};

/// What a consumer does. If a batch has several mistakes, the highest value applies.
enum class Reading : std::uint8_t {
  reads,          ///< It delivers all records, and goes on.
  drops_headers,  ///< Likewise, but the faulty record has no headers.
  varies,         ///< It depends on the bytes, so findings say nothing.
  misses,         ///< It does not deliver all records of the partition. It may or may not go on.
  stops,          ///< It never gets to the next batch.
};

/// The combined effect of the mistakes of one batch.
struct BatchEffect {
  bool is_known = false;  ///< False if it has no mistake of the table.
  bool is_refused = false;
  std::int16_t error = 0;  ///< The code of the refusal. 0 if that depends on which mistake the broker meets first.
  Reading java = Reading::reads, librdkafka = Reading::reads;

  BatchEffect& add(BadBatch kind) noexcept;
  /// A sentence about the consumers, after a space. It is empty if nothing is certain.
  [[nodiscard]] std::string of_consumers() const;
};

/// `error` is that of the batch's records. It may decompress the batch again. Throws std::bad_alloc.
[[nodiscard]] BatchEffect effect_of(const BatchFacts& facts, const Error& error, bool is_produced);

/// For a bad batch in a log: "It has offsets 5 to 9, so a consumer gets past it at offset 10.", after a space.
/// `next_base` is the base offset of the following batch. It is empty if damage leaves the end in doubt.
[[nodiscard]] std::string way_past(const Batch& batch, std::optional<std::int64_t> next_base = {});

}  // namespace kparse::lint
