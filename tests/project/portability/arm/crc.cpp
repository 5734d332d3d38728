// SPDX-License-Identifier: MIT
// Compares both checksums with their published check values and with the tables. With an argument, it first calls
// use_baseline_cpu().
#include "kparse/crc.h"

#include <vector>

#include "base/wire/cpu.h"
#include "base/wire/portable_crc.h"

int main(int count, char**) {
  using namespace kparse::portable_crc;
  if (count > 1) kparse::use_baseline_cpu();
  std::vector<std::uint8_t> data = {'1', '2', '3', '4', '5', '6', '7', '8', '9'};
  if (kparse::crc32c(data) != 0xe3069283 || kparse::crc32(data) != 0xcbf43926) return 1;
  for (; data.size() < 600; data.push_back(static_cast<std::uint8_t>(data.size() * 151))) {
    for (std::size_t start = 0; start <= 9; ++start) {  // every alignment, and every length from 0
      const kparse::Bytes part = kparse::Bytes(data).subspan(start);
      if (kparse::crc32c(part) != by_table<castagnoli>(part) || kparse::crc32(part) != by_table<ieee>(part)) return 1;
    }
  }
  return 0;
}
