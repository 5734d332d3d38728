// SPDX-License-Identifier: MIT
// Holds back the records fields whose fate a later message decides.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <tuple>

#include "analysis/records/field_reader.h"
#include "model/fate/resends.h"

namespace kparse::analysis {

/// An idempotent batch whose result is in doubt waits aside for its resend. With wait_for_outcomes(), a transactional
/// one waits for its outcome, and all later fields wait behind it, so that their order is the same as from a file.
/// Whatever has waited too long, or has no room, is read with what is known by then.
class FieldQueue {
 public:
  static constexpr std::size_t most_in_doubt = 8U << 20, most_waiting = 32U << 20;  ///< Bytes.
  static constexpr std::chrono::seconds patience{2};

  FieldQueue(FieldReader& reader, std::size_t most_streams) : reader_(reader), resends_(most_streams) {}

  /// For input that cannot be read twice.
  void wait_for_outcomes() noexcept { waits_ = true; }

  void add(const RecordField& field) {
    if (!waits_ || (waiting_.empty() && !reader_.lacks_outcome(field))) [[likely]]
      return reader_.read(field);
    wait(field);
  }
  /// In place of add(). A field that is not `selected` is only evidence.
  void add_idempotent(RecordField& field, const model::IdempotentBatch& batch, bool selected);

  /// Reads the waiting fields up to the first that still lacks its outcome.
  void read_decided();
  [[nodiscard]] bool has_waiting() const noexcept { return !waiting_.empty(); }
  /// Reads all that wait for outcomes.
  void read_waiting();
  /// While live input pauses: reads what has waited for longer than `patience`.
  void read_overdue();
  /// At the end of the input.
  void finish();

  /// See model::Resends::forgotten().
  [[nodiscard]] std::uint64_t forgotten() const noexcept { return resends_.forgotten(); }

 private:
  using Clock = std::chrono::steady_clock;
  struct Waiting {
    explicit Waiting(const RecordField& field) : kept(field) {}
    KeptField kept;
    Clock::time_point since = Clock::now();
  };
  struct Doubt : Waiting {
    Doubt(const RecordField& field, const model::IdempotentBatch& sent, std::uint64_t number)
        : Waiting(field), batch(sent), order(number) {}
    model::IdempotentBatch batch;
    std::uint64_t order;
  };
  /// By stream, whether it got a response, and first sequence number.
  using Doubts = std::multimap<std::tuple<std::uint64_t, bool, std::int64_t>, Doubt>;

  // Callers are flattened, and each of these would bring them more copies of the reader.
  [[gnu::noinline]] void wait(const RecordField& field);
  [[gnu::noinline]] Doubts::iterator settle(Doubts::iterator doubt);

  void read_first();
  void settle_before(const model::IdempotentBatch& acknowledged);

  FieldReader& reader_;
  model::Resends resends_;
  std::deque<Waiting> waiting_;
  Doubts doubts_;
  std::map<std::uint64_t, Doubts::iterator> doubts_by_age_;
  std::size_t waiting_bytes_ = 0, doubt_bytes_ = 0;
  std::uint64_t doubts_so_far_ = 0;
  bool waits_ = false;
};

}  // namespace kparse::analysis
