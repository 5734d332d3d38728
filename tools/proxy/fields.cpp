// SPDX-License-Identifier: MIT
#include "proxy/fields.h"

#include "protocol/decode/misread.h"

namespace kparse::proxy {
namespace {

bool is_field(const TreeNode& row) noexcept {
  return row.what != TreeNode::What::framing && row.what != TreeNode::What::rest &&
         row.what != TreeNode::What::unknown_tag;
}

}  // namespace

bool Body::decode(const Message& message, int version, Bytes bytes) {
  bytes_ = bytes;
  if (!message.versions.has(version)) return false;
  const Error error = tree_.fill(programs_, layout_for(message, version, bytes), bytes);
  throw_if_no_memory(error);
  return !error && tree_.left_out() == 0;
}

bool Body::decode_strictly(const Message& message, int version, Bytes bytes) {
  return decode(message, version, bytes) && !is_malformed(programs_, message, version, bytes);
}

std::vector<Body::Row> Body::children(Row row) const {
  std::vector<Row> found;
  for (Row child = row + 1; child < (*this)[row].end; child = (*this)[child].end)
    if (is_field((*this)[child])) found.push_back(child);
  return found;
}

bool Body::is(Row row, Mark mark) const noexcept {
  const TreeNode& node = (*this)[row];
  return is_field(node) && node.leaf() && node.what != TreeNode::What::null && field(node.node).mark == mark;
}

std::optional<Body::Row> Body::find(Row structure, Mark mark) const noexcept {
  for (Row child = structure + 1; child < (*this)[structure].end; child = (*this)[child].end)
    if (is(child, mark)) return child;
  return std::nullopt;
}

std::string_view Body::text(Row row) const noexcept {
  return kparse::text(bytes_.subspan((*this)[row].value_offset, (*this)[row].value_length));
}

}  // namespace kparse::proxy
