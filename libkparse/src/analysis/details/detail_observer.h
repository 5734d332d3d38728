// SPDX-License-Identifier: MIT
// What `report --details` adds of its own: leaders, throttling and fetch sessions.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "analysis/common/topic_labels.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/details.h"
#include "lint/common/stuck_fetches.h"

namespace kparse::analysis::details {

class DetailObserver final : public Analyzer {
 public:
  static constexpr std::size_t max_rows = 100'000;

  /// `stuck_fetches` is null for saved events, whose parts have found theirs.
  DetailObserver(Model& model, const lint::StuckFetches* stuck_fetches) : model_(model), stuck_(stuck_fetches) {
    model.listen(this, &DetailObserver::on_leader_seen);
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
  /// The client at hand, as a number.
  std::uint32_t client();

  DetailsSeen seen_;
  Model& model_;
  const model::Connections& context_ = model_.part<model::Connections>();
  const lint::StuckFetches* stuck_;
  std::map<std::string, std::uint32_t, std::less<>> numbers_;    ///< of client ids
  std::vector<std::string> names_;
  std::vector<Sessions> sessions_;  ///< by number
  std::uint64_t left_out_ = 0;
  bool client_known_ = false;  ///< client_ is of the frame at hand
  std::uint32_t client_ = 0;
  std::int16_t api_ = -1;
};

}  // namespace kparse::analysis::details
