// SPDX-License-Identifier: MIT
// Events to the story of each group.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "analysis/groups/group_state.h"
#include "kparse/analysis/analyzer.h"
#include "analysis/common/model.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis::groups {

/// Keeps the history of the model's groups, within one Budget for all of them.
class GroupObserver final : public Analyzer {
 public:
  /// `only`: these groups; empty: all. `budget`: for tests.
  explicit GroupObserver(Model&, std::vector<std::string> only = {}, const Budget& budget = {});

  void snapshot(Summary& summary) const override { GroupObserver(*this).finish(summary); }
  void finish(Summary&) override;

  /// The leaders show how many partitions a topic has.
  Wants wants() const noexcept override { return Wants::share | Wants::cluster; }
  void on_share_acquired(const ShareAcquired&) override;
  void on_share_acknowledged(const ShareAcknowledged&) override;
  void on_unanswered(const ConversationInfo&, std::uint64_t serial) override;

 private:
  void on_request(const model::GroupRequest&);
  void on_response(const model::GroupResponse&);
  void on_departed(const model::Departed&);
  void on_committed(const model::Committed&);
  void on_described(const model::GroupDescribed&);
  void on_listed(const model::AssignmentListed&);
  GroupState* group(const model::Group*);
  [[nodiscard]] Speaker speaker(const Stamp& first, const Stamp& at) const;
  [[nodiscard]] Speaker speaker() const { return speaker(context_.first, context_.at); }

  /// A call that is worth a word when it stays without an answer.
  struct Open {
    model::Ref<model::Group> group;
    std::string member;
    std::string_view call;
  };

  const std::vector<std::string> only_;
  Budget budget_;
  Model& model_;
  const model::Connections& context_ = model_.part<model::Connections>();
  model::Groups& known_ = model_.part<model::Groups>();
  const model::Assignments& assignments_ = model_.part<model::Assignments>();
  model::Slot<model::Group, std::optional<GroupState>> groups_{model_};
  model::PerRequest<Open> open_{model_};
};

}  // namespace kparse::analysis::groups
