// SPDX-License-Identifier: MIT
// HTML text, and a document's blocks as HTML.
#pragma once

#include <string>
#include <string_view>

#include "kparse/analysis/document.h"

namespace kparse::analysis {

/// `text` as the content of an element or of a quoted attribute. Control characters and invalid UTF-8 become visible
/// escapes, as in printable().
[[nodiscard]] std::string html_text(std::string_view text);

/// Appends blocks to a string. It leaves sections to the caller.
class HtmlRenderer final : public BlockVisitor {
 public:
  explicit HtmlRenderer(std::string& out) noexcept : out_(out) {}

  void section(std::string_view /*id*/) override {}
  void block(const Block& block) override;

 private:
  void write(const Blank& /*blank*/) {}
  void write(const Heading& heading);
  void write(const Line& line);
  void write(const Paragraph& paragraph);
  void write(const ItemList& list);
  void write(const TableBlock& table);
  void write(const Spans& spans);

  std::string& out_;
};

}  // namespace kparse::analysis
