// SPDX-License-Identifier: MIT
#include "analysis/common/inferred_names.h"

#include <ranges>
#include <utility>

#include "analysis/common/describe.h"
#include "analysis/render/page.h"
#include "analysis/render/text.h"
#include "base/support/format.h"

namespace kparse::analysis {

InferredNames::InferredNames(const TopicNames& by_id) {
  for (const auto& [id, name] : by_id) names.insert(name);
}

std::string InferredNames::note() const {
  constexpr std::size_t most = 50;
  if (names.empty()) return "";
  const bool cut = names.size() > most;
  return format_text("Names of topic ids, inferred from the traffic: {}{}",
                     join_text(names | std::views::take(most), ", "),
                     cut ? format_text(" and {} more, which JSON lists", names.size() - most) : "");
}

// JSON (Common members): `nameInferred` is true beside a `topic` whose name was
// [inferred](../record-headers.md#topic-ids) for its id. `inferredNames` lists all such names, which may also be in
// sentences and lists.
void describe(Fields& f, const InferredNames& inferred) {
  if (!inferred.names.empty()) f.texts("inferredNames", inferred.names);
}

void compose(Page& page, const InferredNames& inferred) {
  if (!inferred.names.empty()) page.paragraph(printable(inferred.note()), 0);
}

void InferredMarks::field(const ResultField& field) {
  next_.field(field);
  const auto* const text = std::get_if<std::string_view>(&field.value);
  if (field.name != "topic" || text == nullptr) return;
  // In a table, "orders (cluster 2)" replaces the name. No topic's name has a space.
  if (!inferred_.names.contains(text->substr(0, text->find(" (")))) return;
  if (as_ == As::member) next_.field({"nameInferred", FieldType::boolean, true});
  in_row_ = true;
}

void InferredMarks::begin(std::string_view name, Nesting nesting) {
  ++depth_;
  next_.begin(name, nesting);
}

void InferredMarks::end(Nesting nesting) {
  if (--depth_ == 0 && as_ == As::column)
    next_.field({"nameInferred", FieldType::boolean, std::exchange(in_row_, false)});
  next_.end(nesting);
}

}  // namespace kparse::analysis
