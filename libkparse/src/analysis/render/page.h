// SPDX-License-Identifier: MIT
// How sections write the blocks of a document.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/render/table.h"
#include "analysis/render/text.h"
#include "base/support/format.h"
#include "kparse/analysis/document.h"

namespace kparse::analysis {

/// Marks text with a style, so that sections can build sentences with format_text. Page turns the marks into spans.
/// Marks do not nest.
inline constexpr Painter styled(true);

/// Every text may contain the marks of styled(). Text from a capture must go through printable() first.
class Page {
 public:
  explicit Page(BlockVisitor& visitor) noexcept : visitor_(visitor) {}

  /// Takes effect with the next block. `id` must be a literal.
  void section(std::string_view id) noexcept { next_section_ = id; }
  void blank();
  /// A blank line and a bold heading.
  void title(std::string_view text, std::size_t indent = 0);
  void heading(std::string_view text, std::size_t indent = 0);
  template <class... Arguments>
  void line(std::size_t indent, FormatString<Arguments...> format, const Arguments&... arguments) {
    line(indent, Style::plain, format_text(format, arguments...));
  }
  void line(std::size_t indent, Style style, std::string_view text);
  void paragraph(std::string_view text, std::size_t indent, std::string_view lead = {});
  void items(std::size_t indent, std::string_view label, const std::vector<std::string>& items,
             std::size_t overhang = 0);
  void table(const Table& table, std::size_t indent = 2);

 private:
  void add(const Block& block);

  BlockVisitor& visitor_;
  std::string_view next_section_;
};

}  // namespace kparse::analysis
