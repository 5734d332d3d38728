// SPDX-License-Identifier: MIT
// The part of the model that reads what messages state about a node: which one a server is, and its rack.
#pragma once

#include "model/cluster/brokers.h"
#include "model/network/connections.h"

namespace kparse::model {

class NodeFacts;

/// A server has confirmed or denied that it is this node.
struct NodeChecked : Origin {
  using Source = NodeFacts;
  std::int32_t node;
  std::string_view cluster_id;  ///< Empty if it is not known.
  bool confirmed;
};

class NodeFacts final : public Part, public Channels<NodeChecked> {
 public:
  explicit NodeFacts(Model& model);

  /// Empty if Metadata has not given one.
  [[nodiscard]] std::string_view rack_of(const Listing& listing) const noexcept;

  [[nodiscard]] Wants wants() const noexcept override { return Wants::cluster; }
  void end_request(const ConversationInfo& c, const Request& request, const Error& error) override;
  void end_response(const ConversationInfo& c, const Response& response, const Error& error) override;
  void on_leader(const LeaderTold& leader) override;

 private:
  /// Whom a request is meant for.
  struct Addressee {
    std::int32_t node = -1;
    std::string cluster_id;
  };

  void read_addressee(const Request& request);
  void read_racks(const Response& response);

  const Connections& traffic_;
  ProgramSet programs_;
  PerRequest<Addressee> addressees_;
  Slot<Listing, std::string> racks_;
  std::uint32_t racks_epoch_ = 0;  ///< Brokers::epoch() when they were last read.
};

}  // namespace kparse::model
