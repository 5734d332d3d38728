// SPDX-License-Identifier: MIT
// Reads a few fields of a message without a Sink of one's own.
#pragma once

#include <functional>
#include <initializer_list>

#include "kparse/decode.h"

namespace kparse {

[[nodiscard]] Interest interest_in(std::initializer_list<NodeId> nodes, std::initializer_list<Mark> marks = {});
[[nodiscard]] Interest interest_in_records();

struct FieldValue {
  NodeId node = no_node;
  std::int64_t number = 0;  ///< Of an integer or a boolean.
  Bytes bytes;              ///< Of a string, bytes, records or a UUID, inside the body. Without data if it is null.
};

/// Calls `use` for each value that the program is interested in, up to the error that it returns.
Error read_fields(const Program& program, Bytes body, const std::function<void(const FieldValue&)>& use);
/// The last of those values. Its node is no_node if there is none.
[[nodiscard]] FieldValue read_field(const Program& program, Bytes body);

}  // namespace kparse
