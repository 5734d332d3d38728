// SPDX-License-Identifier: MIT
#include "wire/checksums_ahead.h"

#include <gtest/gtest.h>

#include <array>
#include <thread>

#include "kparse/crc.h"

namespace kparse::test {
namespace {

// The test vectors of RFC 3720, B.4.
constexpr std::uint32_t of_32_zeros = 0x8a9136aa, of_32_ones = 0x62a8ab43;

// The bytes change after add(), so that a stored result differs from a computed one.
TEST(ChecksumsAhead, IsFoundByAddressAndSizeWhileInUse) {
  std::array<std::uint8_t, 128> memory{};
  const auto at = [&memory](std::size_t offset) { return Bytes(memory).subspan(offset, 32); };
  ChecksumsAhead ahead;
  for (const std::size_t offset : {64, 0, 32}) ahead.add(at(offset));
  ahead.add(at(96).first(31));
  ahead.finish();
  memory.fill(0xff);
  {
    ChecksumsAhead::InUse in_use(ahead);
    for (const std::size_t offset : {0, 32, 64, 32, 0, 64}) EXPECT_EQ(crc32c(at(offset)), of_32_zeros) << offset;
    EXPECT_EQ(crc32c(at(1)), of_32_ones);
    EXPECT_EQ(crc32c(at(96)), of_32_ones);
    std::thread([&at] { EXPECT_EQ(crc32c(at(0)), of_32_ones); }).join();
  }
  EXPECT_EQ(crc32c(at(0)), of_32_ones);
}

}  // namespace
}  // namespace kparse::test
