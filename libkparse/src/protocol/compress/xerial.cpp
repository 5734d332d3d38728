// SPDX-License-Identifier: MIT
#include "kparse/xerial.h"

#include <new>

#include "base/support/ascii.h"

namespace kparse {

Owned<std::string> encode_xerial(Bytes data, std::uint32_t block_size) noexcept try {
  if (block_size == 0) return {.error = {.code = Code::badValue, .limit = Limit::block}};
  Scratch scratch;
  Writer out;
  const Error error = compress(Codec::snappy, data, scratch, out, {.xerial_block = block_size});
  return {std::string(text(out.view())), error};
} catch (const std::bad_alloc&) {
  return {.error = {.code = Code::noMemory}};
}

Owned<std::string> encode_xerial(std::string_view data, std::uint32_t block_size) noexcept {
  return encode_xerial(bytes_of(data), block_size);
}

Owned<std::string> decode_xerial(Bytes payload, const DecompressLimits& limits) noexcept try {
  Scratch scratch;
  const Decompressed result = decompress(Codec::snappy, payload, scratch, limits);
  return {std::string(text(result.data)), result.error};
} catch (const std::bad_alloc&) {
  return {.error = {.code = Code::noMemory}};
}

Owned<std::string> decode_xerial(std::string_view payload, const DecompressLimits& limits) noexcept {
  return decode_xerial(bytes_of(payload), limits);
}

}  // namespace kparse
