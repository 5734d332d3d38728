// SPDX-License-Identifier: MIT
#include "base/support/computed_once.h"
#include "kparse/decode.h"

namespace kparse {
namespace {

std::vector<std::vector<NodeId>> nodes_by_mark() {
  std::vector<std::vector<NodeId>> nodes(std::size_t{1} << 8 * sizeof(Mark));
  for (std::size_t n = 0; n < fields().size(); ++n)
    nodes[static_cast<std::size_t>(fields()[n].mark)].push_back(static_cast<NodeId>(n));
  return nodes;
}

}  // namespace

Interest Interest::everything() {
  Interest i;
  i.all_ = true;
  return i;
}

Interest Interest::nothing() { return {}; }

void Interest::add(NodeId n) {
  if (n >= fields().size()) return;
  wanted_.resize(fields().size());
  wanted_[n] = true;
}

void Interest::add(Mark mark) {
  for (const NodeId n : computed_once<nodes_by_mark>()[static_cast<std::size_t>(mark)]) add(n);
}

}  // namespace kparse
