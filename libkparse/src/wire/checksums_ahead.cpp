// SPDX-License-Identifier: MIT
#include "wire/checksums_ahead.h"

#include <algorithm>
#include <functional>

#include "kparse/crc.h"

namespace kparse {

constinit thread_local ChecksumsAhead::InUse* detail::checksums_in_use = nullptr;

ChecksumsAhead::InUse::InUse(const ChecksumsAhead& ahead) noexcept : ahead_(ahead) { detail::checksums_in_use = this; }

ChecksumsAhead::InUse::~InUse() { detail::checksums_in_use = nullptr; }

const std::uint32_t* ChecksumsAhead::InUse::find(Bytes data) noexcept {
  const std::vector<Entry>& entries = ahead_.entries_;
  std::size_t at = next_;
  if (at >= entries.size() || entries[at].data != data.data()) [[unlikely]]
    at = std::ranges::lower_bound(entries, data.data(), std::less(), &Entry::data) - entries.begin();
  if (at == entries.size() || entries[at].data != data.data() || entries[at].size != data.size()) return nullptr;
  next_ = at + 1;
  return &entries[at].crc;
}

void ChecksumsAhead::add(Bytes data) {
  if (data.size() <= UINT32_MAX)
    entries_.push_back({data.data(), static_cast<std::uint32_t>(data.size()), crc32c(data)});
}

void ChecksumsAhead::finish() noexcept {
  if (!std::ranges::is_sorted(entries_, std::less(), &Entry::data))
    std::ranges::sort(entries_, std::less(), &Entry::data);
}

}  // namespace kparse
