// SPDX-License-Identifier: MIT
// Finds the batches of a Fetch response that a read_committed consumer discards.
#pragma once

#include <cstdint>
#include <vector>

#include "kparse/decode.h"
#include "kparse/records.h"
#include "protocol/records/cut_batch.h"  // IWYU pragma: export

namespace kparse {

/// Uses only the response's own lists of aborted transactions, as a consumer does. It reads them when the first
/// transactional batch is asked for, so other responses cost nothing.
class AbortedBatches {
 public:
  AbortedBatches();

  /// Call it for every message. `body` must stay valid for its calls of contains(), and may be cut.
  void begin_message(const Message* message, int version, Bytes body) noexcept {
    message_ = message;
    version_ = version;
    body_ = body;
    searched_ = false;
  }
  /// `batch` is the first byte of a transactional batch in that body, which may be a CutBatch. Throws std::bad_alloc.
  [[nodiscard]] bool contains(const std::uint8_t* batch);

 private:
  void search();

  ProgramSet programs_;
  Scratch scratch_;
  const Message* message_ = nullptr;
  int version_ = -1;
  Bytes body_;
  bool searched_ = false;
  std::vector<const std::uint8_t*> aborted_;  ///< In ascending order.
};

}  // namespace kparse
