// SPDX-License-Identifier: MIT
#include "stream/frame/spare_buffers.h"

#include <gtest/gtest.h>

#include <vector>

namespace kparse::frame {
namespace {

TEST(SpareBuffers, SizeFieldsThatLieHoldLittle) {
  constexpr std::size_t mib = 1u << 20;
  SpareBuffers spare;
  std::vector<SpareBuffers::Piece> held;
  for (int n = 0; n < 100; ++n) {
    spare.give(spare.grow({}, mib));
    if (const auto p = spare.take(100, mib); p.data) held.push_back(p);
  }
  EXPECT_EQ(held.size(), 8u);
  for (const auto& p : held) spare.give(p);
}

}  // namespace
}  // namespace kparse::frame
