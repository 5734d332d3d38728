// SPDX-License-Identifier: MIT
#include "model/cluster/node_facts.h"

#include "kparse/api_key.h"
#include "kparse/node.h"
#include "kparse/walker.h"
#include "model/error_code.h"
#include "protocol/decode/read_fields.h"

namespace kparse::model {
namespace {

namespace listed_broker = node::metadata_response::brokers;
constexpr std::size_t max_node_text = 255;

/// A node refuses these requests if they are meant for another.
bool has_addressee(std::int16_t key, std::int16_t version) noexcept {
  return (key == api_key::api_versions && version >= 5) || key == api_key::vote || key == api_key::begin_quorum_epoch;
}

}  // namespace

NodeFacts::NodeFacts(Model& model)
    : traffic_(model.part<Connections>()),
      programs_(interest_in({node::api_versions_request::node_id, node::api_versions_request::cluster_id,
                             node::vote_request::voter_id, node::vote_request::cluster_id,
                             node::begin_quorum_epoch_request::voter_id, node::begin_quorum_epoch_request::cluster_id,
                             listed_broker::host, listed_broker::port, listed_broker::rack})),
      addressees_(model),
      racks_(model) {}

std::string_view NodeFacts::rack_of(const Listing& listing) const noexcept {
  const std::string* const rack = racks_.find(listing);
  return rack != nullptr ? *rack : std::string_view();
}

void NodeFacts::end_request(const ConversationInfo& /*c*/, const Request& request, const Error& error) {
  if (has_addressee(request.api_key, request.version) && !error) read_addressee(request);
}

void NodeFacts::read_addressee(const Request& request) {
  if (!request.known || request.api == nullptr || !request.header_whole || traffic_.exchange == nullptr) return;
  Addressee& to = addressees_[*traffic_.exchange];
  (void)read_fields(programs_.require(*request.api->request, request.version), request.body,
                    [&](const FieldValue& value) {
                      if (field(value.node).type == Type::string) {
                        to.cluster_id = clipped(text(value.bytes), max_node_text);
                      } else {
                        to.node = static_cast<std::int32_t>(value.number);
                      }
                    });
}

void NodeFacts::end_response(const ConversationInfo& /*c*/, const Response& response, const Error& error) {
  if (response.api_key == api_key::metadata && !error) return read_racks(response);
  if (!has_addressee(response.api_key, response.version) || error || traffic_.exchange == nullptr) return;
  const Addressee* const to = addressees_.find(*traffic_.exchange);
  const std::int16_t code = traffic_.outcome.error;
  if (to != nullptr && to->node >= 0 && (code == 0 || code == error_code::rebootstrap_required))
    emit(NodeChecked{traffic_.origin(), to->node, to->cluster_id, code == 0});
}

// Only the active controller serves the metadata log, and each of its responses names it.
void NodeFacts::on_leader(const LeaderTold& leader) {
  if (traffic_.purpose == Purpose::controller && leader.source == LeaderTold::Source::fetch && leader.leader >= 0 &&
      leader.error == 0 && traffic_.outcome.error == 0)
    emit(NodeChecked{traffic_.origin(), leader.leader, {}, true});
}

void NodeFacts::read_racks(const Response& response) {
  const Brokers& brokers = traffic_.brokers();
  if (!response.known || response.api == nullptr || response.version < 1 ||
      std::exchange(racks_epoch_, brokers.epoch()) == brokers.epoch())
    return;
  std::string_view host;
  std::int32_t port = 0;
  (void)read_fields(programs_.require(*response.api->response, response.version), response.body,
                    [&](const FieldValue& value) {
                      if (value.node == listed_broker::host) host = text(value.bytes);
                      if (value.node == listed_broker::port) port = static_cast<std::int32_t>(value.number);
                      if (value.node != listed_broker::rack || value.bytes.empty()) return;
                      if (const Listing* const listing = brokers.listing_at(endpoint(host, port)))
                        racks_[*listing] = clipped(text(value.bytes), max_node_text);
                    });
}

}  // namespace kparse::model
