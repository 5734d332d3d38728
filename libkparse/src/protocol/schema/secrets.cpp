// SPDX-License-Identifier: MIT
#include "protocol/schema/secrets.h"

#include <algorithm>

#include "protocol/schema/field_class.h"
#include "protocol/schema/secret_names.h"
#include "protocol/schema/tables.h"

namespace kparse {
namespace {

constexpr std::string_view config_separators = "._-";

bool is_capital(char c) noexcept { return c >= 'A' && c <= 'Z'; }

/// The start of `name` that spells `word` in any case and with any separators, or "".
std::string_view spelling_at_start(std::string_view name, std::string_view word) noexcept {
  std::size_t at = 0;
  for (const char wanted : word) {
    if (at == name.size()) return {};
    const char c = name[at];
    if (wanted != '.' && wanted != (is_capital(c) ? c - 'A' + 'a' : c)) return {};
    if (wanted != '.' || config_separators.find(c) != std::string_view::npos) ++at;
  }
  return name.substr(0, at);
}

bool has_mixed_case(std::string_view text) noexcept {
  return std::ranges::any_of(text, is_capital) &&
         std::ranges::any_of(text, [](char c) { return c >= 'a' && c <= 'z'; });
}

bool is_log_level(std::string_view value) noexcept { return std::ranges::count(log_levels, value) > 0; }

bool has_last_word(std::string_view name, std::string_view word) noexcept {
  if (name.size() <= word.size()) return false;
  const std::size_t at = name.size() - word.size();
  const bool starts_word = config_separators.find(name[at - 1]) != std::string_view::npos ||
                           (is_capital(name[at]) && !is_capital(name[at - 1]));
  return starts_word && !spelling_at_start(name.substr(at), word).empty();
}

}  // namespace

FieldClass class_of(NodeId node) noexcept { return tables::field_classes[node]; }

bool is_secret_config(std::string_view name, std::string_view value) noexcept {
  for (; !name.empty(); name.remove_prefix(1)) {
    for (const std::string_view word : secret_config_words) {
      const std::string_view found = spelling_at_start(name, word);
      // Loggers are named after classes. Elsewhere, "DEBUG" may be a poor password.
      if (!found.empty() && !(has_mixed_case(found) && is_log_level(value))) return true;
    }
  }
  return false;
}

bool only_describes_secret(std::string_view name, std::string_view value) noexcept {
  constexpr std::string_view endings[] = {"url",     "uri",       "endpoint", "class",       "provider", "source",
                                          "type",    "algorithm", "file",     "path",        "location", "ms",
                                          "seconds", "enable",    "enabled",  "certificates"};
  if (!spelling_at_start(name, "password.encoder.").empty()) return !has_last_word(name, "secret");
  return (is_log_level(value) && has_mixed_case(name)) ||
         std::ranges::any_of(endings, [name](std::string_view word) { return has_last_word(name, word); });
}

bool may_hold_secrets(const Message& message) noexcept {
  const auto rows = fields().subspan(message.root, field(message.root).below + 1U);
  return message.name.starts_with("Envelope") ||
         std::ranges::any_of(rows, [](const Field& f) { return f.secret || f.mark == Mark::config_value; });
}

bool may_hold_secrets(const Message& message, Bytes bytes) noexcept {
  const std::string_view start = text(bytes).substr(0, bytes_that_show_secrets);
  if (message.name == "FetchResponse") {
    // The id follows the compact length of a list of one topic. Other fields can be as many zeros.
    const std::size_t id = start.find(metadata_log_id, 1);
    return start.find(metadata_log_name) != start.npos || (id != start.npos && start[id - 1] == 2);
  }
  return message.name == "FetchSnapshotResponse" || may_hold_secrets(message);
}

std::string_view client_id_without_secrets(const Api* api, std::string_view client_id) noexcept {
  const std::size_t zero = client_id.find('\0');
  const bool may_leak =
      zero != client_id.npos && api != nullptr && api->request != nullptr && may_hold_secrets(*api->request);
  return may_leak ? client_id.substr(0, zero) : client_id;
}

}  // namespace kparse
