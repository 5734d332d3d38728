// SPDX-License-Identifier: MIT
#include "lua_rows.h"

#include <algorithm>
#include <cstddef>

namespace kschema {
namespace {

/// One element of a list.
struct Cell {
  std::string code;     ///< What is outside of quotes.
  std::string strings;  ///< Adjacent literals, with Lua's operator between them.

  [[nodiscard]] std::string as_lua() const {
    if (!strings.empty()) return strings;
    const bool is_number = !code.empty() && code.front() >= '0' && code.front() <= '9';
    return code.empty() || is_number || code == "true" || code == "false" ? code : '"' + code + '"';
  }
};

/// Of the literal that `text` begins with, with its quotes.
std::size_t literal_size(std::string_view text) {
  std::size_t at = 1;
  while (at < text.size() && text[at] != '"') at += text[at] == '\\' ? 2U : 1U;
  return std::min(at + 1, text.size());
}

}  // namespace

std::string lua_rows(std::string_view source, std::string_view marker) {
  std::string table;
  Cell cell;
  int depth = 0;
  for (std::size_t at = source.find('{', source.find(marker)); at < source.size(); ++at) {
    const std::string_view rest = source.substr(at);
    const char c = rest.front();
    if (rest.starts_with("//")) {
      at += std::min(rest.find('\n'), rest.size());
    } else if (c == '"') {
      const std::string_view literal = rest.substr(0, literal_size(rest));
      cell.strings.append(cell.strings.empty() ? "" : " ..\n    ").append(literal);
      at += literal.size() - 1;
    } else if (c == '{') {
      table += ++depth == 1 ? "{" : "\n  {";
    } else if (c == ',' || c == '}') {
      table += cell.as_lua() + c;
      cell = {};
      if (c == '}' && --depth == 0) return table;
    } else if (c != ' ' && c != '\n' && c != '\r') {
      cell.code += c;
    }
  }
  return "";
}

}  // namespace kschema
