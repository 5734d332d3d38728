// SPDX-License-Identifier: MIT
#include "model/operations.h"

#include "kparse/api_key.h"
#include "kparse/node.h"
#include "model/largest_number.h"

namespace kparse::model {
namespace {

Interest operation_interest() {
  Interest interest = Interest::nothing();
  interest.add(node::broker_heartbeat_request::broker_id);
  interest.add(node::broker_heartbeat_request::want_shut_down);
  interest.add(node::controlled_shutdown_request::broker_id);
  interest.add(node::leader_and_isr_request::topic_states::partition_states::adding_replicas);
  return interest;
}

struct OperationFields : LargestNumber {
  bool wants_shutdown = false;
  void boolean(NodeId /*node*/, bool value, Bytes /*bytes*/) noexcept { wants_shutdown = value; }
};

}  // namespace

Operations::Operations(Model& model) : traffic_(model.part<Connections>()), programs_(operation_interest()) {}

void Operations::end_request(const ConversationInfo& /*c*/, const Request& request, const Error& error) {
  using Kind = OperationRequested::Kind;
  const std::int16_t key = request.api_key;
  if (key == api_key::elect_leaders) emit(OperationRequested{traffic_.origin(), Kind::election, -1});
  if (key == api_key::alter_partition_reassignments)
    emit(OperationRequested{traffic_.origin(), Kind::reassignment, -1});
  if (key != api_key::broker_heartbeat && key != api_key::controlled_shutdown && key != api_key::leader_and_isr) return;
  if (error || !request.known || !request.header_whole) return;
  OperationFields fields;
  (void)walk(programs_.require(*request.api->request, request.version), request.body, fields);
  if (fields.number < 0) return;
  if (key == api_key::leader_and_isr) emit(OperationRequested{traffic_.origin(), Kind::reassignment, -1});
  if (key == api_key::controlled_shutdown || fields.wants_shutdown)
    emit(OperationRequested{traffic_.origin(), Kind::shutdown, static_cast<std::int32_t>(fields.number)});
}

}  // namespace kparse::model
