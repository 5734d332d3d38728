// SPDX-License-Identifier: MIT
// A source that any thread may read ahead in, into memory of its own: see turns.h.
#pragma once

#include <cstdint>
#include <deque>
#include <mutex>
#include <optional>
#include <vector>

#include "capture/file/byte_source.h"
#include "capture/file/piece.h"

namespace kparse::capture {

/// Thread-safe. The source must never wait for long: no pipes.
class SharedSource {
 public:
  SharedSource(ByteSource& from, std::size_t piece_size) : from_(&from), piece_size_(piece_size) {}

  /// Reads the next piece into `buffer`, and keeps it for that turn. Nothing after the end.
  void fetch(std::uint64_t turn, std::vector<std::uint8_t>& buffer);
  /// The next piece, if it was fetched for this turn or an earlier one.
  [[nodiscard]] std::optional<Piece> take(std::uint64_t turn);
  /// The next piece, fetched or not: as ByteSource::read() with room for one.
  std::size_t read(std::uint8_t* to);
  /// From now on the source isn't touched.
  void close();

 private:
  struct Fetched {
    std::uint64_t turn;
    Piece piece;
  };
  std::size_t read_source(std::uint8_t* to);

  std::mutex source_mutex_, fetched_mutex_;  ///< locked in this order; two, so that take() doesn't wait for a read
  ByteSource* from_;                         ///< nullptr: it has ended
  const std::size_t piece_size_;
  std::deque<Fetched> fetched_;
};

}  // namespace kparse::capture
