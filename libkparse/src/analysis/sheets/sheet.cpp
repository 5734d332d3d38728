// SPDX-License-Identifier: MIT
#include "analysis/sheets/sheet.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "base/wire/text.h"

namespace kparse::analysis::sheets {
namespace {

std::string_view first_step(std::string_view path) { return path.substr(0, path.find('.')); }

void find_values(const FieldTree& tree, std::string_view path, std::vector<const FieldTree*>& found) {
  if (tree.is_list) {
    for (const FieldTree& item : tree.items) find_values(item, path, found);
  } else if (!path.empty()) {
    const std::string_view step = first_step(path);
    find_values(tree[step], path.substr(std::min(step.size() + 1, path.size())), found);
  } else if (!tree.is_null()) {
    found.push_back(&tree);
  }
}

FieldTree cell_of(const FieldTree& row, const SheetColumn& column) {
  std::vector<const FieldTree*> found;
  // The columns are the same for any number of clusters, so a topic's label replaces its name.
  find_values(row, column.source() == "topic" && row.has("topicLabel") ? "topicLabel" : column.source(), found);
  if (found.empty() && column.omits_zero) return {.type = FieldType::count, .value = std::uint64_t{0}};
  if (found.empty()) return {};
  if (found.size() == 1) return *found.front();
  std::set<std::string> distinct;
  std::string joined;
  for (const FieldTree* item : found)
    if (distinct.insert(item->text()).second) joined.append(distinct.size() > 1 ? ", " : "").append(item->text());
  return {.value = std::move(joined)};
}

}  // namespace

Sheet::Sheet(FieldVisitor& out, std::initializer_list<SheetColumns> parts) : out_(out) {
  for (const SheetColumns part : parts) columns_.insert(columns_.end(), part.begin(), part.end());
  add_row({});
}

void Sheet::write_cell(std::string_view name, const FieldTree& cell) {
  ResultField::Value value = std::visit([](const auto& held) { return ResultField::Value(held); }, cell.value);
  // Six decimals keep the nanoseconds of a duration, and drop the noise of binary fractions.
  if (auto* const number = std::get_if<double>(&value)) *number = std::round(*number * 1e6) / 1e6;
  // One invalid byte would make many programs refuse the whole file.
  std::string clean;
  if (auto* const text = std::get_if<std::string_view>(&value); text != nullptr && !plain_utf8(*text)) {
    clean.resize(clean_utf8_size(text->size()));
    clean.resize(clean_utf8(*text, clean.data()));
    *text = clean;
  }
  out_.field({name, cell.type, value});
}

void Sheet::add_row(std::initializer_list<const FieldTree*> sources, Zeros zeros) {
  out_.begin({}, Nesting::object);
  for (const SheetColumn& column : columns_) {
    const auto* const source =
        std::ranges::find_if(sources, [&](const FieldTree* tree) { return tree->has(first_step(column.source())); });
    FieldTree cell = source != sources.end() ? cell_of(**source, column) : FieldTree();
    if (zeros == Zeros::unknown) cell.forget_zeros();
    write_cell(column.name, cell);
  }
  out_.end(Nesting::object);
}

void Sheet::read_rows(const Description& describe, std::string_view rows, const RowHandler& handle) const {
  std::vector<std::string> paths;
  paths.reserve(columns_.size());
  for (const SheetColumn& column : columns_) paths.push_back(std::string(rows).append(".").append(column.source()));
  read_fields(describe, paths, rows, handle);
}

}  // namespace kparse::analysis::sheets
