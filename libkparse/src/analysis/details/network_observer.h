// SPDX-License-Identifier: MIT
// What TCP suffered, for `report --details`: sent again, full receivers, resets, refusals, connections that idled away.
#pragma once

#include <cstdint>

#include "analysis/common/model.h"
#include "analysis/common/selection.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/details.h"

namespace kparse::analysis::details {

class NetworkObserver final : public Analyzer {
 public:
  /// Silence that is worth a word: middleboxes forget a connection after a minute at the soonest.
  static constexpr std::int64_t idle = 60'000'000'000;

  explicit NetworkObserver(Model& model)
      : traffic_(model.part<model::Connections>()), selection_(model.part<Selection>()) {
    model.listen<&NetworkObserver::on_closed>(this);
  }

  void snapshot(Summary&) const override;
  void finish(Summary&) override;

  Wants wants() const noexcept override { return Wants::segments; }

 private:
  void on_closed(const model::Closed& closed) { add(closed.connection, network_); }
  void add(const model::Connection&, Network&) const;

  const model::Connections& traffic_;
  const Selection& selection_;
  Network network_;
};

}  // namespace kparse::analysis::details
