// SPDX-License-Identifier: MIT
// What follows the reading of packets, when several threads take turns at a capture (capture/turns.h):
//
//     thread 0   READ 0 | decompress 0 | ANALYSE 0             | ANALYSE 1             | ANALYSE 2
//     thread 1            READ 1 | decompress 1 | READ 2 | decompress 2 |  READ 3 | decompress 3
//
// A turn takes packets through TCP, TLS and framing, and lists the events. The same thread then decompresses their
// batches. Whoever completes the list that is due gives it to the observer, and after it all others that are ready. So
// when the analysis is the slowest stage, it stays on one processor and never waits for a thread to wake up. The stages
// in capitals run on one thread at a time and in capture order, so no result depends on the number of threads.
#pragma once

#include <array>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <exception>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "capture/side_work.h"
#include "kparse/records.h"
#include "pipeline/event_list.h"

namespace kparse::analysis {

/// Apart from work(), its functions are for the thread whose turn it is, or for the time before and after all turns.
class LaterStages final : public capture::SideWork {
 public:
  /// `opens`: how the observer opens all record batches. Nothing: none is decompressed for it.
  explicit LaterStages(const std::optional<RecordOptions>& opens);
  ~LaterStages();
  LaterStages(const LaterStages&) = delete;
  LaterStages& operator=(const LaterStages&) = delete;

  /// False: all earlier events have been analysed, and the caller must analyse this one now. That is so for an event
  /// too large for a list, and outside of turns.
  template <class E>
  [[nodiscard]] bool add(Dialog& dialog, const E& event) {
    if (list_ == nullptr) return false;
    if (list_->add(dialog, event)) return true;
    catch_up();
    return list_->add(dialog, event);
  }
  /// Destroys a dialog once its events have been analysed. It may call catch_up().
  void retire(std::unique_ptr<Dialog> dialog);
  /// Analyses all events so far. Until the next add(), the caller may use the observer and the Cluster.
  void catch_up();
  /// After the last turn and its work.
  void stop() noexcept;

  void begin_turn(unsigned thread) override;
  std::size_t end_turn() override;
  bool work(unsigned thread) override;
  [[nodiscard]] unsigned affordable_threads() const noexcept override;

 private:
  struct Job;
  void decompress(Job& job) const noexcept;
  /// Gives the events of `job`, which is the first of `due_`, to the observer. The lock is released meanwhile.
  void analyse(Job& job, std::unique_lock<std::mutex>& lock) noexcept;

  const std::optional<RecordOptions> opens_;
  std::vector<std::unique_ptr<Job>> jobs_;       ///< at most two more than there are threads
  std::array<Job*, most_threads> unfinished_{};  ///< by thread: the job whose work() is still to come
  Job* job_ = nullptr;                           ///< of the newest turn
  EventList* list_ = nullptr;                    ///< of that job
  std::uint64_t turns_ = 0;
  std::size_t largest_job_ = 0;  ///< bytes

  alignas(64) std::mutex mutex_;  ///< guards the members below
  std::condition_variable analysed_;
  std::deque<Job*> due_;  ///< in capture order; the first stays while it is analysed
  std::vector<Job*> idle_;
  std::exception_ptr failure_;  ///< of the analysis, which then stops
};

}  // namespace kparse::analysis
