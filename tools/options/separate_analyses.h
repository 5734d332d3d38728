// SPDX-License-Identifier: MIT
// The analyses of `report --separate`, several at a time.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

#include "options/report_setup.h"

namespace kparse::cli {

/// Gives the summaries, messages and statuses of the captures in their order, as if one thread had made them.
class SeparateAnalyses {
 public:
  /// Both arguments must outlive it.
  SeparateAnalyses(Context& context, const ReportSetup& setup);
  /// Abandons the analyses that were not taken.
  ~SeparateAnalyses();
  SeparateAnalyses(const SeparateAnalyses&) = delete;
  SeparateAnalyses& operator=(const SeparateAnalyses&) = delete;

  /// Waits for the next capture, prints its messages and returns its ExitStatus. Call it at most once for each capture.
  [[nodiscard]] int take_next(Summary& summary);

 private:
  struct Job;

  [[nodiscard]] int analyze(std::size_t index, Job* job, Summary& summary) const;
  [[nodiscard]] bool may_start_next() const noexcept;
  void work() noexcept;

  Context& context_;
  const ReportSetup& setup_;
  unsigned threads_ = 1;
  std::size_t most_jobs_ = 1;
  std::vector<unsigned> threads_of_capture_;
  std::vector<std::thread> workers_;  ///< Empty if take_next() does the work.

  std::atomic<bool> stop_ = false;  ///< Ends the running analyses, after an interrupt or when they are abandoned.
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::unique_ptr<Job>> jobs_;  ///< Started and not yet taken, in order.
  std::size_t taken_ = 0;
  unsigned busy_threads_ = 0;
  bool abandoned_ = false;
};

/// Writes the digest of `report --separate` as text or HTML, and returns the overall ExitStatus. `judge` gets each
/// summary with the status of its input, and returns the status of that capture.
[[nodiscard]] int write_overview(Context& context, const ReportSetup& setup, Format format,
                                 const std::function<int(const Summary&, int)>& judge);

}  // namespace kparse::cli
