// SPDX-License-Identifier: MIT
#include "protocol/schema/secrets.h"

#include <algorithm>

#include "protocol/schema/field_class.h"
#include "protocol/schema/tables.h"

namespace kparse {

FieldClass class_of(NodeId node) noexcept { return tables::field_classes[node]; }

bool may_hold_secrets(const Message& message) noexcept {
  const auto rows = fields().subspan(message.root, field(message.root).below + 1U);
  return message.name.starts_with("Envelope") ||
         std::ranges::any_of(rows, [](const Field& f) { return f.secret || f.mark == Mark::config_value; });
}

bool may_hold_secrets(const Message& message, Bytes bytes) noexcept {
  const std::string_view start = text(bytes).substr(0, bytes_that_show_secrets);
  if (message.name == "FetchResponse") {
    // The id follows the compact length of a list of one topic. Other fields can be as many zeros.
    const std::size_t id = start.find(metadata_log_id, 1);
    return start.find(metadata_log_name) != start.npos || (id != start.npos && start[id - 1] == 2);
  }
  return message.name == "FetchSnapshotResponse" || may_hold_secrets(message);
}

std::string_view client_id_without_secrets(const Api* api, std::string_view client_id) noexcept {
  const std::size_t zero = client_id.find('\0');
  const bool may_leak =
      zero != client_id.npos && api != nullptr && api->request != nullptr && may_hold_secrets(*api->request);
  return may_leak ? client_id.substr(0, zero) : client_id;
}

}  // namespace kparse
