// SPDX-License-Identifier: MIT
// Builds Summary::relations.
#pragma once

#include "analysis/common/model.h"
#include "analysis/pipeline/matching.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/summary.h"
#include "model/consumers/assignments.h"

namespace kparse::analysis {

class RelationTracker final : public Analyzer {
 public:
  explicit RelationTracker(Model& model);

  [[nodiscard]] const ClientRelations& relations() const noexcept { return relations_; }
  /// The number of clients and relations so far.
  [[nodiscard]] std::size_t size() const noexcept { return room_.limit() - room_.remaining(); }

  void begin_request(const ConversationInfo& connection, const Request& request) override;
  void end_request(const ConversationInfo& connection, const Request& request, const Error& error) override;
  void begin_response(const ConversationInfo& connection, const Response& response) override;
  void on_partition(const PartitionSeen& seen) override;
  void on_group(const GroupSeen& seen) override;
  void snapshot(Summary& summary) const override { summary.relations = relations_; }

 private:
  using Row = ClientRelations::Row;

  void on_described(const model::MemberDescribed& member);
  /// These return null if the table is full.
  [[nodiscard]] Row* row_of(std::string_view client_id, std::string_view host);
  [[nodiscard]] Row* current_row();
  [[nodiscard]] bool take_room();
  void add(std::set<std::string, std::less<>>& names, std::string_view name);

  const model::Connections& traffic_;
  ClientRelations relations_;
  Quota room_;
  NameWalker names_;
  model::Slot<model::Client, Row*> rows_;
  Row* using_topics_ = nullptr;  ///< Null unless the topics of the current message are its client's own.
  Row* member_ = nullptr;        ///< Likewise for its groups.
};

}  // namespace kparse::analysis
