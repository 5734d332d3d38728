// SPDX-License-Identifier: MIT
// Work that comes up while packets are read, and can be done beside the reading: see turns.h.
#pragma once

#include <cstddef>

namespace kparse::capture {

/// Threads are numbered from 0. What is put aside in a thread's turn is for that thread to do.
class SideWork {
 public:
  static constexpr unsigned most_threads = 64;

  virtual void begin_turn(unsigned thread) = 0;
  /// The bytes that were put aside in it.
  virtual std::size_t end_turn() = 0;
  /// After the thread's turn, at the same time as the turns and the work of others. True: it had to wait for them.
  virtual bool work(unsigned thread) = 0;
  /// In a turn: for how many threads there is memory, by what the work took so far.
  [[nodiscard]] virtual unsigned affordable_threads() const noexcept = 0;

 protected:
  ~SideWork() = default;
};

}  // namespace kparse::capture
