// SPDX-License-Identifier: MIT
// A document as text for a terminal.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "analysis/render/fitted_table.h"
#include "analysis/render/text.h"
#include "kparse/analysis/document.h"
#include "kparse/analysis/output.h"

namespace kparse::analysis {

class TextRenderer final : public BlockVisitor {
 public:
  /// `width`: see RenderOptions::width.
  TextRenderer(Output& out, bool color, std::size_t width = 0, Overflow overflow = Overflow::split) noexcept
      : out_(out), paint_(color), width_(width), overflow_(overflow) {}

  void section(std::string_view /*id*/) override {}
  void block(const Block& block) override;

 private:
  [[nodiscard]] std::string painted(const Spans& spans) const;
  void write_line(std::size_t indent, const Spans& spans);
  void write(const Blank& /*blank*/) { out_.write('\n'); }
  void write(const Heading& heading) { write_line(heading.indent, heading.text); }
  void write(const Line& line) { write_line(line.indent, line.text); }
  void write(const Paragraph& paragraph);
  void write(const ItemList& list);
  void write_fitted(const ItemList& list);
  void write(const TableBlock& block);

  Output& out_;
  Painter paint_;
  std::size_t width_;
  Overflow overflow_;
};

}  // namespace kparse::analysis
