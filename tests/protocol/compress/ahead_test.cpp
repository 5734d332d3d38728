// SPDX-License-Identifier: MIT
#include <gtest/gtest.h>

#include <string>

#include "protocol/compress/decompressed_ahead.h"
#include "support.h"

namespace kparse::test {
namespace {

TEST(DecompressedAhead, IsFoundByAddressWhileInUse) {
  const std::string first = sample(5000);
  const std::string second = sample(70);
  const Blob with_zstd = zstd(first);
  const Blob with_xerial = xerial({second});
  const Blob same_bytes(with_zstd.begin(), with_zstd.end());
  DecompressedAhead ahead({}, Lz4Header::checked);
  ASSERT_TRUE(ahead.add(Codec::zstd, with_zstd));
  ASSERT_TRUE(ahead.add(Codec::snappy, with_xerial));
  ahead.finish();
  const auto find = [](Codec codec, Bytes in, const DecompressLimits& limits = {}) {
    return DecompressedAhead::find(codec, in, limits, Lz4Header::checked);
  };
  {
    const DecompressedAhead::InUse in_use(ahead);
    Scratch scratch;
    const Decompressed a = decompress(Codec::zstd, with_zstd, scratch);
    const Decompressed b = decompress(Codec::snappy, with_xerial, scratch);
    EXPECT_EQ(str(a), first);  // A result in the scratch would have been overwritten.
    EXPECT_EQ(str(b), second);
    EXPECT_TRUE(b.xerial);
    EXPECT_EQ(find(Codec::zstd, same_bytes), nullptr);
    EXPECT_EQ(find(Codec::zstd, Bytes(with_zstd).first(20)), nullptr);
    EXPECT_EQ(find(Codec::gzip, with_zstd), nullptr);
    EXPECT_EQ(decompress(Codec::zstd, with_zstd, scratch, {.max_out = 4999}).error.code, Code::tooLarge);
  }
  EXPECT_EQ(find(Codec::zstd, with_zstd), nullptr);
}

TEST(DecompressedAhead, KeepsNeitherErrorsNorMoreThanItsLimit) {
  const std::string plain = sample(DecompressedAhead::max_bytes / 2 + 1);
  const Blob large = lz4(plain);
  const Blob another(large.begin(), large.end());
  DecompressedAhead ahead({}, Lz4Header::checked);
  EXPECT_FALSE(ahead.add(Codec::lz4, Bytes(large).first(100)));
  EXPECT_TRUE(ahead.add(Codec::lz4, large));
  EXPECT_FALSE(ahead.add(Codec::lz4, another));
  EXPECT_EQ(ahead.bytes(), plain.size());
  ahead.finish();

  const DecompressedAhead::InUse in_use(ahead);
  Scratch scratch;
  EXPECT_EQ(decompress(Codec::lz4, Bytes(large).first(100), scratch).error.code, Code::truncated);
  EXPECT_TRUE(str(decompress(Codec::lz4, another, scratch)) == plain);
}

}  // namespace
}  // namespace kparse::test
