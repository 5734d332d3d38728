// SPDX-License-Identifier: MIT
#include "protocol/decode/read_fields.h"

#include "base/support/computed_once.h"

namespace kparse {
namespace {

Interest fields_of_records() {
  Interest interest = Interest::nothing();
  for (std::size_t node = 0; node < fields().size(); ++node)
    if (fields()[node].type == Type::records) interest.add(static_cast<NodeId>(node));
  return interest;
}

}  // namespace

Interest interest_in(std::initializer_list<NodeId> nodes, std::initializer_list<Mark> marks) {
  Interest interest = Interest::nothing();
  for (const NodeId node : nodes) interest.add(node);
  for (const Mark mark : marks) interest.add(mark);
  return interest;
}

Interest interest_in_records() { return computed_once<fields_of_records>(); }

Error read_fields(const Program& program, Bytes body, const std::function<void(const FieldValue&)>& use) {
  struct Values : Sink {
    const std::function<void(const FieldValue&)>& emit;
    void null(NodeId node, Bytes) const {
      if (!field(node).array && field(node).type != Type::structure) emit({node, 0, {}});
    }
    void boolean(NodeId node, bool value, Bytes) const { emit({node, value ? 1 : 0, {}}); }
    void integer(NodeId node, std::int64_t value, Bytes) const { emit({node, value, {}}); }
    void uuid(NodeId node, Bytes value) const { emit({node, 0, value}); }
    void string(NodeId node, std::string_view value, Bytes span) const { emit({node, 0, span.last(value.size())}); }
    void bytes(NodeId node, Bytes value, Bytes) const { emit({node, 0, value}); }
    void records(NodeId node, Bytes value, Bytes) const { emit({node, 0, value}); }
  } values{{}, use};
  return walk(program, body, values);
}

FieldValue read_field(const Program& program, Bytes body) {
  FieldValue last;
  (void)read_fields(program, body, [&last](const FieldValue& value) { last = value; });
  return last;
}

}  // namespace kparse
