// SPDX-License-Identifier: MIT
// Record batches are opened and counted by several threads: they take nearly all the time of a report, and nothing that
// is counted depends on their order.
#pragma once

#include <array>
#include <memory>

#include "capture/side_work.h"
#include "analysis/report/record_counter.h"

namespace kparse::analysis::report {

/// Each thread counts into tables of its own.
class RecordsAside final : public capture::SideWork {
 public:
  /// Of uncompressed records: fewer bytes are counted faster than put aside.
  static constexpr std::size_t least_plain = 2048;

  /// `callers`: counts what add() doesn't take, and only while this lives.
  explicit RecordsAside(RecordCounter& callers);
  ~RecordsAside();

  /// False: the caller is to count them: they are too few to be worth it, or too many, or it is nobody's turn.
  [[nodiscard]] bool add(const RecordsSeen&);
  /// In a turn or after all work: adds what was put aside so far to `traffic`.
  void snapshot(Traffic& traffic) const;
  /// After all work: the same without a copy.
  void finish(Traffic& traffic);

  void begin_turn(unsigned thread) override;
  std::size_t end_turn() override;
  void work(unsigned thread) override;
  [[nodiscard]] unsigned affordable_threads() const noexcept override;

 private:
  struct Pack;
  struct Desk;

  const RecordCounter& callers_;
  LargeOutputs large_{2};
  std::array<std::unique_ptr<Desk>, most_threads> desks_;
  Desk* desk_ = nullptr;  ///< of the thread whose turn it is
  bool opened_any_ = false;
  std::uint64_t dearest_ = 0;  ///< the most memory that a thread's work has taken
};

}  // namespace kparse::analysis::report
