// SPDX-License-Identifier: MIT
#include "rewrite/craft/base64.h"

#include "rewrite/craft/item.h"
#include "kparse/convert.h"

namespace kparse::craft {

std::string decode_base64(const std::string& text, int line) {
  std::string digits = text;
  std::erase_if(digits, [](char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; });
  std::optional<std::string> bytes = from_base64(digits);
  if (!bytes) throw ScriptError(line, "this is no base64");
  return std::move(*bytes);
}

}  // namespace kparse::craft
