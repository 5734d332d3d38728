// SPDX-License-Identifier: GPL-2.0-or-later
#include "json_check.h"

#include <string_view>

#include "kparse/text.h"

namespace kparse::dissector {
namespace {

/// The grammar of RFC 8259.
struct JsonCheck {
  static constexpr std::size_t max_levels = 16, max_path = 1024;
  std::string_view rest;

  bool one_of(std::string_view characters) noexcept {
    if (rest.empty() || characters.find(rest.front()) == characters.npos) return false;
    rest.remove_prefix(1);
    return true;
  }
  bool run_of(std::string_view characters) noexcept {
    bool any = false;
    while (one_of(characters)) any = true;
    return any;
  }
  bool token(std::string_view word) noexcept {
    run_of(" \t\r\n");
    if (!rest.starts_with(word)) return false;
    rest.remove_prefix(word.size());
    return true;
  }

  bool number() noexcept {
    constexpr std::string_view digits = "0123456789";
    one_of("-");
    if (!(one_of("0") || run_of(digits)) || (one_of(".") && !run_of(digits))) return false;
    if (!one_of("eE")) return true;
    one_of("+-");
    return run_of(digits);
  }

  bool escape() noexcept {
    if (!one_of("u")) return one_of("\"\\/bfnrt");
    for (int i = 0; i < 4; ++i)
      if (!one_of("0123456789abcdefABCDEF")) return false;
    return true;
  }

  bool rest_of_string() noexcept {
    while (!rest.empty()) {
      const auto c = static_cast<unsigned char>(rest.front());
      rest.remove_prefix(1);
      if (c == '"') return true;
      if (c < ' ' || (c == '\\' && !escape())) return false;
    }
    return false;
  }

  bool value(std::size_t level, std::size_t path) noexcept {
    const bool object = token("{");
    if (!object && !token("["))
      return level > 0 &&
             (token("\"") ? rest_of_string() : token("true") || token("false") || token("null") || number());
    const std::string_view close = object ? "}" : "]";
    if (level == max_levels || path > max_path) return false;
    if (token(close)) return true;
    do {
      if (object && !token("\"")) return false;
      const std::size_t before_name = rest.size();
      if (object && !(rest_of_string() && token(":"))) return false;
      if (!value(level + 1, path + before_name - rest.size())) return false;
    } while (token(","));
    return token(close);
  }
};

}  // namespace

bool is_dissectable_json(Bytes value) noexcept {
  JsonCheck check{text(value)};
  return check.value(0, 0) && check.token("") && check.rest.empty() && plain_utf8(text(value));
}

}  // namespace kparse::dissector
