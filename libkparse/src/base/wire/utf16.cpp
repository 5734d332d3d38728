// SPDX-License-Identifier: MIT
#include "base/wire/utf16.h"

#include <iterator>
#include <utility>

#include <utf8/unchecked.h>

#include "kparse/convert.h"

namespace kparse {

std::string utf16_to_utf8(std::u16string units) {
  // utfcpp would end at such a surrogate, and the text after it would be lost.
  for (std::size_t at = 0; at < units.size(); ++at) {
    if (units[at] >> 10 == 0x36 && units[at + 1] >> 10 == 0x37)
      ++at;
    else if (units[at] >> 11 == 0x1b)
      units[at] = u'\ufffd';
  }
  std::string converted;
  utf8::unchecked::utf16to8(units.begin(), units.end(), std::back_inserter(converted));
  return converted;
}

std::string utf16_to_utf8(Bytes bytes, std::endian order) {
  const std::size_t high = order == std::endian::big ? 0 : 1;
  std::u16string units((bytes.size() + 1) / 2, u'\ufffd');
  for (std::size_t at = 0; at + 1 < bytes.size(); at += 2)
    units[at / 2] = static_cast<char16_t>(bytes[at + high] << 8 | bytes[at + 1 - high]);
  return utf16_to_utf8(std::move(units));
}

std::string text_file_to_utf8(std::string content) {
  const Bytes bytes(reinterpret_cast<const std::uint8_t*>(content.data()), content.size());
  if (content.starts_with("\xff\xfe")) return utf16_to_utf8(bytes.subspan(2), std::endian::little);
  if (content.starts_with("\xfe\xff")) return utf16_to_utf8(bytes.subspan(2), std::endian::big);
  if (content.starts_with("\xef\xbb\xbf")) content.erase(0, 3);
  return content;
}

}  // namespace kparse
