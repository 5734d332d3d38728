// SPDX-License-Identifier: GPL-2.0-or-later
#include "decompressed_bytes.h"

#include <algorithm>
#include <climits>

#include "preferences.h"

namespace kparse::dissector {
namespace {

struct DecompressedTab {
  std::uint64_t allowance = 0, size = 0, used = 0;
  std::uint8_t* bytes = nullptr;
  tvbuff_t* tvb = nullptr;
} decompressed_tab;

tvbuff_t* child_tvb(tvbuff_t* parent, const void* bytes, std::uint64_t size) {
  return tvb_new_child_real_data(parent, static_cast<const std::uint8_t*>(bytes), static_cast<unsigned>(size),
                                 static_cast<int>(size));
}

}  // namespace

void begin_decompressed_bytes(std::uint64_t tab_size) noexcept {
  const auto allowance = std::min<std::uint64_t>(std::uint64_t{preferences.max_uncompressed} << 20, INT_MAX);
  decompressed_tab = {allowance, std::min(allowance, tab_size)};
}

KeptBatch keep_decompressed(Bytes bytes, tvbuff_t* parent, packet_info* pinfo) {
  DecompressedTab& tab = decompressed_tab;
  if (bytes.size() > tab.allowance) return {};
  tab.allowance -= bytes.size();
  if (bytes.size() > tab.size - tab.used)
    return {child_tvb(parent, wmem_memdup(pinfo->pool, bytes.data(), bytes.size()), bytes.size()), 0};
  if (!tab.tvb) {
    tab.bytes = static_cast<std::uint8_t*>(wmem_alloc0(pinfo->pool, tab.size));
    tab.tvb = child_tvb(parent, tab.bytes, tab.size);
    add_new_data_source(pinfo, tab.tvb, "Decompressed records");
  }
  std::copy(bytes.begin(), bytes.end(), tab.bytes + tab.used);
  tab.used += bytes.size();
  return {tab.tvb, static_cast<int>(tab.used - bytes.size())};
}

}  // namespace kparse::dissector
