// SPDX-License-Identifier: MIT
#include "analysis/render/fitted_table.h"

#include <algorithm>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "analysis/render/reflow.h"
#include "kparse/analysis/output.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t column_gap = 2;
/// Text in a narrower column is hard to read. The last column tends to have the longest text.
constexpr std::size_t narrowest_inner_column = 20;
constexpr std::size_t narrowest_last_column = 28;

using ColumnIndexes = std::vector<std::size_t>;

/// One of the tables that a wide table is printed as.
struct TablePart {
  ColumnIndexes columns;
  ColumnIndexes below = {};  ///< Text columns that follow each row on a line of their own.
};

class TableFitter {
 public:
  TableFitter(const Table& table, std::size_t indent, std::size_t width)
      : table_(table), indent_(std::min(indent, width)), width_(width) {
    for (std::size_t i = 0; i < table.columns().size(); ++i) natural_.push_back(widest_cell(i, std::string::npos));
    least_ = natural_;
    if (total(all_columns(), natural_) <= width_) return;
    for (std::size_t i = 0; i < natural_.size(); ++i) {
      if (wraps(i)) {
        const std::size_t narrowest = i + 1 < natural_.size() ? narrowest_inner_column : narrowest_last_column;
        least_[i] = std::min(natural_[i], std::max(narrowest, widest_text_phrase(i)));
      } else {
        least_[i] = natural_[i] = widest_cell(i, width_ / 2);
      }
    }
    // Key columns cannot make way, so the names that leave them no room get lines of their own.
    if (const std::size_t needed = total(key_columns(), least_); needed > width_ && needed - width_ < least_[0])
      least_[0] = natural_[0] = widest_cell(0, least_[0] - (needed - width_));
  }

  void print(Output& out, const Painter& paint, Overflow overflow) const {
    bool first = true;
    for (const TablePart& part : parts(overflow)) {
      if (!std::exchange(first, false)) out.write('\n');
      const std::vector<std::size_t> widths = widths_of(part.columns);
      std::vector<std::string> titles;
      for (const Column& column : table_.columns()) titles.push_back(paint(Style::dim, column.title));
      if (std::ranges::any_of(part.columns, [&](std::size_t i) { return !titles[i].empty(); }))
        out.write(row_text(part.columns, widths, titles));
      for (const std::vector<std::string>& cells : table_.rows())
        out.write(row_text(part.columns, widths, cells) + text_below(part.below, cells, paint));
    }
  }

 private:
  [[nodiscard]] Fit fit_of(std::size_t column) const { return column == 0 ? Fit::key : table_.columns()[column].fit; }

  [[nodiscard]] bool wraps(std::size_t column) const {
    return fit_of(column) == Fit::list || fit_of(column) == Fit::text;
  }

  [[nodiscard]] ColumnIndexes all_columns() const {
    ColumnIndexes columns(natural_.size());
    std::iota(columns.begin(), columns.end(), 0);
    return columns;
  }

  [[nodiscard]] ColumnIndexes key_columns() const {
    ColumnIndexes keys = all_columns();
    std::erase_if(keys, [this](std::size_t i) { return fit_of(i) != Fit::key; });
    return keys;
  }

  /// Cells that are wider than `limit` do not count.
  [[nodiscard]] std::size_t widest_cell(std::size_t column, std::size_t limit) const {
    std::size_t widest = width_of(table_.columns()[column].title);
    for (const std::vector<std::string>& cells : table_.rows())
      if (const std::size_t width = width_of(cells[column]); width <= limit) widest = std::max(widest, width);
    return widest;
  }

  [[nodiscard]] std::size_t widest_text_phrase(std::size_t column) const {
    std::size_t widest = width_of(table_.columns()[column].title);
    for (const std::vector<std::string>& cells : table_.rows()) widest = std::max(widest, widest_phrase(cells[column]));
    return widest;
  }

  [[nodiscard]] std::size_t total(const ColumnIndexes& columns, const std::vector<std::size_t>& widths) const {
    std::size_t sum = indent_;
    for (const std::size_t i : columns) sum += widths[i] + (i == 0 ? 0 : column_gap);
    return sum;
  }

  [[nodiscard]] bool fits(const ColumnIndexes& columns) const { return total(columns, least_) <= width_; }

  /// Text columns share the room that the others leave.
  [[nodiscard]] std::vector<std::size_t> widths_of(const ColumnIndexes& columns) const {
    std::vector<std::size_t> widths = least_;
    std::size_t spare = width_ - std::min(width_, total(columns, least_));
    for (const std::size_t i : columns) {
      const std::size_t more = std::min(spare, natural_[i] - least_[i]);
      widths[i] += more;
      spare -= more;
    }
    return widths;
  }

  [[nodiscard]] TablePart as_one_table() const {
    TablePart part{all_columns()};
    while (!part.columns.empty() && !fits(part.columns) && fit_of(part.columns.back()) == Fit::text) {
      part.below.insert(part.below.begin(), part.columns.back());
      part.columns.pop_back();
    }
    return part;
  }

  [[nodiscard]] bool has_values(std::size_t column) const {
    return std::ranges::any_of(table_.rows(), [column](const std::vector<std::string>& cells) {
      return !cells[column].empty() && cells[column] != "–";
    });
  }

  void drop_columns(ColumnIndexes& columns) const {
    for (const bool with_values : {false, true}) {
      for (std::size_t i = natural_.size(); i > 0 && !fits(columns); --i)
        if (fit_of(i - 1) != Fit::key && has_values(i - 1) == with_values) std::erase(columns, i - 1);
    }
  }

  [[nodiscard]] std::vector<TablePart> parts(Overflow overflow) const {
    TablePart whole = as_one_table();
    if (overflow == Overflow::drop) drop_columns(whole.columns);
    if (overflow == Overflow::drop || fits(whole.columns)) return {std::move(whole)};
    const ColumnIndexes keys = key_columns();
    const auto joined = [](ColumnIndexes columns, std::size_t begin, std::size_t end) {
      for (std::size_t i = begin; i < end; ++i) columns.insert(std::ranges::upper_bound(columns, i), i);
      return columns;
    };
    std::vector<TablePart> parts{{keys}};
    for (std::size_t begin = 0, end = 1; begin < natural_.size(); begin = end++) {
      if (fit_of(begin) == Fit::key) continue;
      while (end < natural_.size() && fit_of(end) == Fit::with_previous && fits(joined(keys, begin, end + 1))) ++end;
      if (parts.back().columns != keys && !fits(joined(parts.back().columns, begin, end))) parts.push_back({keys});
      parts.back().columns = joined(parts.back().columns, begin, end);
    }
    return parts;
  }

  /// Appends `text` at column `start` of the last line, or of a new line if that place is taken.
  void place(std::string& lines, std::size_t& used, std::size_t start, const std::string& text) const {
    const std::size_t width = width_of(text);
    start = std::min(start, width_ - std::min(width_, width));
    if (used > 0 && used + column_gap > start) {
      lines += '\n';
      used = 0;
    }
    lines.append(start - used, ' ').append(text);
    used = start + width;
  }

  [[nodiscard]] std::string row_text(const ColumnIndexes& columns, const std::vector<std::size_t>& widths,
                                     const std::vector<std::string>& cells) const {
    std::vector<std::vector<std::string>> wrapped_cells(cells.size());
    std::size_t height = 1;
    for (const std::size_t i : columns) {
      const std::size_t room = std::min(wraps(i) ? widths[i] : width_, width_ - indent_);
      wrapped_cells[i] = reflow(cells[i], room, room);
      height = std::max(height, wrapped_cells[i].size());
    }
    std::string lines;
    for (std::size_t line = 0; line < height; ++line) {
      std::size_t used = 0;
      std::size_t start = indent_;
      for (const std::size_t i : columns) {
        if (line < wrapped_cells[i].size() && !wrapped_cells[i][line].empty()) {
          const std::string& text = wrapped_cells[i][line];
          const bool right = table_.columns()[i].align == Align::right;
          place(lines, used, start + (right ? widths[i] - std::min(widths[i], width_of(text)) : 0), text);
        }
        start += widths[i] + column_gap;
      }
      lines.erase(lines.find_last_not_of(' ') + 1);
      lines += '\n';
    }
    return lines;
  }

  [[nodiscard]] std::string text_below(const ColumnIndexes& columns, const std::vector<std::string>& cells,
                                       const Painter& paint) const {
    std::string text;
    for (const std::size_t i : columns) {
      if (cells[i].empty()) continue;
      const std::string& title = table_.columns()[i].title;
      if (!text.empty()) text += " · ";
      if (!title.empty()) text += paint(Style::dim, title + ":") + " ";
      text += cells[i];
    }
    return text.empty() ? text : hanging(std::string(indent_ + 4, ' '), text, indent_ + 6, width_);
  }

  const Table& table_;
  std::size_t indent_;
  std::size_t width_;
  std::vector<std::size_t> natural_;  ///< The width of each column if there is room.
  std::vector<std::size_t> least_;    ///< The width that it can shrink to.
};

}  // namespace

void print_fitted(const Table& table, Output& out, const Painter& paint, std::size_t indent, std::size_t width,
                  Overflow overflow) {
  TableFitter(table, indent, width).print(out, paint, overflow);
}

}  // namespace kparse::analysis
