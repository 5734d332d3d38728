// SPDX-License-Identifier: MIT
// Results for people, independent of the medium: sections of headings, paragraphs, lists and tables.
// Text has no terminal sequences, and control characters from a capture are already shown as escapes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace kparse::analysis {

enum class Style : std::uint8_t { plain, bold, dim, red, green, yellow, blue, cyan };
enum class Align : std::uint8_t { left, right };

struct Span {
  std::string text;
  Style style = Style::plain;
};
using Spans = std::vector<Span>;

// `indent` is the nesting of a block, in terminal columns.

/// Vertical space.
struct Blank {};

struct Heading {
  Spans text;
  std::size_t indent = 0;
};

/// One line. The text renderer breaks it only if it is wider than RenderOptions::width.
struct Line {
  Spans text;
  std::size_t indent = 0;
};

/// Running text, which the text renderer breaks into lines.
struct Paragraph {
  Spans lead;  ///< Takes the place of the indentation in the first line. May be empty.
  Spans text;
  std::size_t indent = 0;
};

/// A label and short items, several to a line.
struct ItemList {
  Spans label;
  std::vector<Spans> items;
  std::size_t indent = 0;
  std::size_t overhang = 0;  ///< Columns that count as part of the label when the items are laid out.
};

/// What happens to a column when its table is wider than RenderOptions::width.
enum class Fit : std::uint8_t {
  normal,         ///< It may move to a second table below the first.
  with_previous,  ///< The same, but together with the column before it.
  key,            ///< It identifies the row, so a second table repeats it. The first column is always a key.
  list,           ///< Its cells may wrap, and it may move to a second table.
  text,           ///< Its cells may wrap, or move below their rows.
};

struct Column {
  std::string title;
  Align align = Align::left;
  std::size_t max_width = 0;  ///< The text renderer truncates longer cells, unless it has a width. 0: no limit.
  Fit fit = Fit::normal;
};

struct TableBlock {
  std::vector<Column> columns;
  std::vector<std::vector<Spans>> rows;  ///< One cell for each column.
  std::size_t indent = 0;
};

using Block = std::variant<Blank, Heading, Line, Paragraph, ItemList, TableBlock>;

/// Gets the blocks of a document in order. A renderer is a BlockVisitor, so no document has to be held in memory.
/// The functions may throw std::bad_alloc, and nothing else.
class BlockVisitor {
 public:
  virtual ~BlockVisitor() = default;
  /// `id` is a stable name, such as "topics". Sections without blocks are left out.
  virtual void section(std::string_view id) = 0;
  virtual void block(const Block& block) = 0;
};

/// A document in memory. Fill it with compose(), and change it as you like before you render it.
struct Document final : BlockVisitor {
  struct Section {
    std::string id;
    std::vector<Block> blocks;
  };
  std::vector<Section> sections;

  void section(std::string_view id) override;
  void block(const Block& block) override;
};

}  // namespace kparse::analysis
