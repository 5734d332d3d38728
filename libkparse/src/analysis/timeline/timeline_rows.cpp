// SPDX-License-Identifier: MIT
// The series of the timeline as flat rows.
#include <algorithm>
#include <array>
#include <string>
#include <variant>

#include "analysis/timeline/timeline_view.h"

namespace kparse::analysis::timeline {
namespace {

/// Takes the fields of describe_all_series(), and repeats the name and the labels of a series with each of its values.
class SeriesRows final : public FieldVisitor {
 public:
  SeriesRows(Fields& to, std::int64_t start_ns, std::int64_t step_ns) noexcept
      : to_(to), start_ns_(start_ns), step_ns_(step_ns) {}

  void begin(std::string_view name, Nesting /*nesting*/) override {
    if (!name.empty()) return;
    bucket_ = 0;
    for (Label& label : labels_) label.field.value = {};
  }
  void end(Nesting /*nesting*/) override {}
  void field(const ResultField& field) override {
    if (field.name.empty()) return add_row(field.value);
    const std::string_view name = field.name == "topicLabel" ? "topic" : field.name;
    auto* const label = std::ranges::find(labels_, name, [](const Label& l) { return l.field.name; });
    if (label == labels_.end()) return;
    const auto* const text = std::get_if<std::string_view>(&field.value);
    label->field.value = text != nullptr ? ResultField::Value(std::string_view(label->text = *text)) : field.value;
  }

 private:
  struct Label {
    ResultField field;
    std::string text = {};
  };

  void add_row(const ResultField::Value& value) {
    const auto* const count = std::get_if<std::uint64_t>(&value);
    to_.object({}, [&] {
      to_.time("time", start_ns_ + bucket_++ * step_ns_);
      to_.integer("stepMs", step_ns_ / 1'000'000);
      for (const Label& label : labels_) to_.add(label.field.name, label.field.type, label.field.value);
      to_.add("value", FieldType::number, count != nullptr ? static_cast<double>(*count) : value);
    });
  }

  Fields& to_;
  const std::int64_t start_ns_, step_ns_;
  std::int64_t bucket_ = 0;
  std::array<Label, 10> labels_ = {{{{"name", FieldType::text, {}}},
                                    {{"unit", FieldType::text, {}}},
                                    {{"role", FieldType::text, {}}},
                                    {{"address", FieldType::text, {}}},
                                    {{"broker", FieldType::integer, {}}},
                                    {{"api", FieldType::text, {}}},
                                    {{"topic", FieldType::text, {}}},
                                    {{"topicId", FieldType::text, {}}},
                                    {{"group", FieldType::text, {}}},
                                    {{"upToMs", FieldType::milliseconds, {}}}}};
};

}  // namespace

// Columns (Arrow tables): `time` is in microseconds, and `time_ns` gives it exactly, as nanoseconds since 1970.
// Columns (kparse.timeline): There is a row for each time step of each
// [series in the report's timeline](json-members.md#timeline). In a row of totals, the label columns, such as `broker`
// and `topic`, are null.
void describe_rows(Fields& f, const View& view) {
  SeriesRows rows(f, view.start_ns(), view.timeline.step_ns());
  const std::vector<std::string> captures;
  Fields series(rows, captures);
  describe_all_series(series, view);
}

void describe_columns(Fields& f) { SeriesRows(f, 0, 0).field({}); }

}  // namespace kparse::analysis::timeline
