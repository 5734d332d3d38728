// SPDX-License-Identifier: MIT
// What TCP suffered, for `report --details`: sent again, full receivers, resets, refusals, connections that idled away.
#pragma once

#include <array>
#include <cstdint>
#include <memory>

#include "analysis/common/model.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/details.h"
#include "kparse/connection_map.h"

namespace kparse::analysis::details {

class NetworkObserver final : public Analyzer {
 public:
  /// Silence that is worth a word: middleboxes forget a connection after a minute at the soonest.
  static constexpr std::int64_t idle = 60'000'000'000;

  explicit NetworkObserver(Model& model) : model_(model) {}

  void snapshot(Summary&) const override;
  void finish(Summary&) override;

  Wants wants() const noexcept override { return Wants::segments; }
  void on_conversation(const ConversationInfo&) override;
  void on_segment(const ConversationInfo&, const SegmentSeen&) override;
  void on_close(const ConversationInfo&, Stamp) override;

 private:
  /// What most connections never see.
  struct Rare {
    std::int64_t full_since = -1;
    std::uint64_t full = 0;
    std::int64_t full_ns = 0, longest_full_ns = 0;
    std::int64_t ended_after_ns = -1;  ///< idle before its FIN or RST
  };
  struct Flow {
    std::uint64_t segments = 0, again = 0;
  };
  /// A cache line: with many connections each segment of a capture fetches one from memory.
  struct State {
    std::array<Flow, 2> flows;              ///< by direction
    std::int64_t last_ns = -1;              ///< of the last segment with data, a SYN or FIN
    std::unique_ptr<std::array<Rare, 2>> rare;
    std::uint8_t syn = 0, reset = 0, heard = 0;  ///< a bit for each direction; heard: of anything
    std::int8_t syn_from = -1;
    std::int8_t woken_by = -1;              ///< after silence this direction sent data, and has heard nothing since
    std::uint8_t woken_again = 0;           ///< times that it sent it again; 2: or more
    bool refused : 1 = false, vanished : 1 = false, ended : 1 = false, kafka : 1 = false;

    Rare& rare_of(int direction);
  };
  static_assert(sizeof(State) <= 64);
  static void add(const ConversationInfo&, const State&, Network&);

  Model& model_;
  const model::Connections& context_ = model_.part<model::Connections>();
  ConnectionMap<State> states_;
  Network network_;
};

}  // namespace kparse::analysis::details
