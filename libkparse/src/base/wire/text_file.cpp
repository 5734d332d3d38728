// SPDX-License-Identifier: MIT
#include "base/support/utf8_of.h"
#include "kparse/convert.h"

namespace kparse {

std::string text_file_to_utf8(std::string content) {
  if (content.starts_with("\xef\xbb\xbf")) return content.substr(3);
  const bool little_endian = content.starts_with("\xff\xfe");
  if (!little_endian && !content.starts_with("\xfe\xff")) return content;
  const auto unit = [&](std::size_t at) -> std::uint32_t {
    const std::uint32_t first = static_cast<std::uint8_t>(content[at]),
                        second = static_cast<std::uint8_t>(content[at + 1]);
    return little_endian ? second << 8 | first : first << 8 | second;
  };
  constexpr std::uint32_t replacement = 0xfffd;
  std::string text;
  for (std::size_t at = 2; at + 1 < content.size(); at += 2) {
    std::uint32_t code = unit(at);
    if (code >> 10 == 0x36 && at + 3 < content.size() && unit(at + 2) >> 10 == 0x37) {
      at += 2;
      code = 0x10000 + ((code & 0x3ff) << 10 | (unit(at) & 0x3ff));
    } else if (code >> 11 == 0x1b) {
      code = replacement;
    }
    text += utf8_of(code);
  }
  if (content.size() % 2 != 0) text += utf8_of(replacement);
  return text;
}

}  // namespace kparse
