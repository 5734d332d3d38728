// SPDX-License-Identifier: MIT
#include "model/cluster/operations.h"

#include "kparse/api_key.h"
#include "kparse/node.h"
#include "protocol/decode/read_fields.h"

namespace kparse::model {

Operations::Operations(Model& model)
    : traffic_(model.part<Connections>()),
      programs_(interest_in({node::broker_heartbeat_request::broker_id, node::broker_heartbeat_request::want_shut_down,
                             node::controlled_shutdown_request::broker_id,
                             node::leader_and_isr_request::topic_states::partition_states::adding_replicas})) {}

void Operations::end_request(const ConversationInfo& /*c*/, const Request& request, const Error& error) {
  using Kind = OperationRequested::Kind;
  const std::int16_t key = request.api_key;
  if (key == api_key::elect_leaders) emit(OperationRequested{traffic_.origin(), Kind::election, -1});
  if (key == api_key::alter_partition_reassignments)
    emit(OperationRequested{traffic_.origin(), Kind::reassignment, -1});
  if (key != api_key::broker_heartbeat && key != api_key::controlled_shutdown && key != api_key::leader_and_isr) return;
  if (!traffic_.whole && key != api_key::leader_and_isr)
    emit(OperationRequested{traffic_.origin(), Kind::possible_shutdown, -1});
  if (error || !request.known || !request.header_whole) return;
  std::int64_t broker = -1;
  bool wants_shutdown = false;
  (void)read_fields(programs_.require(*request.api->request, request.version), request.body,
                    [&](const FieldValue& value) {
                      if (value.node == node::broker_heartbeat_request::want_shut_down)
                        wants_shutdown = value.number != 0;
                      else
                        broker = std::max(broker, value.number);
                    });
  if (broker < 0) return;
  if (key == api_key::leader_and_isr) emit(OperationRequested{traffic_.origin(), Kind::reassignment, -1});
  if (key == api_key::controlled_shutdown || wants_shutdown)
    emit(OperationRequested{traffic_.origin(), Kind::shutdown, static_cast<std::int32_t>(broker)});
}

}  // namespace kparse::model
