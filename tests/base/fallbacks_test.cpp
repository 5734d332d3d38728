// SPDX-License-Identifier: MIT
// The stand-ins for ISA-L, against what they replace.
#include <gtest/gtest.h>

#include <random>
#include <vector>

#include "base/wire/cpu.h"
#include "base/wire/portable_crc.h"
#include "kparse/crc.h"

namespace kparse::test {
namespace {

TEST(PortableCrc, GivesTheStandardCheckValues) {
  const std::vector<std::uint8_t> digits = {'1', '2', '3', '4', '5', '6', '7', '8', '9'};
  EXPECT_EQ(portable_crc::by_table<portable_crc::castagnoli>(digits), 0xe3069283);
  EXPECT_EQ(portable_crc::by_table<portable_crc::ieee>(digits), 0xcbf43926);
}

TEST(PortableCrc, AgreesWithTheLibraryAtEveryLength) {
  std::mt19937 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp)
  for (std::vector<std::uint8_t> data; data.size() < 1100; data.push_back(static_cast<std::uint8_t>(random()))) {
    ASSERT_EQ(portable_crc::by_table<portable_crc::castagnoli>(data), crc32c(data)) << data.size();
    ASSERT_EQ(portable_crc::by_table<portable_crc::ieee>(data), crc32(data)) << data.size();
#if defined(__x86_64__)
    if (!cpu::has_crc) continue;
    ASSERT_EQ(portable_crc::by_instruction(data), crc32c(data)) << data.size();
#endif
  }
}

}  // namespace
}  // namespace kparse::test
