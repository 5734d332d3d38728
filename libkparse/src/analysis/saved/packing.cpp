// SPDX-License-Identifier: MIT
// A packed block is 'z' and a Zstandard frame, or 'r' and the bytes themselves.
#include "analysis/saved/packing.h"

#include <zstd.h>
#include <zstd_errors.h>

#include "kparse/error.h"

namespace kparse::analysis::parts {
namespace {

/// A small file must not be able to ask for much memory, so a block that would shrink further is stored as it is.
constexpr std::size_t max_packing_ratio = 1000;

void check_memory(std::size_t result) {
  if (ZSTD_getErrorCode(result) == ZSTD_error_memory_allocation) throw_no_memory();
}

}  // namespace

std::string pack(std::string_view block) {
  std::string packed(1 + ZSTD_compressBound(block.size()), 'z');
  const std::size_t size = ZSTD_compress(packed.data() + 1, packed.size() - 1, block.data(), block.size(), 1);
  check_memory(size);
  if (ZSTD_isError(size) != 0 || block.size() > size * max_packing_ratio) return "r" + std::string(block);
  return packed.substr(0, 1 + size);
}

std::optional<std::string> unpack(std::string_view packed) {
  if (packed.starts_with('r')) return std::string(packed.substr(1));
  if (!packed.starts_with('z')) return std::nullopt;
  packed.remove_prefix(1);
  const unsigned long long size = ZSTD_getFrameContentSize(packed.data(), packed.size());
  if (size > packed.size() * max_packing_ratio) return std::nullopt;
  std::string block(size, '\0');
  const std::size_t result = ZSTD_decompress(block.data(), block.size(), packed.data(), packed.size());
  check_memory(result);
  if (result != size) return std::nullopt;
  return block;
}

}  // namespace kparse::analysis::parts
