// SPDX-License-Identifier: MIT
#include "analysis/sheets/field_tree.h"

#include <algorithm>
#include <utility>

namespace kparse::analysis::sheets {
namespace {

FieldTree::Value owned(std::string_view text) { return std::string(text); }
FieldTree::Value owned(auto value) { return value; }

class TreeBuilder final : public FieldVisitor {
 public:
  TreeBuilder(const std::vector<std::string>& paths, std::string_view rows, const RowHandler& handle)
      : paths_(paths), rows_(rows), handle_(handle), open_(1) {}

  void field(const ResultField& field) override {
    if (skipped_depth_ > 0) return;
    open_.back().tree.add(field.name, field.type, std::visit([](auto value) { return owned(value); }, field.value));
  }

  void begin(std::string_view name, Nesting nesting) override {
    if (skipped_depth_++ > 0) return;
    std::string path = open_.back().path;
    path.append(path.empty() || name.empty() ? "" : ".").append(name);
    if (!is_wanted(path)) return;
    skipped_depth_ = 0;
    Open& inner = open_.emplace_back();
    inner.path = std::move(path);
    inner.tree.name = name;
    inner.tree.is_list = nesting == Nesting::list || nesting == Nesting::stream;
  }

  void end(Nesting /*nesting*/) override {
    if (skipped_depth_ > 0) {
      --skipped_depth_;
      return;
    }
    Open ended = std::move(open_.back());
    open_.pop_back();
    if (open_.back().tree.is_list && ended.path == rows_) return handle_(ended.tree, open_[open_.size() - 2].tree);
    open_.back().tree.items.push_back(std::move(ended.tree));
  }

  [[nodiscard]] FieldTree take() { return std::move(open_.front().tree); }

 private:
  struct Open {
    std::string path;
    FieldTree tree;
  };

  [[nodiscard]] bool is_wanted(std::string_view path) const {
    return std::ranges::any_of(paths_, [path](std::string_view wanted) {
      return wanted.starts_with(path) && (wanted.size() == path.size() || wanted[path.size()] == '.');
    });
  }

  const std::vector<std::string>& paths_;
  const std::string_view rows_;
  const RowHandler& handle_;
  std::vector<Open> open_;
  std::size_t skipped_depth_ = 0;
};

}  // namespace

const FieldTree& FieldTree::operator[](std::string_view member) const {
  static const FieldTree absent;
  const auto found = std::ranges::find(items, member, &FieldTree::name);
  return found != items.end() ? *found : absent;
}

void FieldTree::forget_zeros() {
  if (const auto* const count = std::get_if<std::uint64_t>(&value); count != nullptr && *count == 0)
    value = std::monostate();
  for (FieldTree& item : items) item.forget_zeros();
}

FieldTree read_fields(const Description& describe, const std::vector<std::string>& paths, std::string_view rows,
                      const RowHandler& handle) {
  TreeBuilder builder(paths, rows, handle);
  describe(builder);
  return builder.take();
}

}  // namespace kparse::analysis::sheets
