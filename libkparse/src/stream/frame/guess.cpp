// SPDX-License-Identifier: MIT
#include "stream/frame/guess.h"

#include <algorithm>

#include "protocol/decode/unmatched_response.h"
#include "stream/frame/fit.h"
#include "kparse/api_key.h"
#include "kparse/decode.h"
#include "kparse/varint.h"
#include "base/wire/batch_header.h"

namespace kparse::frame {

namespace {

/// Triples of key, lowest and highest version, ascending by key.
bool ascending_triples(const std::uint8_t* at, const std::uint8_t* end, std::uint32_t count,
                       std::size_t step) noexcept {
  if (count == 0 || static_cast<std::size_t>(end - at) / step < count) return false;
  int before = -1;
  for (; count > 0; --count, at += step) {
    const int key = load_be<std::int16_t>(at), lo = load_be<std::int16_t>(at + 2), hi = load_be<std::int16_t>(at + 4);
    if (key <= before || lo < 0 || hi < lo || hi > 100) return false;
    before = key;
  }
  return true;
}

bool is_api_versions(Bytes b) {
  if (b.size() < 9) return false;
  const auto error = load_be<std::int16_t>(b.data());
  if (error != 0 && error != 35) return false;
  const std::uint8_t* const end = b.data() + b.size();
  const Api& api = *find_api(api_key::api_versions);
  int layout = 0;
  if (ascending_triples(b.data() + 6, end, load_be<std::uint32_t>(b.data() + 2), 6))
    for (const int version : {0, 1})
      if (fit_response(api, version, b, b.size(), layout) == Fit::exact) return true;
  std::uint32_t count = 0;
  const std::uint8_t* at = read_uvarint(b.data() + 2, end, count);
  return at && count > 1 && ascending_triples(at, end, count - 1, 7) &&
         fit_response(api, 3, b, b.size(), layout) == Fit::exact;
}

bool begins_with_right_crc(Bytes records) noexcept {
  const std::size_t size = possible_batch_size(records);
  return size > 0 && size <= records.size() && batch_crc_is_right(records.first(size));
}

}  // namespace

std::int16_t guess_response(Bytes b) {
  if (is_api_versions(b)) return api_key::api_versions;
  const ResponseLayout layout = find_response_layout(b, b.size());
  const bool is_fetch = layout.api_key == api_key::fetch || layout.api_key == api_key::share_fetch;
  return is_fetch && std::ranges::any_of(layout.fields, begins_with_right_crc) ? layout.api_key : std::int16_t{-1};
}

bool begins_fetch_response(Bytes b) {
  constexpr std::size_t header = 8;
  constexpr std::uint32_t largest_response = 256u << 20;
  // The body begins with a throttle time of less than a minute.
  if (b.size() < header + 2 || b[header] != 0 || b[header + 1] != 0 || load_be<std::int32_t>(&b[4]) < 0) return false;
  const auto size = load_be<std::uint32_t>(b.data());
  if (size < batch_format::header_size || size > largest_response) return false;
  const Bytes body = b.first(std::min<std::size_t>(b.size(), size + 4)).subspan(header);
  const ResponseLayout layout = find_response_layout(body, size - 4);
  int version = 0;
  return std::ranges::any_of(layout.fields, [](Bytes records) { return records.empty() || has_batch_header(records); }) &&
         fit_response(*find_api(layout.api_key), layout.version, body, size - 4, version) != Fit::bad;
}

}  // namespace kparse::frame
