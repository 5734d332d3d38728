// SPDX-License-Identifier: MIT
// Finds an empty string in a request where null means "not set". Kafka takes it for a value.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "checks/lint/engine/rule.h"
#include "kparse/api_key.h"
#include "model/error_code.h"
#include "protocol/decode/read_fields.h"

namespace kparse::lint {

class EmptyStrings {
 public:
  explicit EmptyStrings(Desk& desk) : desk_(desk) {}

  /// Call this from begin_request.
  void remember(const Request& request) {
    const Asked* const exchange = desk_.traffic().exchange;
    if (!request.known || exchange == nullptr) return;
    if (request.api_key == api_key::produce || request.api_key == api_key::fetch) return;
    NodeId empty = no_node;
    const Error error = read_fields(
        programs_.require(*request.api->request, request.version), request.body, [&](const FieldValue& value) {
          const bool is_empty = value.bytes.data() != nullptr && value.bytes.empty();
          if (is_empty && empty == no_node && field(value.node).nullable.has(request.version)) empty = value.node;
        });
    if (!error && empty != no_node) empty_[*exchange] = empty;
  }

  /// For an error in the current response that such a string can cause: two sentences and a space. Otherwise "".
  [[nodiscard]] std::string sentence(std::int16_t code) {
    using namespace error_code;
    const Asked* const exchange = desk_.traffic().exchange;
    const NodeId* const empty = exchange != nullptr ? empty_.find(*exchange) : nullptr;
    const bool fits = code == invalid_request || code == unknown_member_id || code == fenced_instance_id ||
                      code == unreleased_instance_id || code == inconsistent_group_protocol ||
                      code == unsupported_assignor || code == transactional_id_authorization_failed;
    if (empty == nullptr || !fits) return "";
    return "The request's " + std::string(field(*empty).name) + " is an empty string. To leave it unset, send null. ";
  }

 private:
  static Interest optional_names() {
    constexpr std::string_view names[] = {"transactionalId", "groupInstanceId", "instanceId",  "rackId",
                                          "serverAssignor",  "protocolType",    "protocolName"};
    Interest interest = Interest::nothing();
    for (std::size_t n = 0; n < fields().size(); ++n)
      if (fields()[n].type == Type::string && std::ranges::contains(names, fields()[n].name))
        interest.add(static_cast<NodeId>(n));
    return interest;
  }

  Desk& desk_;
  ProgramSet programs_{optional_names()};
  PerRequest<NodeId> empty_{desk_.model()};
};

}  // namespace kparse::lint
