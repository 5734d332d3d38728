// SPDX-License-Identifier: MIT
// A Summary as JSON. A struct is an object, a pair and every container are lists, an enum is its number, and an empty
// optional is null. A string with bytes other than printable ASCII is {"base64": "..."}.
//
// `kparse merge` cannot read this JSON. It reads only the binary file that `report --save` writes (part_file.cpp).
#include <algorithm>
#include <optional>
#include <type_traits>
#include <utility>

#include "analysis/findings/report_form.h"
#include "analysis/render/guard.h"
#include "analysis/render/json_renderer.h"
#include "analysis/saved/stored.h"
#include "kparse/version.h"

namespace kparse::analysis {
namespace {

class Saver {
 public:
  /// `sparse` leaves out the zeros of a timeline's buckets, which would be most of a large cluster's summary.
  Saver(FieldVisitor& to, bool sparse) noexcept : to_(to), sparse_(sparse) {}

  void save(std::string_view name, const std::string& text) {
    if (std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; }))
      return to_.field({name, FieldType::text, std::string_view(text)});
    to_.begin(name, Nesting::object);
    to_.field({"base64", FieldType::binary, std::string_view(text)});
    to_.end(Nesting::object);
  }
  void save(std::string_view name, const RuleInfo* rule) {
    to_.field({name, FieldType::text, rule != nullptr ? rule->id : std::string_view()});
  }
  void save(std::string_view name, const timeline::Counts& counts) {
    to_.begin(name, Nesting::object);
    each_member(counts, [this](std::string_view member_name, auto number) {
      if (number != 0 || !sparse_) this->save(member_name, number);
    });
    to_.end(Nesting::object);
  }
  void save(std::string_view name, const Finding& finding) {
    Finding stored = finding;
    remove_content(stored);
    save_members(name, stored);
  }
  void save(std::string_view name, const trace::TraceSeen& seen) {
    if (seen.marks.empty()) return save_members(name, seen);
    trace::TraceSeen stored = seen;
    for (std::size_t i = 0; i < stored.marks.size(); ++i) stored.marks[i] = '#' + std::to_string(i + 1);
    save_members(name, stored);
  }
  template <class T>
  void save(std::string_view name, const std::optional<T>& value) {
    value ? save(name, *value) : to_.field({name, FieldType::text, {}});
  }
  template <class First, class Second>
  void save(std::string_view name, const std::pair<First, Second>& pair) {
    to_.begin(name, Nesting::list);
    save({}, pair.first);
    save({}, pair.second);
    to_.end(Nesting::list);
  }
  template <class T>
  void save(std::string_view name, const T& value) {
    if constexpr (std::is_same_v<T, bool>) {
      to_.field({name, FieldType::boolean, value});
    } else if constexpr (std::is_signed_v<T>) {
      to_.field({name, FieldType::integer, std::int64_t{value}});
    } else if constexpr (std::is_unsigned_v<T> || std::is_enum_v<T>) {
      to_.field({name, FieldType::count, static_cast<std::uint64_t>(value)});
    } else if constexpr (HasForm<T>) {
      save(name, Stored<T>::form_of(value));
    } else if constexpr (HasMembers<T>) {
      save_members(name, value);
    } else {
      // Lists of rows are streamed, so that the text is never in memory as a whole.
      const Nesting nesting = HasMembers<typename T::value_type> ? Nesting::stream : Nesting::list;
      to_.begin(name, nesting);
      for (const auto& item : value) save({}, item);
      to_.end(nesting);
    }
  }
  /// For each_member(). A lambda would be compiled again for each struct.
  template <class T>
  void operator()(std::string_view name, const T& member) {
    save(name, member);
  }

 private:
  template <class T>
  void save_members(std::string_view name, const T& value) {
    to_.begin(name, Nesting::object);
    each_member(value, *this);
    to_.end(Nesting::object);
  }

  FieldVisitor& to_;
  bool sparse_;
};

}  // namespace

Status Summary::serialize(Output& out) const noexcept {
  return guarded([&] {
    JsonRenderer json(out);
    json.begin({}, Nesting::object);
    json.field({"kparseSummary", FieldType::integer, std::int64_t{format_version}});
    json.field({"kparse", FieldType::text, std::string_view(KPARSE_VERSION_STRING)});
    json.field({"withoutRecordBytes", FieldType::boolean, true});
    Saver(json, timeline && timeline->topics.size() > 100).save("summary", *this);
    json.end(Nesting::object);
    out.flush();
    return Status();
  });
}

}  // namespace kparse::analysis
