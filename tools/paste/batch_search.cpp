// SPDX-License-Identifier: MIT
#include "paste/batch_search.h"

#include <cstdint>

#include "base/wire/batch_header.h"

namespace kparse::cli {
namespace {

bool begins_like_batch(Bytes bytes) noexcept {
  if (bytes.size() < batch_format::header_size) return false;
  const int magic = batch_format::magic.read(bytes);
  if (magic == 2) return looks_like_batch(bytes);
  const std::size_t size = possible_batch_size(bytes);
  if (size == 0) return false;
  // Other bytes often pass for a huge message with a huge key.
  const std::size_t key_at = message_format::header_size(magic);
  const bool has_value_length = load_be<std::int32_t>(&bytes[key_at]) <= std::ssize(bytes.subspan(key_at + 8));
  return has_value_length && key_and_value_fill_message(bytes, size);
}

std::vector<Bytes> find_whole_batches(Bytes bytes) {
  // Many overlapping headers would make the search quadratic.
  constexpr std::uint64_t most_passes = 64;
  std::uint64_t checked = 0;
  std::vector<Bytes> sets;
  for (Bytes rest = bytes; !rest.empty() && checked <= most_passes * bytes.size();) {
    const std::size_t size = possible_batch_size(rest);
    const bool is_whole = size > 0 && size <= rest.size();
    const bool fits = is_whole && (batch_format::magic.read(rest) == 2 ? looks_like_batch(rest)
                                                                       : key_and_value_fill_message(rest, size));
    if (fits) checked += size;
    if (!fits || !batch_crc_is_right(rest.first(size))) {
      rest = rest.subspan(1);
      continue;
    }
    if (!sets.empty() && sets.back().data() + sets.back().size() == rest.data())
      sets.back() = {sets.back().data(), sets.back().size() + size};
    else
      sets.push_back(rest.first(size));
    rest = rest.subspan(size);
  }
  return sets;
}

}  // namespace

std::vector<Bytes> batches_after_missing_start(Bytes bytes) {
  std::vector<Bytes> sets = find_whole_batches(bytes);
  if (sets.empty()) return {};
  const auto skipped = static_cast<std::size_t>(sets.front().data() - bytes.data());
  const bool has_room_for_batch = skipped >= log_overhead + smallest_length(0);
  if (skipped == 0 || (has_room_for_batch && begins_like_batch(bytes))) return {};
  return sets;
}

}  // namespace kparse::cli
