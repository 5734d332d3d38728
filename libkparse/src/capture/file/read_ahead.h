// SPDX-License-Identifier: MIT
// A thread that reads, and unpacks, what comes next: the kernel's copy alone is a third of a report on uncompressed
// records.
#pragma once

#include <array>
#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <thread>

#include "capture/file/byte_source.h"
#include "capture/file/piece.h"

namespace kparse::capture {

/// The source is this one's from the first next() on, and must never wait for long: no pipes. Memory: eight pieces.
class ReadAhead {
 public:
  /// Throws std::system_error where there is no thread to be had.
  ReadAhead(ByteSource& from, std::size_t piece_size)
      : thread_([this, &from, piece_size] { run(from, piece_size); }) {}
  ~ReadAhead();

  /// It has its memory: starting takes as long as reading some megabytes.
  [[nodiscard]] bool ready() const noexcept { return ready_; }
  /// Waits for it. The caller's until the next call; none after the end. Throws std::bad_alloc.
  Piece& next();

 private:
  void run(ByteSource&, std::size_t piece_size) noexcept;
  void work(ByteSource&, std::size_t piece_size);

  std::array<Piece, 8> ring_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::uint64_t filled_ = 0, asked_ = 0;  ///< pieces; guarded by mutex_, as is over_
  bool over_ = false, out_of_memory_ = false;
  std::atomic<bool> ready_ = false;
  std::thread thread_;
};

}  // namespace kparse::capture
