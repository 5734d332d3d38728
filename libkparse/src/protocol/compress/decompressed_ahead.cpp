// SPDX-License-Identifier: MIT
#include "protocol/compress/decompressed_ahead.h"

#include <algorithm>
#include <functional>

namespace kparse {
namespace {

thread_local const DecompressedAhead* ahead_in_use = nullptr;

constexpr auto address_of_input = [](const auto& entry) { return entry.in.data(); };

}  // namespace

void DecompressedAhead::finish() noexcept { std::ranges::sort(entries_, std::less(), address_of_input); }

DecompressedAhead::InUse::InUse(const DecompressedAhead& ahead) noexcept { ahead_in_use = &ahead; }

DecompressedAhead::InUse::~InUse() { ahead_in_use = nullptr; }

bool DecompressedAhead::add(Codec codec, Bytes in) {
  outputs_.reserve(max_bytes);
  DecompressLimits limits = limits_;
  limits.max_out = std::min<std::uint64_t>(limits.max_out, max_bytes - outputs_.size());
  Decompressed result = decompress(codec, in, scratch_, limits, header_);
  if (result.error || result.data.size() > limits.max_out) return false;
  outputs_.insert(outputs_.end(), result.data.begin(), result.data.end());
  result.data = Bytes(outputs_).last(result.data.size());
  entries_.push_back({codec, in, result});
  return true;
}

void DecompressedAhead::clear() noexcept {
  entries_.clear();
  outputs_.clear();
}

const Decompressed* DecompressedAhead::find(Codec codec, Bytes in, const DecompressLimits& limits,
                                            Lz4Header header) noexcept {
  const DecompressedAhead* const ahead = ahead_in_use;
  if (ahead == nullptr || header != ahead->header_ || limits.max_out != ahead->limits_.max_out ||
      limits.max_ratio != ahead->limits_.max_ratio || limits.ratio_from != ahead->limits_.ratio_from)
    return nullptr;
  const auto entry = std::ranges::lower_bound(ahead->entries_, in.data(), std::less(), address_of_input);
  const bool found = entry != ahead->entries_.end() && entry->in.data() == in.data() && entry->in.size() == in.size() &&
                     entry->codec == codec;
  return found ? &entry->result : nullptr;
}

}  // namespace kparse
