// SPDX-License-Identifier: MIT
// What follows the reading of packets, when several threads take turns at a capture (capture/turns.h):
//
//     thread 0   READ 0 | decompress 0 | LANE A 0 | READ 2 | decompress 2 | LANE A 1 | LANE A 2
//     thread 1            READ 1 | decompress 1 | LANE B 0          | LANE B 1          | LANE B 2
//
// A turn takes packets through TCP, TLS and framing, and lists the events. The same thread then decompresses their
// batches. Each list goes through one or two lanes, which have an observer each. A thread keeps to its own lane, so
// that the lane's state stays in one processor's cache, and helps with the other only when it would have to wait. The
// stages in capitals run on one thread at a time and in capture order, so no result depends on the number of threads.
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

#include "analysis/pipeline/event_list.h"
#include "capture/side_work.h"
#include "kparse/records.h"

namespace kparse::analysis {

class TcpConnection;

/// Apart from work(), its functions are for the thread whose turn it is, or for the time before and after all turns.
class LaterStages final : public capture::SideWork {
 public:
  /// `opens`: how the observers open all record batches. Nothing: none is decompressed for them.
  LaterStages(const std::optional<RecordOptions>& opens, unsigned lanes);
  ~LaterStages();
  LaterStages(const LaterStages&) = delete;
  LaterStages& operator=(const LaterStages&) = delete;

  /// False: all earlier events have been analysed, and the caller must analyse this one now. That is so for an event
  /// too large for a list, and outside of turns.
  template <class E>
  [[nodiscard]] bool add(Route& route, const E& event) {
    if (list_ == nullptr) return false;
    if (list_->add(route, event)) return true;
    catch_up();
    return list_->add(route, event);
  }
  /// Destroys a connection once its events have been analysed. It may call catch_up().
  void retire(std::unique_ptr<TcpConnection> connection);
  /// Analyses all events so far. Until the next add(), the caller may use the observer and the Cluster.
  void catch_up();
  /// After the last turn and its work. It analyses what is left.
  void stop();

  void begin_turn(unsigned thread) override;
  std::size_t end_turn() override;
  bool work(unsigned thread) override;
  [[nodiscard]] unsigned affordable_threads() const noexcept override;

 private:
  struct Job;
  void decompress(Job& job) const noexcept;
  /// Takes the next list through this lane, and releases the lock meanwhile. False: the list is not ready, or another
  /// thread is in the lane.
  bool run_lane(unsigned lane, std::unique_lock<std::mutex>& lock) noexcept;
  /// Runs any lane, or waits, until all lists before this turn have been analysed. Returns whether it had to wait.
  bool complete_before(std::uint64_t turn, unsigned own_lane, std::unique_lock<std::mutex>& lock);
  /// Gives the events of `job` to the lane's observer. The lock is released meanwhile.
  void analyse(Job& job, unsigned lane, std::unique_lock<std::mutex>& lock) noexcept;

  struct Progress {
    std::uint64_t next_turn = 0;
    bool busy = false;
  };

  const std::optional<RecordOptions> opens_;
  std::vector<std::unique_ptr<Job>> jobs_;       ///< a few more than there are threads
  std::array<Job*, most_threads> unfinished_{};  ///< by thread: the job whose work() is still to come
  Job* job_ = nullptr;                           ///< of the newest turn
  EventList* list_ = nullptr;                    ///< of that job
  std::uint64_t turns_ = 0;
  std::size_t largest_job_ = 0;  ///< bytes

  alignas(64) std::mutex mutex_;  ///< guards the members below
  std::condition_variable changed_;
  std::vector<Progress> lanes_;
  std::deque<Job*> due_;  ///< in capture order, until they have passed all lanes
  std::vector<Job*> idle_;
  std::exception_ptr failure_;  ///< of the analysis, which then stops
};

}  // namespace kparse::analysis
