// SPDX-License-Identifier: MIT
// The reverse of serialize.cpp.
#include <array>
#include <optional>
#include <type_traits>
#include <utility>

#include <rapidjson/error/en.h>

#include "analysis/findings/report_form.h"
#include "analysis/incidents/earlier_releases.h"
#include "analysis/render/guard.h"
#include "analysis/render/text.h"
#include "analysis/saved/consistent.h"
#include "analysis/saved/stored.h"
#include "base/support/format.h"
#include "base/support/json_dom.h"
#include "kparse/convert.h"

namespace kparse::analysis {
namespace {

/// Each load() returns false if the JSON does not fit. A member that is absent keeps its default.
class Loader {
 public:
  /// After a failure: the members around it, such as ".run.inputs".
  [[nodiscard]] const std::string& path() const noexcept { return path_; }

  template <class T>
  bool load(const JsonValue& json, T& value) {
    return read(json, value) && consistent(value);
  }

 private:
  static bool read(const JsonValue& json, std::string& text) {
    if (json.IsString()) {
      text = string_of(&json);
      return true;
    }
    const JsonValue* const encoded = member_of(json, "base64");
    std::optional<std::string> bytes =
        encoded != nullptr && encoded->IsString() ? from_base64(string_of(encoded)) : std::nullopt;
    if (bytes) text = std::move(*bytes);
    return bytes.has_value();
  }
  static bool read(const JsonValue& json, const RuleInfo*& rule) {
    rule = json.IsString() ? find_rule(string_of(&json)) : nullptr;
    return rule != nullptr;
  }
  static bool read(const JsonValue& json, bool& value) {
    value = json.IsTrue();
    return json.IsBool();
  }
  /// Summary::unselected is the only way in which the format could nest without end.
  bool read(const JsonValue& json, Summary& summary) {
    return ++summaries_ <= 2 && json.IsObject() && read_members(json, summary);
  }
  template <class T>
  bool read(const JsonValue& json, std::optional<T>& value) {
    return json.IsNull() || load(json, value.emplace());
  }
  template <class First, class Second>
  bool read(const JsonValue& json, std::pair<First, Second>& pair) {
    return json.IsArray() && json.Size() == 2 && load(json[0], pair.first) && load(json[1], pair.second);
  }
  template <class T, std::size_t size>
  bool read(const JsonValue& json, std::array<T, size>& items) {
    bool good = json.IsArray() && json.Size() <= size;
    for (rapidjson::SizeType i = 0; good && i < json.Size(); ++i) good = load(json[i], items[i]);
    return good;
  }
  template <class Key, class Value, class Less>
  bool read(const JsonValue& json, std::map<Key, Value, Less>& map) {
    return read_items<std::pair<Key, Value>>(json, map);
  }
  template <class T>
  bool read(const JsonValue& json, T& value) {
    if constexpr (std::is_enum_v<T>) {
      std::underlying_type_t<T> number = 0;
      const bool good = read(json, number);
      value = static_cast<T>(number);
      return good;
    } else if constexpr (std::is_signed_v<T>) {
      return json.IsInt64() && assign(json.GetInt64(), value);
    } else if constexpr (std::is_unsigned_v<T>) {
      return json.IsUint64() && assign(json.GetUint64(), value);
    } else if constexpr (HasForm<T>) {
      typename Stored<T>::Form form;
      return load(json, form) && Stored<T>::restore(form, value);
    } else if constexpr (HasMembers<T>) {
      return json.IsObject() && read_members(json, value);
    } else {
      return read_items<typename T::value_type>(json, value);
    }
  }

  template <class From, class To>
  static bool assign(From from, To& to) {
    to = static_cast<To>(from);
    return std::in_range<To>(from);
  }

  template <class Item, class Container>
  bool read_items(const JsonValue& json, Container& items) {
    if (!json.IsArray()) return false;
    for (const JsonValue& element : json.GetArray()) {
      Item item{};
      if (!load(element, item)) return false;
      items.insert(items.end(), std::move(item));
    }
    return items.size() == json.Size();
  }

  /// Loads the members of an object. A lambda would be compiled again for each struct.
  struct Members {
    template <class T>
    void operator()(std::string_view name, T& member) {
      const JsonValue* const found = good ? member_of(json, name) : nullptr;
      if (found == nullptr) return;
      ++known;
      good = loader.load(*found, member);
      if (!good) loader.note(name);
    }

    Loader& loader;
    const JsonValue& json;
    bool good = true;
    rapidjson::SizeType known = 0;
  };

  /// An unknown member is an error, because ignoring it would lose data silently.
  template <class T>
  bool read_members(const JsonValue& json, T& value) {
    Members members{*this, json};
    each_member(value, members);
    if (!members.good || members.known == json.MemberCount()) return members.good;
    note_unknown_member(json, Stored<T>::member_names);
    return false;
  }

  /// `names` are the known members, as in "a, b, c".
  void note_unknown_member(const JsonValue& json, std::string_view names) {
    const std::string known = format_text(", {},", names);
    for (auto member = json.MemberBegin(); member != json.MemberEnd(); ++member) {
      const std::string_view name = string_of(&member->name);
      if (known.find(format_text(", {},", name)) == std::string::npos)
        return note(printable(name.substr(0, 100)) + ", which is an unknown member");
    }
  }

  void note(std::string_view name) { path_ = format_text(".{}{}", name, path_); }

  std::string path_;
  int summaries_ = 0;
};

void migrate_observations(Summary& summary) {
  if (summary.observations) incidents::earlier_releases::migrate(*summary.observations);
  for (Summary& unselected : summary.unselected)
    if (unselected.observations) incidents::earlier_releases::migrate(*unselected.observations);
}

}  // namespace

Status Summary::deserialize(std::string_view text) noexcept {
  return guarded([&]() -> Status {
    JsonDocument json;
    json.Parse<rapidjson::kParseIterativeFlag>(text.data(), text.size());
    if (json.HasParseError()) {
      return {Failure::bad_summary, format_text("not a saved summary, or a truncated one: invalid JSON at byte {}: {}",
                                                json.GetErrorOffset(), GetParseError_En(json.GetParseError()))};
    }
    // RapidJSON takes a null byte for the end of the text, and would ignore the rest.
    if (const std::size_t at = text.find('\0'); at != std::string_view::npos)
      return {Failure::bad_summary, format_text("not a saved summary: invalid JSON at byte {}: a null byte", at)};
    const JsonValue* const version = member_of(json, "kparseSummary");
    if (version == nullptr || !version->IsInt() || version->GetInt() < 1)
      return {Failure::bad_summary, "not a saved summary: it has no version in \"kparseSummary\""};
    if (version->GetInt() > format_version) {
      return {Failure::bad_summary, format_text("the summary has format version {}, and this kparse reads up to {}",
                                                version->GetInt(), format_version)};
    }
    const JsonValue* const content = member_of(json, "summary");
    Summary loaded;
    Loader loader;
    if (content == nullptr || !loader.load(*content, loaded))
      return {Failure::bad_summary, format_text("the summary is damaged at summary{}", loader.path())};
    if (member_of(json, "withoutRecordBytes") == nullptr) remove_unmarked_content(loaded);
    constexpr int version_of_0_7 = 13;
    if (version->GetInt() <= version_of_0_7) migrate_observations(loaded);
    *this = std::move(loaded);
    return {};
  });
}

}  // namespace kparse::analysis
