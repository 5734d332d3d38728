// SPDX-License-Identifier: MIT
#include "kparse/framing.h"

#include <gtest/gtest.h>

#include "support.h"

namespace kparse::test {
namespace {

using Kind = FramingPart::Kind;

struct Parts final : FramingVisitor {
  std::vector<FramingPart> all;

  Parts(Codec codec, Bytes payload, std::uint64_t max_output = 1 << 30) {
    EXPECT_FALSE(read_framing(codec, payload, *this, max_output));
    std::size_t end = 0;
    for (const FramingPart& part : all) EXPECT_EQ(std::exchange(end, part.offset + part.size), part.offset);
    EXPECT_EQ(end, payload.size());
  }
  void part(const FramingPart& part) noexcept override { all.push_back(part); }

  [[nodiscard]] std::vector<std::uint64_t> values(Kind kind) const {
    std::vector<std::uint64_t> found;
    for (const FramingPart& part : all)
      if (part.kind == kind) found.push_back(part.value);
    return found;
  }
  [[nodiscard]] std::size_t count(Kind kind) const { return values(kind).size(); }
};

using Values = std::vector<std::uint64_t>;

TEST(Framing, FindsWhereEachGzipMemberEnds) {
  for (const std::size_t size : {0, 1, 9, 100, 16384, 200'000}) {
    Blob payload = gzip(sample(size));
    append(payload, gzip("123456789"));
    append(payload, view("trailing bytes"));
    const Parts parts(Codec::gzip, payload);
    EXPECT_EQ(parts.values(Kind::gzip_size), (Values{size, 9}));
    EXPECT_EQ(parts.values(Kind::gzip_crc).back(), 0xcbf43926) << "the check value of CRC-32";
    EXPECT_EQ(parts.all.back().kind, Kind::unreadable);
    EXPECT_EQ(parts.all.back().size, 14);
  }
}

TEST(Framing, ReadsOptionalGzipFieldsAndStopsAtTheLimit) {
  const Parts parts(Codec::gzip,
                    from_hex("1f8b 08 1e 00000000 00 03  0200 abcd  6100  6200  1234  0300  00000000 00000000"));
  for (const Kind kind :
       {Kind::gzip_extra, Kind::gzip_name, Kind::gzip_comment, Kind::gzip_header_crc, Kind::gzip_size})
    EXPECT_EQ(parts.count(kind), 1);
  EXPECT_EQ(Parts(Codec::gzip, gzip(sample(100'000)), 50'000).all.back().kind, Kind::unreadable);
}

TEST(Framing, TellsXerialFromRawSnappy) {
  const Blob framed = xerial({"a", "bcd"}), raw = snappy_raw(sample(300));
  EXPECT_EQ(name_of(framing_of(Codec::snappy, framed)), "xerial");
  EXPECT_EQ(name_of(framing_of(Codec::snappy, raw)), "raw");
  // A short literal takes a size, a tag and its bytes.
  EXPECT_EQ(Parts(Codec::snappy, framed).values(Kind::xerial_block_length), (Values{3, 5}));
  EXPECT_EQ(Parts(Codec::snappy, raw).values(Kind::snappy_size), Values{300});
}

TEST(Framing, ReadsLz4AndZstdFrames) {
  const Parts lz4_parts(Codec::lz4,
                        lz4(sample(150'000), {.block_checksum = true, .content_checksum = true, .content_size = true}));
  EXPECT_EQ(lz4_parts.count(Kind::lz4_block_checksum), 3);
  EXPECT_EQ(lz4_parts.values(Kind::lz4_content_size), Values{150'000});
  EXPECT_EQ(lz4_parts.all.back().kind, Kind::lz4_content_checksum);

  Blob frames = from_hex("502a4d18 02000000 ffff");
  append(frames, zstd(sample(1000), true, true));
  const Parts zstd_parts(Codec::zstd, frames);
  EXPECT_EQ(zstd_parts.values(Kind::zstd_skippable_size), Values{2});
  EXPECT_EQ(zstd_parts.values(Kind::zstd_content_size), Values{1000});
  EXPECT_EQ(zstd_parts.all.back().kind, Kind::zstd_checksum);
  EXPECT_EQ(framing_of(Codec::lz4, frames), Framing::unknown);
}

TEST(Framing, CoversTruncatedPayloads) {
  const std::string data = sample(200);
  for (const auto& [codec, payload] : {std::pair{Codec::gzip, gzip(data)},
                                       {Codec::snappy, xerial({data})},
                                       {Codec::lz4, lz4(data)},
                                       {Codec::zstd, zstd(data)}})
    for (std::size_t size = 0; size <= payload.size(); ++size) Parts(codec, Bytes(payload).first(size));
}

}  // namespace
}  // namespace kparse::test
