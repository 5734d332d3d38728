// SPDX-License-Identifier: MIT
// Questions about the schema and about a decoded body.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "kparse/tree.h"

namespace kparse::proxy {

/// Whether any field below `node` passes the test.
template <class Test>
[[nodiscard]] bool any_field_below(NodeId node, Test test) {
  for (const Field& f : fields().subspan(node + 1U, field(node).below))
    if (test(f)) return true;
  return false;
}

/// In any version.
[[nodiscard]] inline bool has_mark(const Message& message, Mark mark) {
  return any_field_below(message.root, [mark](const Field& f) { return f.mark == mark; });
}

/// One body at a time, decoded to rows. Row 0 is the message itself.
class Body {
 public:
  using Row = std::uint32_t;

  /// False: it cannot be decoded. `bytes` must stay valid while the rows are used.
  [[nodiscard]] bool decode(const Message& message, int version, Bytes bytes);
  /// Also false if it is malformed in a way that does not stop the decoder.
  [[nodiscard]] bool decode_strictly(const Message& message, int version, Bytes bytes);

  [[nodiscard]] Row rows() const noexcept { return static_cast<Row>(tree_.nodes().size()); }
  [[nodiscard]] const TreeNode& operator[](Row row) const noexcept { return tree_.nodes()[row]; }

  /// The fields of a struct, or the elements of an array.
  [[nodiscard]] std::vector<Row> children(Row row) const;
  /// Whether the row is a number, string, UUID or bytes value with this mark.
  [[nodiscard]] bool is(Row row, Mark mark) const noexcept;
  /// The first such field of a struct.
  [[nodiscard]] std::optional<Row> find(Row structure, Mark mark) const noexcept;
  /// The bytes of a string, UUID or bytes value.
  [[nodiscard]] std::string_view text(Row row) const noexcept;

 private:
  ProgramSet programs_{Interest::everything()};
  Tree tree_;
  Bytes bytes_;
};

}  // namespace kparse::proxy
