// SPDX-License-Identifier: MIT
#include "model/core/request_facts.h"

#include "kparse/node.h"
#include "protocol/decode/read_fields.h"

namespace kparse::model {

FollowerTest::FollowerTest()
    : programs_(interest_in({node::fetch_request::replica_id, node::fetch_request::replica_state::replica_id})) {}

std::optional<bool> FollowerTest::is_follower(const Request& fetch) {
  bool follower = false;
  const Error error = read_fields(programs_.require(*fetch.api->request, fetch.version), fetch.body,
                                  [&follower](const FieldValue& id) { follower = follower || id.number >= 0; });
  if (error && !follower) return std::nullopt;
  return follower;
}

}  // namespace kparse::model
