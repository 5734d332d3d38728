// SPDX-License-Identifier: MIT
// Record batches are opened and counted by several threads: they take nearly all the time of a report, and nothing that
// is counted depends on their order.
#pragma once

#include <atomic>
#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "report/record_counter.h"

namespace kparse::report {

struct ReportData;

/// The caller's thread hands records on, and counts some itself where the others don't keep up. Then it
/// starts one more, unless the batches that it has seen are too large for each thread to hold one.
class RecordWorkers {
 public:
  /// `threads`: at most so many besides the caller's, at least 1.
  RecordWorkers(unsigned threads, const RecordOptions&, const HeaderRegister& names);
  ~RecordWorkers();
  RecordWorkers(const RecordWorkers&) = delete;
  RecordWorkers& operator=(const RecordWorkers&) = delete;

  /// False: the caller is to count them: they are too few to be worth handing on, or too many.
  [[nodiscard]] bool add(const RecordsSeen&);
  /// After the last add: all that was counted goes into `data`.
  void finish(ReportData& data);

 private:
  struct Pack;
  struct Counts;

  void hand_on();
  void start_one();
  void stop();
  void work(Counts&);
  std::unique_ptr<Pack> take(bool wait);

  std::size_t most_threads_;
  const RecordOptions options_;
  const HeaderRegister& names_;
  std::unique_ptr<Counts> own_;
  std::vector<std::unique_ptr<Counts>> counts_;
  std::unique_ptr<Pack> filling_;
  std::vector<std::unique_ptr<Pack>> spare_;
  std::size_t handed_ = 0;  ///< memory of the packs that haven't come back

  std::mutex mutex_;
  std::condition_variable more_;
  std::deque<std::unique_ptr<Pack>> waiting_;  ///< guarded by mutex_, as are the next two
  std::vector<std::unique_ptr<Pack>> done_;
  bool over_ = false;
  std::atomic<bool> awaited_ = false;  ///< a thread has begun to wait awake, and nothing came since
  std::vector<std::thread> threads_;
};

}  // namespace kparse::report
