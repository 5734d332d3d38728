// SPDX-License-Identifier: MIT
#include "checks/diagnose/excerpt.h"

#include <algorithm>
#include <vector>

#include "base/support/ascii.h"
#include "checks/diagnose/secret_bytes.h"
#include "kparse/convert.h"

namespace kparse::diagnose {

void locate(Mistake& mistake, const Source& source, std::size_t offset, std::size_t length, std::string_view right) {
  constexpr std::size_t before = 8, most = 20, longest_correction = 64;
  const std::size_t from = offset - std::min(offset, before);
  const std::size_t corrected = offset - from + std::min(length, 2 * longest_correction);
  const std::vector<bool> secret = secret_bytes(source.bytes, from, std::max(most, corrected));
  for (std::size_t at = from; at < std::min(from + most, source.bytes.size()); ++at)
    mistake.excerpt += at < source.secret_from && !secret[at - from] ? to_hex(source.bytes.subspan(at, 1)) : "**";
  mistake.excerpt_offset = source.hidden + from;
  mistake.offset = source.hidden + offset;
  mistake.length = length;
  // The right bytes of a field would reveal its wrong ones. Swapped fields may have any size.
  bool is_secret = length > 0 && offset + length > source.secret_from;
  for (std::size_t i = offset - from; i < corrected; ++i) is_secret = is_secret || secret[i];
  if (!is_secret && right.size() <= longest_correction) mistake.expected = to_hex(bytes_of(right));
}

}  // namespace kparse::diagnose
