// SPDX-License-Identifier: MIT
// Sources: Connect's KafkaConfigBackingStore and KafkaStatusBackingStore, Spring Cloud Stream's EmbeddedHeaderUtils,
// the JSON format of CloudEvents, and the wire formats of schema registries.
#include "protocol/schema/value_credentials.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/support/ascii.h"
#include "base/wire/find_pair.h"
#include "base/wire/json_scan.h"
#include "base/wire/utf8.h"

namespace kparse {
namespace {

/// The first byte and the size of the prefixes of Confluent's ids, Apicurio's ids, Confluent's GUIDs, and Glue.
constexpr std::array<std::pair<char, std::size_t>, 4> schema_prefixes{{{0, 5}, {0, 9}, {1, 17}, {3, 18}}};

/// Only JSON counts, because the other formats are binary.
std::string_view after_schema_prefix(std::string_view data) noexcept {
  if (data.empty() || data[0] >= ' ') return data;
  for (const auto& [first, size] : schema_prefixes)
    if (data.size() > size && data[0] == first && (data[size] == '{' || data[size] == '[')) return data.substr(size);
  return data;
}

class ValueSearch {
 public:
  ValueSearch(std::string_view value, const CredentialFound& found) noexcept : value_(value), found_(found) {}

  void run(std::string_view key) const {
    const std::string_view payload = value_.starts_with('\xff') ? after_spring_headers() : after_schema_prefix(value_);
    if (payload.starts_with('{')) json_headers(payload);
    search(payload, forms_in_value(key, payload));
  }

  void run_on_key() const { search(after_schema_prefix(value_), Forms::certain); }

 private:
  void search(std::string_view payload, Forms forms) const {
    if (!holds_credential(payload, forms) || !printable_lines(payload)) return;
    find_credentials(payload, forms, [&](std::size_t at, std::size_t size) { report(payload.substr(at, size)); });
  }

  void report(std::string_view part) const {
    found_(static_cast<std::size_t>(part.data() - value_.data()), part.size());
  }

  /// The quotation marks stay, so that the value keeps its layout.
  void header(std::string_view name, std::string_view json) const {
    if (json.size() < 2 || !json.starts_with('"') || !json.ends_with('"')) return;
    const std::string_view content = json.substr(1, json.size() - 2);
    if (is_secret_header(name, content)) report(content);
  }

  /// After 0xff and a count, each header has a name and a JSON value, with lengths of one and four bytes.
  [[nodiscard]] std::string_view after_spring_headers() const {
    if (value_.size() < 2) return {};
    std::string_view rest = value_.substr(2);
    for (int count = bytes_of(value_)[1]; count > 0; --count) {
      const std::size_t start = rest.empty() ? 1 : 1 + std::size_t{bytes_of(rest)[0]} + 4;
      if (start > rest.size()) return {};
      const std::size_t size = load_be<std::uint32_t>(&bytes_of(rest)[start - 4]);
      if (size > rest.size() - start) return {};
      header(rest.substr(1, start - 5), rest.substr(start, size));
      rest.remove_prefix(start + size);
    }
    return rest;
  }

  /// The attributes of a structured CloudEvent, and the first member of {"headers":{...},...}.
  void json_headers(std::string_view json) const {
    constexpr std::string_view wrapper = R"({"headers":)";
    const bool is_event = has_pair(bytes_of(json), 'p', 'v') && contains(json, "\"specversion\"");
    if (!is_event && !json.starts_with(wrapper)) return;
    JsonMembers members(bytes_of(is_event ? json : json.substr(wrapper.size())));
    for (JsonMember member; members.next(member);)
      if (member.name != "data") header(member.name, member.value);
  }

  std::string_view value_;
  const CredentialFound& found_;
};

}  // namespace

Forms forms_in_value(std::string_view key, std::string_view value) noexcept {
  if (!value.starts_with('{')) return Forms::certain;
  if ((key.starts_with("connector-") || key.starts_with("task-")) && contains(value, "\"properties\""))
    return Forms::connect_config;
  // A failed connector's status has the stack trace of its exception.
  if (key.starts_with("status-") && contains(value, "\"trace\"")) return Forms::likely;
  return key == "session-key" && contains(value, "\"algorithm\"") ? Forms::connect_session : Forms::certain;
}

void find_value_credentials(std::string_view key, std::string_view value, const CredentialFound& found) {
  ValueSearch(value, found).run(key);
}

bool value_holds_credential(std::string_view key, std::string_view value) noexcept {
  bool holds = false;
  find_value_credentials(key, value, [&holds](std::size_t, std::size_t) { holds = true; });
  return holds;
}

void find_key_credentials(std::string_view key, const CredentialFound& found) { ValueSearch(key, found).run_on_key(); }

bool key_holds_credential(std::string_view key) noexcept {
  if (key.empty()) return false;
  const std::string_view payload = after_schema_prefix(key);
  return holds_credential(payload, Forms::certain) && printable_lines(payload);
}

bool member_data_holds_credential(const Field& field, Bytes data) noexcept {
  return (field.mark == Mark::metadata || field.mark == Mark::assignment) &&
         holds_credential(text(data), Forms::certain);
}

}  // namespace kparse
