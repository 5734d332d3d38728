// SPDX-License-Identifier: MIT
// The forms of credentials. Sources: RFC 3986 (URLs), 7468 (PEM), 7519 (JWT), 6750 (Bearer) and 7617 (Basic).
#include "protocol/schema/credentials.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>

#include "base/support/ascii.h"
#include "base/wire/utf8.h"
#include "kparse/convert.h"
#include "protocol/schema/credential_names.h"

namespace kparse {
namespace {

constexpr std::size_t nowhere = std::string_view::npos;

bool is_alphanumeric(char c) noexcept { return is_digit(c) || (to_lower(c) >= 'a' && to_lower(c) <= 'z'); }
bool is_name_character(char c) noexcept { return is_alphanumeric(c) || c == '.' || c == '_' || c == '-'; }
bool is_token_character(char c) noexcept { return is_name_character(c) || contains("~+/=", {&c, 1}); }

template <class Test>
std::string_view leading(std::string_view text, Test test) noexcept {
  return text.substr(0, static_cast<std::size_t>(std::ranges::find_if_not(text, test) - text.begin()));
}

std::string_view last_name(std::string_view text) noexcept {
  const auto size = std::find_if_not(text.rbegin(), text.rend(), is_name_character) - text.rbegin();
  return text.substr(text.size() - static_cast<std::size_t>(size));
}

/// JSON encoders may write "/" as "\/", and any character as "\uXXXX". JSON inside a JSON string has more backslashes.
std::size_t leading_backslashes(std::string_view text) noexcept {
  return std::min(text.find_first_not_of('\\'), text.size());
}

/// The URL at the start of `text`.
std::string_view leading_url(std::string_view text) noexcept {
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (static_cast<unsigned char>(text[at]) <= ' ' || contains("\"<>", text.substr(at, 1))) return text.substr(0, at);
    if (text[at] != '\\') continue;
    const std::size_t backslashes = leading_backslashes(text.substr(at));
    const std::string_view escaped = text.substr(at + backslashes);
    const bool is_part = escaped.starts_with('/') || (escaped.starts_with('u') && !escaped.starts_with("u0022"));
    if (!is_part) return text.substr(0, at);
    at += backslashes;
  }
  return text;
}

struct Separator {
  std::size_t at, after;
};

/// The next of `separators`, or an escaped "&". If there is none, `at` is not before the end, and `after` is nowhere.
Separator next_separator(std::string_view url, std::size_t at, std::string_view separators) noexcept {
  constexpr std::string_view ampersand = "u0026";
  for (; at < url.size(); ++at) {
    if (contains(separators, url.substr(at, 1))) return {at, at + 1};
    const std::size_t code = at + leading_backslashes(url.substr(at));
    if (code == at) continue;
    if (url.substr(code).starts_with(ampersand)) return {at, code + ampersand.size()};
    at = code - 1;
  }
  return {at, nowhere};
}

std::size_t size_of_equals_sign(std::string_view text) noexcept {
  constexpr std::string_view escaped = "u003d";
  if (text.starts_with('=')) return 1;
  const std::size_t code = leading_backslashes(text);
  return code > 0 && equal_ignoring_case(text.substr(code, escaped.size()), escaped) ? code + escaped.size() : 0;
}

/// JDBC and ODBC put a value with separators in braces, and write "}" as "}}". Returns 0 for any other value.
std::size_t size_in_braces(std::string_view value) noexcept {
  if (!value.starts_with('{')) return 0;
  std::size_t end = value.find_first_of("}\"\\\r\n");
  while (end != nowhere && value.substr(end).starts_with("}}")) end = value.find_first_of("}\"\\\r\n", end + 2);
  if (end == nowhere) return value.size();
  return value[end] == '}' ? end + 1 : end;
}

using SignBlock = char __attribute__((vector_size(16)));

/// The bytes of a `Piece` from each of two places, and zeros.
template <class Piece>
SignBlock block_of_pieces(const char* a, const char* b) noexcept {
  using Halves = std::uint64_t __attribute__((vector_size(16)));
  Piece first, second;
  std::memcpy(&first, a, sizeof first);
  std::memcpy(&second, b, sizeof second);
  return std::bit_cast<SignBlock>(Halves{first, second});
}

SignBlock block_at(const char* at) noexcept {
  SignBlock block;
  std::memcpy(&block, at, sizeof block);
  return block;
}

/// Marks the start of "://" with or without escapes, and the end of "jdbc:".
SignBlock url_signs(SignBlock bytes, SignBlock next) noexcept {
  return std::bit_cast<SignBlock>(((bytes == ':') & ((next == '/') | (next == '\\'))) |
                                  ((bytes == 'c') & (next == ':')));
}

/// Of the five dashes before a PEM label, two start at an even place.
SignBlock pem_signs(SignBlock bytes) noexcept {
  using Pairs = std::int16_t __attribute__((vector_size(16)));
  return std::bit_cast<SignBlock>(std::bit_cast<Pairs>(bytes) == std::int16_t{'-' << 8 | '-'});
}

/// Every key and value comes here, so one pass looks for all signs.
bool has_sign_of_certain_form(std::string_view text) noexcept {
  constexpr std::string_view shortest_form = "://:p@";
  if (text.size() < shortest_form.size()) return false;
  const char *at = text.data(), *const end = at + text.size();
  SignBlock signs;
  if (text.size() > sizeof signs) {
    // The last block cannot have the start of a private key, whose first line is longer.
    const char* const last = end - sizeof signs - 1;
    signs = url_signs(block_at(last), block_at(last + 1));
    for (; at < last; at += sizeof signs) signs |= url_signs(block_at(at), block_at(at + 1)) | pem_signs(block_at(at));
  } else if (text.size() > 8) {
    signs = url_signs(block_of_pieces<std::uint64_t>(at, end - 9), block_of_pieces<std::uint64_t>(at + 1, end - 8));
  } else {
    signs = url_signs(block_of_pieces<std::uint32_t>(at, end - 5), block_of_pieces<std::uint32_t>(at + 1, end - 4));
  }
  const auto halves = std::bit_cast<std::array<std::uint64_t, 2>>(signs);
  return (halves[0] | halves[1]) != 0;
}

/// Without "=", ":", " " or the "J" of a JWT, a text has none of the forms. That holds for most ids and numbers.
bool has_sign_of_any_form(std::string_view text) noexcept {
  using Block = char __attribute__((vector_size(16)));
  const auto is_sign = [](auto c) { return (c == '=') | (c == ':') | (c == ' ') | (c == 'J'); };
  if (text.size() < sizeof(Block)) return std::ranges::any_of(text, is_sign);
  Block block;
  std::memcpy(&block, &text[text.size() - sizeof block], sizeof block);
  auto signs = is_sign(block);
  for (std::size_t at = 0; at + sizeof block < text.size(); at += sizeof block) {
    std::memcpy(&block, &text[at], sizeof block);
    signs |= is_sign(block);
  }
  std::array<std::uint64_t, 2> halves{};
  std::memcpy(halves.data(), &signs, sizeof halves);
  return (halves[0] | halves[1]) != 0;
}

class CredentialSearch {
 public:
  CredentialSearch(std::string_view text, Forms forms, const CredentialFound& found) noexcept
      : text_(text), forms_(forms), found_(found) {}

  void run() const {
    urls();
    jdbc_urls();
    private_keys();
    if (forms_ == Forms::certain) return;
    web_tokens();
    http_schemes();
    assignments();
  }

 private:
  /// "${file:/etc/db:password}" names the place from which a config provider takes the value.
  void report(std::string_view part) const {
    const bool is_reference = part.starts_with("${") && part.find('}') + 1 == part.size();
    if (!part.empty() && !is_reference) found_(static_cast<std::size_t>(part.data() - text_.data()), part.size());
  }

  /// Calls `use` with the text after each `sign`, up to the next one.
  template <class Use>
  void after_each(std::string_view sign, Use use) const {
    for (std::size_t at = text_.find(sign); at != nowhere;) {
      const std::size_t start = at + sign.size();
      at = text_.find(sign, start);
      use(text_.substr(start, at - start));
    }
  }

  void urls() const {
    for (const std::string_view sign : {"://", R"(:\/\/)", R"(:\\/\\/)", R"(:\\\/\\\/)"}) {
      after_each(sign, [this](std::string_view rest) {
        const std::string_view url = leading_url(rest);
        url_password(url);
        url_parameters(url, rest);
      });
    }
  }

  /// These may lack "://". Oracle's drivers take "USER/PASSWORD@DATABASE".
  void jdbc_urls() const {
    constexpr std::string_view oracle = "oracle:";
    after_each("jdbc:", [&](std::string_view rest) {
      const std::string_view url = leading_url(rest);
      if (!contains(url, "://")) url_parameters(url, rest);
      if (!equal_ignoring_case(url.substr(0, oracle.size()), oracle)) return;
      const std::size_t slash = url.find('/'), at = url.find('@');
      if (slash < at && at != nowhere) report(url.substr(slash + 1, at - slash - 1));
    });
  }

  /// People do not escape "/" or "@" in a password. So it reaches to the last "@" before the path, unless it is a port.
  /// In a list of fields, the "@" may belong to a later one, so a user's name has no separator of such a list.
  void url_password(std::string_view url) const {
    const std::size_t colon = url.find_first_of(":/?#[],;|')");
    if (colon == nowhere || url[colon] != ':') return;
    const std::string_view rest = url.substr(colon + 1);
    const std::size_t at = rest.find('@');
    if (at != nowhere && !starts_with_port(rest)) report(rest.substr(0, rest.rfind('@', rest.find_first_of("/?", at))));
  }

  /// `text` has an "@".
  static bool starts_with_port(std::string_view text) noexcept {
    constexpr std::size_t longest_port = 5;
    const std::size_t digits = leading(text, is_digit).size();
    const std::string_view after = text.substr(digits);
    const bool starts_path = after.substr(leading_backslashes(after)).starts_with('/') || after.starts_with("#/");
    const bool ends_host = starts_path || contains("?],;|')", after.substr(0, 1));
    return digits > 0 && digits <= longest_port && ends_host;
  }

  /// JDBC also separates parameters with semicolons, and Db2 puts a colon before the first. `rest` begins with `url`.
  void url_parameters(std::string_view url, std::string_view rest) const {
    for (std::size_t at = 0; (at = next_separator(url, at, "?#&;:").after) != nowhere;) {
      const std::string_view name = leading(url.substr(at), is_name_character);
      const std::size_t equals = size_of_equals_sign(url.substr(at + name.size()));
      if (equals == 0 || !(is_credential_name(name) || is_signature_name(name))) continue;
      const std::size_t start = at + name.size() + equals;
      at = next_separator(url, start + size_in_braces(rest.substr(start)), "&;").at;
      report(rest.substr(start, at - start));
    }
  }

  /// A key that lacks its last line ends with the JSON string around it.
  void private_keys() const {
    constexpr std::string_view label = "PRIVATE KEY-----";
    after_each("-----BEGIN ", [&](std::string_view block) {
      const std::size_t at = block.find(label);
      if (at == nowhere || block.find('-') < at) return;
      std::string_view body = block.substr(at + label.size());
      body = body.substr(0, std::min(body.find("-----END"), body.find('"')));
      report(body.substr(0, body.find_last_not_of('\\') + 1));
    });
  }

  /// The first part of a JWT is a JSON object in base64url.
  void web_tokens() const {
    for (std::size_t at = text_.find("eyJ"); at != nowhere;) {
      const std::string_view token = leading(text_.substr(at), is_name_character);
      const bool starts_word = at == 0 || !is_alphanumeric(text_[at - 1]);
      if (starts_word && std::ranges::count(token, '.') >= 2) report(token);
      at = text_.find("eyJ", at + token.size());
    }
  }

  /// Both words occur in prose, so what follows must look like a token.
  void http_schemes() const {
    for (std::size_t at = text_.find(' '); at != nowhere; at = text_.find(' ', at + 1)) {
      const std::string_view scheme = last_name(text_.substr(0, at));
      const bool is_bearer = equal_ignoring_case(scheme, "bearer");
      if (!is_bearer && !equal_ignoring_case(scheme, "basic")) continue;
      const std::string_view token = leading(text_.substr(at + 1), is_token_character);
      if (is_bearer ? looks_like_token(token) : encodes_user_and_password(token)) report(token);
    }
  }

  static bool looks_like_token(std::string_view word) noexcept {
    return word.size() >= 20 || (word.size() >= 6 && std::ranges::any_of(word, is_digit));
  }

  static bool encodes_user_and_password(std::string_view token) noexcept {
    const std::string_view digits = token.substr(0, std::min<std::size_t>(token.find('='), 128));
    std::array<std::uint8_t, 96> bytes{};
    const std::string_view plain = text(Bytes(bytes).first(digits.size() * 3 / 4));
    return token.size() % 4 == 0 && read_base64(digits, bytes.data()) && printable_utf8(plain) && contains(plain, ":");
  }

  [[nodiscard]] bool is_secret_name(std::string_view name) const noexcept {
    if (forms_ == Forms::connect_session && name == "key") return true;
    return is_credential_name(name) || (forms_ == Forms::connect_config && is_credential_config(name));
  }

  /// NAME=VALUE, NAME="VALUE", "NAME":"VALUE", and HTTP's NAME: VALUE.
  /// Inside a JSON string, each quotation mark follows a backslash.
  void assignments() const {
    for (std::size_t at = text_.find_first_of("=:"); at != nowhere; at = text_.find_first_of("=:", at)) {
      const bool is_colon = text_[at] == ':';
      std::string_view before = text_.substr(0, at++);
      before = before.substr(0, before.find_last_not_of(' ') + 1);
      const bool has_quoted_name = before.ends_with('"') || before.ends_with('\'');
      if (has_quoted_name) before.remove_suffix(before.ends_with("\\\"") ? 2 : 1);
      const bool is_header = is_colon && !has_quoted_name;
      if (is_header ? !ends_in_http_header(before) : !is_secret_name(last_name(before))) continue;
      std::string_view value = text_.substr(std::min(text_.find_first_not_of(' ', at), text_.size()));
      value = is_header && !starts_with_quote(value) ? value.substr(0, value.find_first_of("\"\\\r\n"))
                                                     : assigned_value(value, is_colon);
      report(value);
      at = static_cast<std::size_t>(value.data() + value.size() - text_.data());
    }
  }

  /// After a slash, the name is that of a host or a file.
  static bool ends_in_http_header(std::string_view text) noexcept {
    const std::string_view name = last_name(text);
    return is_http_credential_name(name) && !text.substr(0, text.size() - name.size()).ends_with('/');
  }

  static bool starts_with_quote(std::string_view text) noexcept {
    return text.starts_with('"') || text.starts_with('\'') || text.starts_with("\\\"");
  }

  /// Unless it is a list of strings, a JSON value without quotation marks is a number, a boolean, null or a structure.
  static std::string_view assigned_value(std::string_view rest, bool needs_quotes) noexcept {
    if (rest.starts_with('[') && starts_with_quote(rest.substr(1))) return rest.substr(1, rest.find(']') - 1);
    if (rest.starts_with("\\\"")) return rest.substr(2, rest.find("\\\"", 2) - 2);
    if (!starts_with_quote(rest))
      return rest.substr(0, needs_quotes ? 0 : rest.find_first_of(" \t\r\n\"&;", size_in_braces(rest)));
    std::size_t end = 1;
    while (end < rest.size() && rest[end] != rest[0]) end += rest[end] == '\\' ? 2 : 1;
    return rest.substr(1, end - 1);
  }

  std::string_view text_;
  Forms forms_;
  const CredentialFound& found_;
};

}  // namespace

void find_credentials(std::string_view text, Forms forms, const CredentialFound& found) {
  CredentialSearch(text, forms, found).run();
}

bool holds_credential(std::string_view text, Forms forms) noexcept {
  const bool may_hold = forms == Forms::certain ? has_sign_of_certain_form(text) : has_sign_of_any_form(text);
  bool holds = false;
  if (may_hold) find_credentials(text, forms, [&holds](std::size_t, std::size_t) { holds = true; });
  return holds;
}

}  // namespace kparse
