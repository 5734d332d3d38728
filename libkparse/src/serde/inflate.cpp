// SPDX-License-Identifier: MIT
#include "serde/inflate.h"

#include <algorithm>
#include <string_view>

#include "protocol/compress/deflate.h"

namespace kparse::serde {
namespace {

std::uint32_t adler32(std::string_view data) noexcept {
  constexpr std::uint32_t modulus = 65'521;
  std::uint32_t low = 1, high = 0;
  for (const char byte : data) {
    low = (low + static_cast<std::uint8_t>(byte)) % modulus;
    high = (high + low) % modulus;
  }
  return high << 16 | low;
}

}  // namespace

bool inflate_raw(Bytes in, std::size_t most, std::string& out) {
  const std::uint64_t room = most - std::min(most, out.size());
  std::uint64_t left = room;
  std::size_t used = 0;
  const Error error = measure_deflate(in, left, used);
  throw_if_no_memory(error);
  if (error || in.size() - used > 4) return false;
  const std::size_t at = out.size();
  left = room - left;
  out.resize(at + left);
  throw_if_no_memory(measure_deflate(in, left, used, out.data() + at));
  return true;
}

bool inflate_zlib(Bytes in, std::size_t most, std::string& out) {
  if (in.size() < 7 || (in[0] & 15) != 8 || load_be<std::uint16_t>(in.data()) % 31 != 0) return false;
  const std::size_t at = out.size();
  return inflate_raw(in.subspan(2), most, out) &&
         adler32(std::string_view(out).substr(at)) == load_be<std::uint32_t>(in.last(4).data());
}

}  // namespace kparse::serde
