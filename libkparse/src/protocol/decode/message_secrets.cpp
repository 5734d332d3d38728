// SPDX-License-Identifier: MIT
#include "protocol/decode/message_secrets.h"

#include <algorithm>

#include "kparse/api_key.h"
#include "kparse/node.h"
#include "protocol/decode/misread.h"
#include "protocol/decode/read_fields.h"
#include "protocol/schema/credentials.h"
#include "protocol/schema/field_class.h"
#include "protocol/schema/secrets.h"

namespace kparse {
namespace {

constexpr std::size_t not_in_message = std::string_view::npos;

bool is_word_character(char c) noexcept {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

bool is_config_character(char c) noexcept { return is_word_character(c) || c == '.' || c == '_' || c == '-'; }

std::string_view config_name_at(std::string_view message, std::size_t at) noexcept {
  const std::string_view rest = message.substr(at);
  return rest.substr(0, static_cast<std::size_t>(std::ranges::find_if_not(rest, is_config_character) - rest.begin()));
}

void add_words(std::string_view text, std::size_t min_size, std::vector<std::string>& words) {
  while (!text.empty()) {
    const std::string_view word = text.substr(0, text.find_first_of(" \t\r\n\x01\"'=;,"));
    text.remove_prefix(std::min(text.size(), word.size() + 1));
    if (word.size() >= min_size && word != "username" && word != "required") words.emplace_back(word);
  }
}

/// The bytes at the start of a message that must not be shown.
class SecretMask {
 public:
  SecretMask(std::string_view message, std::size_t limit)
      : message_(message), hidden_(std::min(message.size(), limit)) {}

  void hide_word(std::string_view word) {
    // Messages have this word anyway, so hiding it would give such a password away.
    if (word.empty() || word == "password") return;
    // A short word is part of other words by chance.
    constexpr std::size_t distinctive_size = 6;
    const std::string_view start = message_.substr(0, hidden_.size() + word.size());
    std::size_t hidden_to = 0;
    for (std::size_t at = start.find(word); at < hidden_.size(); at = start.find(word, at + 1)) {
      if (++occurrences_ > most_occurrences) return;
      const std::size_t end = at + word.size();
      const bool inside_word = (at > 0 && is_word_character(message_[at - 1])) ||
                               (end < message_.size() && is_word_character(message_[end]));
      if (word.size() < distinctive_size && inside_word) continue;
      hide(std::max(at, hidden_to), end);
      hidden_to = end;
    }
  }

  /// The wording of Kafka's ConfigException: "Invalid value VALUE for configuration NAME: REASON".
  void hide_invalid_values() {
    constexpr std::string_view before = "nvalid value ";
    constexpr std::string_view after = " for configuration ";
    const std::size_t value = message_.find(before);
    if (value == not_in_message) return;
    constexpr std::size_t max_name = 250;
    std::size_t end = 0;
    for (std::size_t at = message_.find(after, value); at != not_in_message; at = message_.find(after, at + 1)) {
      if (is_secret_config(config_name_at(message_.substr(at + after.size(), max_name), 0), {})) end = at;
    }
    hide(value + before.size(), end);
  }

  /// Nothing reliably marks the end of an assigned value, so the rest of the message is hidden too.
  void hide_assigned_values() {
    for (std::size_t at = 0; at < hidden_.size(); ++at) {
      const std::string_view name = config_name_at(message_.substr(0, hidden_.size()), at);
      at += name.size();
      const std::size_t value =
          is_secret_config(name, {}) ? assigned_value(at, is_config_in_list(name, at)) : not_in_message;
      if (value != not_in_message) return hide(value, message_.size());
    }
  }

  void hide_credentials() {
    find_credentials(message_, Forms::likely, [this](std::size_t at, std::size_t size) { hide(at, at + size); });
  }

  [[nodiscard]] std::vector<bool> hidden() && {
    if (occurrences_ > most_occurrences) hide(0, hidden_.size());
    return std::move(hidden_);
  }

 private:
  /// A message with more is withheld, so that many words cannot make the search slow.
  static constexpr std::size_t most_occurrences = 100'000;

  /// In "Invalid value v for configuration a.b: why", Kafka's colon precedes the reason and not the value.
  [[nodiscard]] bool is_config_in_list(std::string_view name, std::size_t end) const {
    return name.find('.') != not_in_message && !message_.substr(0, end - name.size()).ends_with("configuration ");
  }

  /// Where the value starts if the name that ends at `at` is given one. Prose has colons too, so without `any_colon`
  /// one counts only next to a quotation mark.
  [[nodiscard]] std::size_t assigned_value(std::size_t at, bool any_colon) const {
    const std::size_t sign = message_.find_first_not_of("\"' ", at);
    if (sign == not_in_message) return not_in_message;
    const std::string_view rest = message_.substr(sign);
    if (rest.starts_with('=') || (any_colon && rest.starts_with(':'))) return sign + 1;
    if (rest.starts_with("->")) return sign + 2;
    if (rest.starts_with(":\"") || rest.starts_with(": \"") || rest.starts_with(":'") || rest.starts_with(": '"))
      return sign + 1;
    return not_in_message;
  }

  void hide(std::size_t from, std::size_t to) {
    for (std::size_t i = from; i < std::min(to, hidden_.size()); ++i) hidden_[i] = true;
  }

  std::string_view message_;
  std::vector<bool> hidden_;
  std::size_t occurrences_ = 0;
};

void add_secret_words(std::string_view value, std::vector<std::string>& words) {
  words.emplace_back(value);
  add_words(value, 1, words);
  find_credentials(value, Forms::likely,
                   [&](std::size_t at, std::size_t size) { words.emplace_back(value.substr(at, size)); });
}

/// Adds the password of a PLAIN token, or the long values of another SASL token.
void add_token_words(std::string_view token, std::vector<std::string>& words) {
  // Shorter values are attribute names and user names.
  constexpr std::size_t min_value = 12;
  // Some clients end each part with a zero, instead of beginning it with one.
  if (!token.starts_with('\0') && token.find('\0') < token.find_last_not_of('\0'))
    token = token.substr(0, token.find_last_not_of('\0') + 1);
  const std::size_t last_zero = token.rfind('\0');
  if (last_zero != not_in_message) return void(words.emplace_back(token.substr(last_zero + 1)));
  constexpr std::string_view bearer = "auth=Bearer ";
  if (const std::size_t at = token.find(bearer); at != not_in_message) {
    const std::string_view rest = token.substr(at + bearer.size());
    words.emplace_back(rest.substr(0, rest.find('\x01')));
  }
  add_words(token, min_value, words);
}

/// Kafka never puts an Envelope into another.
std::optional<SecretWords> secret_words_inside(ProgramSet& programs, Bytes request) {
  const RequestHeader header = decode_request_header(request);
  if (header.error || header.api == nullptr || header.api_key == api_key::envelope) return std::nullopt;
  if (header.api->request == nullptr || !header.api->request->versions.has(header.version)) return std::nullopt;
  return secret_words_of(programs, *header.api->request, header.version, request.subspan(header.size));
}

}  // namespace

std::optional<SecretWords> secret_words_of(ProgramSet& programs, const Message& request, int version, Bytes body) {
  SecretWords words;
  if (!may_hold_secrets(request)) return words;
  if (is_malformed(programs, request, version, body)) return std::nullopt;
  std::string_view config;
  std::optional<Bytes> inner;
  (void)read_fields(programs.require(request, version), body, [&](const FieldValue& value) {
    const Field& f = field(value.node);
    const std::string_view bytes = text(value.bytes);
    if (value.node == node::envelope_request::request_data)
      inner = value.bytes;
    else if (f.mark == Mark::config_name)
      config = bytes;
    else if (f.mark == Mark::auth_bytes)
      add_token_words(bytes, words);
    else if (f.mark == Mark::config_value && is_secret_config(config, bytes))
      add_secret_words(bytes, words);
    else if (f.secret)
      words.emplace_back(bytes);
  });
  if (inner) return secret_words_inside(programs, *inner);
  if (words.size() > max_secret_words) return std::nullopt;
  return words;
}

bool is_free_text(const Field& field) noexcept {
  return class_of(static_cast<NodeId>(&field - fields().data())) == FieldClass::text;
}

std::vector<bool> secret_bytes_of(std::string_view message, std::span<const std::string> words, std::size_t limit) {
  SecretMask mask(message, limit);
  for (const std::string& word : words) mask.hide_word(word);
  mask.hide_invalid_values();
  mask.hide_assigned_values();
  mask.hide_credentials();
  return std::move(mask).hidden();
}

std::string without_secrets(std::string_view message, std::span<const std::string> words, std::size_t limit) {
  const std::vector<bool> hidden = secret_bytes_of(message, words, limit);
  std::string result;
  for (std::size_t i = 0; i < hidden.size(); ++i) {
    if (!hidden[i])
      result += message[i];
    else if (i == 0 || !hidden[i - 1])
      result += redacted_text;
  }
  return hidden.size() < message.size() ? result + "..." : result;
}

std::string without_secrets(std::string_view message, const std::optional<SecretWords>& words) {
  return words ? without_secrets(message, *words, SIZE_MAX) : std::string(redacted_text);
}

}  // namespace kparse
