// SPDX-License-Identifier: MIT
// A diagnosis as text and as JSON.
#include <algorithm>

#include "checks/diagnose/diagnoser.h"

namespace kparse {
namespace {

std::string spaced(std::string_view hex) {
  std::string text;
  for (std::size_t at = 0; at < hex.size(); at += 2) (text += at == 0 ? "" : " ") += hex.substr(at, 2);
  return text;
}

std::string advice_of(const Mistake& m) {
  if (m.kind == "unexplained") return "decoding stopped here";
  if (!m.expected.empty()) return (m.length == 0 ? "insert " : "should be ") + spaced(m.expected);
  const bool surplus =
      m.kind.starts_with("extra-") || (m.kind == "other-version" && m.excerpt.find('*') == std::string::npos);
  return surplus && m.length > 0 ? "remove " + std::to_string(m.length) + (m.length == 1 ? " byte" : " bytes") : "here";
}

}  // namespace

std::string excerpt_text(const Mistake& m) {
  // A stored summary may have any numbers.
  const std::size_t shown = m.excerpt.size() / 2;
  const auto first = static_cast<std::size_t>(std::min<std::uint64_t>(m.offset - m.excerpt_offset, shown));
  const auto marked = static_cast<std::size_t>(std::min<std::uint64_t>(m.length, shown - first));
  const std::string margin = std::to_string(m.excerpt_offset);
  std::string marks(3 * first + (marked == 0 ? 0 : 1), ' ');
  marks += marked == 0 ? "^" : spaced(std::string(2 * marked, '^'));
  return m.field + ", at byte " + std::to_string(m.offset) + (m.decompressed ? " of the decompressed records" : "") +
         ":\n  " + margin + " | " + spaced(m.excerpt) + "\n  " + std::string(margin.size(), ' ') + " |" + marks + ' ' +
         advice_of(m) + '\n';
}

namespace diagnose {

std::vector<Mistake> Diagnosis::located_mistakes() const {
  std::vector<Mistake> located = mistakes;
  if (locate_first) locate_first(located.front());
  return located;
}

std::string Diagnosis::subject() const {
  if (message == nullptr) return "Batch";
  const bool response = message->kind == Kind::response;
  const std::string_view name =
      response || message->kind == Kind::request ? find_api(message->api_key)->name : message->name;
  return std::string(name) + " v" + std::to_string(version) + (response ? " response" : "");
}

std::string Diagnosis::text() const {
  constexpr std::size_t named_fields = 2;
  std::string all = mistakes.size() > 1 ? "one of these mistakes fits: " : "";
  for (const Mistake& m : mistakes) {
    if (mistakes.size() > 1)
      all += (&m == mistakes.data() ? "(" : "; (") + std::to_string(&m - mistakes.data() + 1) + ") ";
    all += m.message;
    for (std::size_t i = 0; i < std::min(m.other_fields.size(), named_fields); ++i)
      (all += i == 0 ? ", or the same in " : " or ") += m.other_fields[i];
    if (m.other_fields.size() > named_fields) all += " or elsewhere";
  }
  return all + '.';
}

void write_mistakes(JsonWriter& out, const std::vector<Mistake>& mistakes) noexcept {
  out.begin_array();
  for (const Mistake& mistake : mistakes) {
    out.begin_object();
    each_member(mistake, [&out]<class T>(std::string_view name, const T& value) {
      out.key(name);
      if constexpr (std::is_same_v<T, std::string>) {
        out.string(value);
      } else if constexpr (std::is_same_v<T, bool>) {
        out.boolean(value);
      } else if constexpr (std::is_same_v<T, std::uint64_t>) {
        out.unsigned_integer(value);
      } else {
        out.begin_array();
        for (const std::string& item : value) out.string(item);
        out.end_array();
      }
    });
    out.end_object();
  }
  out.end_array();
}

}  // namespace diagnose
}  // namespace kparse
