// SPDX-License-Identifier: MIT
// Finds a decoded field by its path:
//
//   const kparse::TreeNode* index = kparse::find_field(tree, "topicData[0].partitionData[0].index");
//   if (index != nullptr) use(index->integer);
#pragma once

#include <string_view>

#include "kparse/bytes.h"
#include "kparse/tree.h"

namespace kparse {

/// `path` has the names that `kparse schema` prints, with dots between them, and [N] for an element of an array,
/// counted from 0. The empty path is the message itself.
///
/// Returns nullptr if the path is malformed or the tree lacks the field: it is not in this version, is a tagged field
/// that was not sent, or comes after an error. A null field is a node of What::null. The node is valid until the tree
/// is filled again. The time is linear in the number of fields and elements that are passed over.
[[nodiscard]] const TreeNode* find_field(const Tree& tree, std::string_view path) noexcept;

/// The content of a string, bytes, records or uuid field, without its length; empty for other nodes. It is a view into
/// `body`, which must be what the tree was filled from. Secrets are not redacted.
[[nodiscard]] Bytes content_of(const TreeNode& node, Bytes body) noexcept;

}  // namespace kparse
