// SPDX-License-Identifier: MIT
// Marks the topic names that no message stated for their ids. Data formats get `nameInferred` beside the topic, and
// text gets one note.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>

#include "kparse/analysis/fields.h"
#include "kparse/analysis/topics.h"

namespace kparse::analysis {

class Fields;
class Page;

/// Results join a topic's id with its name, so the mark goes by name, and is also on what messages stated by name.
struct InferredNames {
  std::set<std::string, std::less<>> names;

  InferredNames() = default;
  /// From Summary::inferred_names.
  explicit InferredNames(const TopicNames& by_id);

  /// The sentence that lists them, or "" if there are none. It may have any bytes.
  [[nodiscard]] std::string note() const;
};

/// These two add nothing if there are no names.
void describe(Fields& f, const InferredNames& inferred);
void compose(Page& page, const InferredNames& inferred);

/// Passes fields on, and adds `nameInferred` to each object whose `topic` has an inferred name.
class InferredMarks final : public FieldVisitor {
 public:
  enum class As : std::uint8_t {
    member,  ///< Only where it is true.
    column,  ///< At the end of each outermost object, for formats with fixed columns.
  };

  /// `next` and `inferred` must outlive it.
  InferredMarks(FieldVisitor& next, const InferredNames& inferred, As as = As::member) noexcept
      : next_(next), inferred_(inferred), as_(as) {}

  void field(const ResultField& field) override;
  void begin(std::string_view name, Nesting nesting) override;
  void end(Nesting nesting) override;

 private:
  FieldVisitor& next_;
  const InferredNames& inferred_;
  const As as_;
  int depth_ = 0;
  bool in_row_ = false;  ///< The outermost object has had an inferred name.
};

}  // namespace kparse::analysis
