// SPDX-License-Identifier: MIT
// The bytes that may stay of all TCP streams, on disk. A copy's payload comes from here alone, never from the capture.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>

#include "rewrite/extract/envelope.h"
#include "rewrite/extract/temporary_file.h"

namespace kparse::cli {

struct StreamId {
  std::uint64_t connection = 0;
  int direction = 0;
};

/// What the readings of a capture have found out about a connection. All zeros until then.
struct ConnectionFacts {
  /// How the sequence numbers of a stream relate to its offsets, from the weakest evidence to the best.
  enum class Evidence : std::uint8_t { none, lowest_sequence_number, first_bytes, acknowledgement, segment };
  struct Stream {
    std::uint32_t origin = 0;  ///< The sequence number of offset 0.
    Evidence evidence = Evidence::none;
    bool has_messages = false, has_fin = false;
  };
  std::array<Stream, 2> streams;
  bool read = false;  ///< --port did not exclude it.
  bool kafka = false, tls = false, other_protocol = false;
  bool copied = false;
  TlsHellos hellos;

  [[nodiscard]] bool encrypted(int direction) const noexcept { return tls && !streams[direction].has_messages; }
};

/// Each stream is a sorted, doubly linked list of pieces, with a cursor for writing and one for reading.
class StreamStore {
 public:
  [[nodiscard]] ConnectionFacts facts(std::uint64_t connection) {
    return facts_.load<ConnectionFacts>(connection * sizeof(ConnectionFacts));
  }
  void update(std::uint64_t connection, const auto& change) {
    ConnectionFacts changed = facts(connection);
    change(changed);
    facts_.store(connection * sizeof changed, changed);
  }

  void put(StreamId stream, std::uint64_t offset, Bytes bytes);
  /// Overwrites those bytes of `to` that are stored. `offset` is that of its first byte, and may be negative.
  void get(StreamId stream, std::int64_t offset, std::span<std::uint8_t> to);

  /// Of the temporary files, or "".
  [[nodiscard]] std::string error() const;

 private:
  /// Its bytes follow it in the file. Position 0 means none.
  struct Piece {
    std::int64_t offset = 0, size = 0;
    std::uint64_t previous = 0, next = 0;
    std::uint64_t jump = 0, depth = 0;  ///< An earlier piece, so that going back takes logarithmic time.
  };
  std::uint64_t append(const Piece& piece, Bytes bytes);
  /// The position of the last piece that begins at or before `offset`, or of the empty one that heads the list.
  /// The cursor only moves ahead.
  std::uint64_t seek(StreamId stream, std::int64_t offset, bool writing);

  TemporaryFile facts_, cursors_, pieces_;
};

}  // namespace kparse::cli
