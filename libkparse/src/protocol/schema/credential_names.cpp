// SPDX-License-Identifier: MIT
#include "protocol/schema/credential_names.h"

#include <algorithm>
#include <array>
#include <span>

#include "base/support/ascii.h"
#include "protocol/schema/credentials.h"
#include "protocol/schema/secret_names.h"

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

/// Where the end of `name` spells `word` in any case and with any separators, or npos.
std::size_t spelling_at_end(std::string_view name, std::string_view word) noexcept {
  std::size_t at = name.size();
  for (auto wanted = word.rbegin(); wanted != word.rend(); ++wanted) {
    if (at == 0 || (*wanted != '.' && *wanted != to_lower(name[at - 1]))) return std::string_view::npos;
    if (*wanted != '.' || config_separators.find(name[at - 1]) != std::string_view::npos) --at;
  }
  return at;
}

bool ends_in_any(std::string_view name, std::span<const std::string_view> words) noexcept {
  return std::ranges::any_of(words, [name](auto word) { return spelling_at_end(name, word) != name.npos; });
}

/// For each last letter, a bit for each letter that precedes it in an ending. Most headers need no other test.
constexpr std::array<std::uint32_t, 32> last_two_letters = [] {
  std::array<std::uint32_t, 32> table{};
  for (const std::string_view word : credential_endings) table[word.back() & 31] |= 1U << (word[word.size() - 2] & 31);
  return table;
}();

/// Likewise, for the starts of the secret words.
constexpr std::array<std::uint32_t, 32> first_two_letters = [] {
  std::array<std::uint32_t, 32> table{};
  for (const std::string_view word : secret_config_words)
    table[word[0] & 31] |= word[1] == '.' ? UINT32_MAX : 1U << (word[1] & 31);
  return table;
}();

bool has_secret_word(std::string_view name, std::string_view value) noexcept {
  for (; name.size() > 1; name.remove_prefix(1)) {
    if ((first_two_letters[name[0] & 31] >> (name[1] & 31) & 1U) == 0) continue;
    for (const std::string_view word : secret_config_words) {
      const std::string_view found = spelling_at_start(name, word);
      // Loggers are named after classes. Elsewhere, "DEBUG" may be a poor password.
      if (!found.empty() && !(has_mixed_case(found) && is_log_level(value))) return true;
    }
  }
  return false;
}

bool is_logger(std::string_view name, std::string_view value) noexcept {
  return is_log_level(value) && has_mixed_case(name);
}

}  // namespace

bool is_credential_name(std::string_view name) noexcept {
  if (name.size() < 2 || (last_two_letters[name.back() & 31] >> (name[name.size() - 2] & 31) & 1) == 0) return false;
  return ends_in_any(name, credential_endings) && !ends_in_any(name, harmless_endings);
}

bool is_signature_name(std::string_view name) noexcept { return ends_in_any(name, signature_endings); }

bool is_http_credential_name(std::string_view name) noexcept { return ends_in_any(name, http_endings); }

bool has_credential_word(std::string_view text) noexcept {
  if (has_secret_word(text, {})) return true;
  for (; !text.empty(); text.remove_suffix(1))
    if (is_credential_name(text)) return true;
  return false;
}

bool is_credential_config(std::string_view name) noexcept {
  return is_secret_config(name, {}) && !only_describes_secret(name, {});
}

bool is_secret_config(std::string_view name, std::string_view value) noexcept {
  const bool ends_in_secret = (is_credential_name(name) || has_last_word(name, "pass")) && !is_log_level(value);
  return ends_in_secret || (has_secret_word(name, value) && !ends_in_any(name, harmless_configs)) ||
         holds_credential(value, Forms::likely);
}

bool only_describes_secret(std::string_view name, std::string_view value) noexcept {
  if (holds_credential(value, Forms::likely)) return false;
  if (!spelling_at_start(name, "password.encoder.").empty()) return !has_last_word(name, "secret");
  return is_logger(name, value) ||
         std::ranges::any_of(describing_words, [name](std::string_view word) { return has_last_word(name, word); });
}

bool is_secret_header(std::string_view name, std::string_view value) noexcept {
  // Spring maps the name of each other header to a Java class, which looks like an assignment.
  const Forms forms = name == "spring_json_header_types" ? Forms::certain : Forms::likely;
  return !value.empty() && (is_credential_name(name) || holds_credential(value, forms));
}

}  // namespace kparse
