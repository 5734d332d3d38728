// SPDX-License-Identifier: MIT
#include "kparse/field_path.h"

#include <charconv>

namespace kparse {
namespace {

/// The first field or element of `parent` that passes `test`.
template <class Test>
const TreeNode* find_child(const Tree& tree, const TreeNode& parent, TreeNode::What container, Test test) noexcept {
  if (parent.what != container) return nullptr;
  const std::span<const TreeNode> nodes = tree.nodes();
  const auto at = static_cast<std::uint32_t>(&parent - nodes.data());
  for (std::size_t i = at + 1; i < nodes.size() && nodes[i].parent == at; i = nodes[i].end) {
    const TreeNode& child = nodes[i];
    const bool has_value = child.what != TreeNode::What::framing && child.what != TreeNode::What::rest &&
                           child.what != TreeNode::What::unknown_tag;
    if (has_value && test(child)) return &child;
  }
  return nullptr;
}

/// Removes "[N]" from the start of `path`.
const TreeNode* take_element(const Tree& tree, const TreeNode& array, std::string_view& path) noexcept {
  const std::size_t close = path.find(']');
  if (close == std::string_view::npos) return nullptr;
  std::uint32_t index = 0;
  const auto [end, error] = std::from_chars(path.data() + 1, path.data() + close, index);
  if (error != std::errc() || end != path.data() + close) return nullptr;
  path.remove_prefix(close + 1);
  return find_child(tree, array, TreeNode::What::array, [index](const TreeNode& n) { return n.index == index; });
}

/// Removes a name from the start of `path`.
const TreeNode* take_member(const Tree& tree, const TreeNode& structure, std::string_view& path) noexcept {
  const std::string_view name = path.substr(0, path.find_first_of(".["));
  path.remove_prefix(name.size());
  return find_child(tree, structure, TreeNode::What::structure,
                    [name](const TreeNode& n) { return field(n.node).name == name; });
}

}  // namespace

const TreeNode* find_field(const Tree& tree, std::string_view path) noexcept {
  if (tree.nodes().empty()) return nullptr;
  const TreeNode* node = &tree.nodes().front();
  if (!path.empty()) node = take_member(tree, *node, path);
  while (node != nullptr && !path.empty()) {
    if (path.front() == '[') {
      node = take_element(tree, *node, path);
    } else if (path.front() == '.') {
      path.remove_prefix(1);
      node = take_member(tree, *node, path);
    } else {
      return nullptr;
    }
  }
  return node;
}

Bytes content_of(const TreeNode& node, Bytes body) noexcept {
  if (!node.leaf() || std::size_t{node.value_offset} + node.value_length > body.size()) return {};
  return body.subspan(node.value_offset, node.value_length);
}

}  // namespace kparse
