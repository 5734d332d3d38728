// SPDX-License-Identifier: MIT
// What `report --details` adds of its own: leaders, throttling and fetch sessions.
//
// Its list of stuck consumers uses the threshold of KP-FETCH-STUCK.
#pragma once

#include <cstddef>
#include <cstdint>

#include "analysis/common/topic_labels.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/details.h"
#include "checks/lint/consumers/stuck_fetches.h"

namespace kparse::analysis::details {

class DetailObserver final : public Analyzer {
 public:
  /// `stuck_fetches` is null for saved events, whose parts have found theirs.
  DetailObserver(Model& model, const lint::StuckFetches* stuck_fetches) : model_(model), stuck_(stuck_fetches) {
    model.listen<&DetailObserver::on_leader_seen>(this);
  }

  void snapshot(Summary& summary) const override { DetailObserver(*this).finish(summary); }
  void finish(Summary&) override;

  Wants wants() const noexcept override { return Wants::fetches | Wants::cluster; }
  void begin_request(const ConversationInfo&, const Request&) override;
  void begin_response(const ConversationInfo&, const Response&) override;
  void on_throttle(std::int32_t ms) override;
  void on_leader_seen(const model::LeaderSeen&);
  void on_fetch_asked(const FetchAsked&) override;
  void on_fetch_answered(const FetchAnswered&) override;

 private:
  /// The row of the current message's client, or null if the table is full.
  Sessions* sessions_of_client();

  DetailsSeen seen_;
  Model& model_;
  const model::Connections& context_ = model_.part<model::Connections>();
  const lint::StuckFetches* stuck_;
  std::size_t max_rows_ = model_.budget().rows(100'000);
  std::uint64_t left_out_ = 0;
  std::int16_t api_ = -1;
};

}  // namespace kparse::analysis::details
