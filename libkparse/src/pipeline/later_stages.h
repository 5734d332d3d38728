// SPDX-License-Identifier: MIT
// What follows the reading of packets, when several threads take turns at a capture (capture/turns.h):
//
//     thread 0   READ 0 | decompress 0 | ANALYSE 0          | READ 2 | decompress 2 | ANALYSE 2
//     thread 1            READ 1 | decompress 1 |           | ANALYSE 1 | READ 3 | ...
//
// A turn takes packets through TCP, TLS and framing, and lists the events. The same thread then decompresses their
// batches, and gives them to the observer when all earlier lists have been given. The stages in capitals run on one
// thread at a time and in capture order, so no result depends on the number of threads.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <memory>
#include <optional>

#include "capture/side_work.h"
#include "capture/turnstile.h"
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
  /// Destroys a dialog once its events have been analysed.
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
  struct Lane;
  void decompress(Lane& lane) const noexcept;
  void analyse(Lane& lane) noexcept;

  const std::optional<RecordOptions> opens_;
  std::array<std::unique_ptr<Lane>, most_threads> lanes_;
  Lane* lane_ = nullptr;       ///< of the newest turn
  EventList* list_ = nullptr;  ///< of that lane
  std::uint64_t turns_ = 0;
  std::size_t largest_lane_ = 0;  ///< bytes
  capture::Turnstile analysing_;
  std::exception_ptr failure_;  ///< of the analysis, which then stops; guarded by `analysing_`
};

}  // namespace kparse::analysis
