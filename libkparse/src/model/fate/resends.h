// SPDX-License-Identifier: MIT
// Of the attempts to send one idempotent batch, chooses the one that counts: the first that the broker acknowledged,
// or else the first whose result is in doubt. It needs no Model, so listings keep their fast paths.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "kparse/bytes.h"
#include "kparse/topic_ref.h"

namespace kparse::model {

/// What identifies an idempotent batch in a Produce request.
struct IdempotentBatch {
  std::uint64_t stream = 0;  ///< A hash of the client id, the partition, the producer id and its epoch.
  std::int64_t first_sequence = 0, last_sequence = 0;
  std::uint32_t crc = 0;
  std::uint32_t client = 0, server = 0;  ///< Hashes of their addresses.
  std::int64_t sent_ns = 0;

  /// Who sends to whom. Two clusters can hand out the same producer id, so the client id is a part of the identity.
  /// The host is not, because NAT can change it between two attempts.
  struct Route {
    std::uint64_t client_id = 0;
    std::uint32_t client = 0, server = 0;

    /// The addresses are "ip:port".
    [[nodiscard]] static Route of(std::string_view client, std::string_view client_id,
                                  std::string_view server) noexcept;
  };
  /// Nothing unless `records` begins with the header of an idempotent batch. Brokers accept only one in a partition.
  [[nodiscard]] static std::optional<IdempotentBatch> of(const Route& route, const TopicRef& topic,
                                                         std::int32_t partition, Bytes records,
                                                         std::int64_t sent_ns) noexcept;
};

/// Its functions may throw std::bad_alloc.
class Resends {
 public:
  static constexpr std::size_t default_streams = 100'000;

  /// Beyond the limit, it forgets the pairs of producer and partition that have been idle for longest.
  explicit Resends(std::size_t most_streams = default_streams) noexcept : most_streams_(most_streams) {}

  /// Call it once for each attempt, when its response comes or can no longer come. `error` and `base_offset` are the
  /// response's. Returns whether an attempt that was added earlier counts in its place.
  bool add(const IdempotentBatch& batch, std::optional<std::int16_t> error, std::int64_t base_offset);
  /// For an attempt whose result is in doubt: whether the broker has acknowledged another so far.
  [[nodiscard]] bool is_acknowledged(const IdempotentBatch& batch) const noexcept;
  /// The number of pairs that it has forgotten.
  [[nodiscard]] std::uint64_t forgotten() const noexcept { return forgotten_; }

 private:
  /// Ranges of sequence numbers. Only the highest are kept.
  class Runs {
   public:
    void add(std::int64_t first, std::int64_t last);
    [[nodiscard]] bool cover(std::int64_t first, std::int64_t last) const noexcept;

   private:
    struct Run {
      std::int64_t first, last;
    };
    std::vector<Run> runs_;  ///< In ascending order, with gaps between them.
  };
  struct Attempt {
    std::int64_t offset = -1, sent_ns = INT64_MIN;
    std::int32_t sequence = -1;
    std::uint32_t crc = 0, client = 0, server = 0;
  };
  /// A broker recognises a producer's last five batches. (ProducerStateEntry.NUM_BATCHES_TO_RETAIN)
  static constexpr std::size_t remembered = 5;
  struct Stream {
    std::array<Attempt, remembered> recent{};  ///< Acknowledged ones.
    std::size_t next = 0;
    std::int64_t displaced_ns = INT64_MIN;  ///< When the newest that has left `recent` was sent.
    Runs acknowledged;
    std::vector<std::uint32_t> in_doubt;  ///< The CRCs of the newest. They cover the sequence number.

    [[nodiscard]] bool was_overtaken(const IdempotentBatch& batch) const noexcept;
    [[nodiscard]] bool has_acknowledged(const IdempotentBatch& batch) const noexcept;
  };

  Stream& stream_of(const IdempotentBatch& batch);

  std::unordered_map<std::uint64_t, Stream> newer_, older_;
  std::size_t most_streams_;
  std::uint64_t forgotten_ = 0;
};

}  // namespace kparse::model
