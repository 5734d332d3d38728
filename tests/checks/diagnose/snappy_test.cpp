// SPDX-License-Identifier: MIT
// The diagnosis of snappy framing and of layers of compression. The blocks and their framing are written here, from
// Snappy's format_description.txt and snappy-java's SnappyOutputStream.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <random>
#include <string>
#include <tuple>
#include <vector>

#include "base/support/ascii.h"
#include "checks/diagnose/snappy_payload.h"
#include "kparse/check.h"
#include "kparse/convert.h"
#include "kparse/crc.h"

namespace kparse {
namespace {

using namespace std::string_literals;
using Random = std::mt19937;

std::string magic() { return "\x82SNAPPY\0"s; }

std::string big(std::uint64_t value, std::size_t width = 4) {
  std::string bytes;
  while (width-- > 0) bytes += static_cast<char>(value >> (8 * width));
  return bytes;
}
std::string little(std::uint64_t value, std::size_t width = 4) {
  std::string bytes = big(value, width);
  std::ranges::reverse(bytes);
  return bytes;
}
std::string varint(std::size_t value) {
  std::string bytes;
  for (; value > 127; value >>= 7U) bytes += static_cast<char>(value | 128U);
  return bytes + static_cast<char>(value);
}
std::string header() { return magic() + big(1) + big(1); }
std::string noise(Random& random, std::size_t size) {
  std::string bytes;
  while (bytes.size() < size) bytes += static_cast<char>(random());
  return bytes;
}

/// Literals, and copies with offsets of two bytes.
std::string elements(const std::string& plain) {
  std::string out;
  for (std::size_t at = 0; at < plain.size();) {
    const std::string next = plain.substr(at, 8);
    const std::size_t from = plain.find(next);
    out += from < at ? static_cast<char>((next.size() - 1) * 4 + 2) + little(at - from, 2)
                     : static_cast<char>((next.size() - 1) * 4) + next;
    at += next.size();
  }
  return out;
}
std::string raw(const std::string& plain) { return varint(plain.size()) + elements(plain); }
std::string xerial(const std::string& block) { return header() + big(block.size()) + block; }

std::string records(Random& random, std::size_t count) {
  std::string all;
  for (std::size_t index = 0; index < count; ++index) {
    const std::string value = noise(random, 10 + random() % 60) + std::string(random() % 200, 'x');
    const std::string record = "\0\0"s + varint(2 * index) + '\1' + varint(2 * value.size()) + value + '\0';
    all += varint(2 * record.size()) + record;
  }
  return all;
}

/// The header's fields after the attributes.
std::string last_fields(std::size_t count) {
  return big(count - 1) + big(1'767'225'600'000, 8) + big(1'767'225'600'000, 8) + std::string(14, '\xff') + big(count);
}

std::vector<Finding> findings_of(Codec codec, const std::string& after_attributes) {
  const std::string checked = big(static_cast<std::uint64_t>(codec), 2) + after_attributes;
  const std::string batch =
      big(0, 8) + big(checked.size() + 9) + big(UINT32_MAX) + '\2' + big(crc32c(bytes_of(checked))) + checked;
  const std::string request = big(7) + big(1) + "\0\1c\xff\xff\xff\xff"s + big(30'000) + big(1) + "\0\1t"s + big(1) +
                              big(0) + big(batch.size()) + batch;
  return check_request(bytes_of(big(request.size()) + request));
}

Mistake mistake_of(Codec codec, const std::string& after_attributes) {
  const std::vector<Finding> findings = findings_of(codec, after_attributes);
  EXPECT_EQ(findings.size(), 1U);
  return findings.empty() || findings[0].mistakes.empty() ? Mistake() : findings[0].mistakes[0];
}

Mistake mistake_of(const std::string& payload) {
  Scratch scratch;
  const Error error = decompress(Codec::snappy, bytes_of(payload), scratch).error;
  return error ? diagnose::diagnose_snappy(bytes_of(payload), error) : Mistake();
}

struct Head {
  std::string bytes, words;
};
struct Frame {
  std::function<std::string(const std::string& block, std::size_t plain)> write;
  std::string words;
};

std::vector<Head> heads() {
  return {{header(), ""},
          {"", "header is missing"},
          {magic(), "lacks its two version fields"},
          {magic() + "\1\1", "followed by 2 bytes instead of two int32 version fields"},
          {"\xc2" + header(), "encoded as UTF-8"},
          {"\x82SNAPPY" + big(1) + big(1), "has 7 bytes instead of 8"},
          {header().substr(1), "has 7 bytes instead of 8"},
          {"\x82snappy\0"s + big(1) + big(1), "magic of the xerial header is wrong"},
          {"abc" + header(), "header is preceded by 3 bytes"}};
}

std::vector<Frame> frames() {
  using Block = const std::string&;
  return {{[](Block b, std::size_t) { return big(b.size()) + b; }, ""},
          {[](Block b, std::size_t) { return little(b.size()) + b; }, "is little-endian"},
          {[](Block b, std::size_t) { return big(b.size() + 4) + b; }, "counts its own bytes"},
          {[](Block b, std::size_t plain) { return big(plain) + b; }, "is the size before compression"},
          {[](Block b, std::size_t plain) { return big(plain) + big(b.size()) + b; }, "preceded by its size before"},
          {[](Block b, std::size_t) { return big(b.size()) + "CRC!" + b; }, "separated from its length by 4 bytes"}};
}

TEST(SnappyDiagnosis, NamesEveryDifferenceAndNoOther) {
  Random random(1);  // NOLINT(cert-*): the test must be repeatable.
  const std::vector<Head> all_heads = heads(), trailers = {{"", ""}, {big(0), "a length of 0"}};
  const std::vector<Frame> all_frames = frames();
  for (int round = 0; round < 1500; ++round) {
    const Head &head = all_heads[random() % all_heads.size()], &trailer = trailers[random() % trailers.size()];
    const Frame& frame = all_frames[random() % all_frames.size()];
    const std::size_t count = 1 + random() % 4, block_count = 1 + random() % 3;
    const std::string plain = records(random, count);
    std::string payload = head.bytes;
    bool is_ambiguous = false;
    for (std::size_t at = 0, size = plain.size() / block_count + 1; at < plain.size(); at += size) {
      const std::string part = plain.substr(at, size), block = raw(part);
      payload += frame.write(block, part.size());
      is_ambiguous = is_ambiguous || part.size() == block.size() || part.size() == block.size() + 4;
    }
    payload += trailer.bytes;
    if (is_ambiguous) continue;
    SCOPED_TRACE(to_hex(bytes_of(payload)));
    const std::vector<std::string> planted = {head.words, frame.words, trailer.words};
    const auto differences = 3 - std::ranges::count(planted, "");
    if (differences == 0) {
      ASSERT_TRUE(findings_of(Codec::snappy, last_fields(count) + payload).empty());
      continue;
    }
    const std::string message = mistake_of(Codec::snappy, last_fields(count) + payload).message;
    for (const std::string& words : planted) ASSERT_NE(message.find(words), std::string::npos) << message;
    ASSERT_EQ(message.find(", and ") != std::string::npos, differences > 1) << message;
    ASSERT_EQ(mistake_of(payload).message, message);
  }
}

TEST(SnappyDiagnosis, DescribesOtherBytesAroundTheBlocks) {
  Random random(2);  // NOLINT(cert-*): the test must be repeatable.
  const std::string plain = records(random, 4), a = raw(plain.substr(0, 50)), b = raw(plain.substr(50));
  const std::string sized_a = big(a.size()) + a, sized_b = big(b.size()) + b;
  const std::vector<Head> cases = {
      {header() + a + b, "the length of a xerial block is missing"},
      {header() + big(a.size(), 2) + a + big(b.size(), 2) + b, "is an int16 instead of an int32"},
      {header() + big(a.size(), 8) + a + big(b.size(), 8) + b, "is an int64 instead of an int32"},
      {header() + varint(a.size()) + a + varint(b.size()) + b, "is an unsigned varint instead of an int32"},
      {header() + big(a.size() + 1) + a + big(b.size() + 1) + b, "is too large by 1"},
      {header() + sized_a + big(9999) + b, "is not the size of the compressed block"},
      {header() + sized_a + "CRC!" + sized_b + "CRC?", "each block is followed by 4 bytes"},
      {header() + big(a.size() + 4) + a + "CRC!" + big(b.size() + 4) + b + "CRC?", "each block is followed by 4 bytes"},
      {header() + "\7" + sized_a + "\7" + sized_b, "the length of each block is preceded by 1 byte"},
      {header() + sized_a + "\r\n" + sized_b, "the blocks are separated by 2 bytes"},
      {header() + big(plain.size()) + sized_a + sized_b, "followed by 4 bytes with the size before compression"},
      {header() + sized_a + sized_b + "trailer", "the last snappy block is followed by 7 bytes"},
      {header() + sized_a + sized_b + std::string(500, 0), "followed by 500 bytes of zeros"},
      {"0123456789" + sized_a + sized_b, "begins with 10 bytes instead of the xerial header"},
      {sized_a + sized_b + big(1) + '\0', "the xerial header is missing"},
      {a + b, "2 raw snappy blocks"},
      {"\2" + raw(plain), "the raw snappy block is preceded by 1 byte"},
      {raw(plain) + '\0', "the last snappy block is followed by 1 byte"},
      {elements(plain), "does not begin with its size"},
      {xerial(big(plain.size()) + elements(plain)), "does not begin with its size"},
      {xerial(plain), "are not compressed"},
      {xerial(xerial(raw(plain))), "have xerial framing of their own"}};
  for (const Head& planted : cases) {
    const std::string message = mistake_of(Codec::snappy, last_fields(4) + planted.bytes).message;
    EXPECT_NE(message.find(planted.words), std::string::npos) << planted.words << " / " << message;
  }
}

TEST(SnappyDiagnosis, BlamesNoFramingForDamageOrNoise) {
  Random random(3);  // NOLINT(cert-*): the test must be repeatable.
  for (int round = 0; round < 3000; ++round) {
    const std::string a = raw(records(random, 1)), b = raw(records(random, 1));
    std::string payload = round % 2 == 0 ? xerial(a) + big(b.size()) + b : a;
    if (round % 3 == 0) {
      payload = noise(random, 1 + random() % 100);
    } else if (round % 3 == 1) {
      payload.resize(payload.size() - 1 - random() % (payload.size() - 16));
    } else {
      payload[payload.size() - 1 - random() % (round % 2 == 0 ? b : a).size()] = static_cast<char>(random());
    }
    const Mistake mistake = mistake_of(payload);
    EXPECT_TRUE(mistake.kind.empty() || mistake.kind == "unexplained")
        << to_hex(bytes_of(payload)) << ' ' << mistake.message;
  }
}

TEST(SnappyDiagnosis, FindsNoBlocksInsideADamagedOne) {
  // The content reads as a length of 1 and a block of one byte.
  const std::string lookalike = raw("ab" + big(1) + "cdefgh") + "\1\0z"s;
  EXPECT_EQ(mistake_of(header() + big(99) + lookalike.substr(1)).kind, "unexplained");
  const std::string block = raw("abcdefgh"), sized = big(block.size()) + block;
  EXPECT_EQ(mistake_of(header() + sized + big(0x7700) + "\xff" + block.substr(1) + sized).kind, "unexplained");
}

/// Where the payload begins in the request of findings_of().
constexpr std::size_t payload_at = 4 + 11 + 8 + 4 + 3 + 4 + 4 + 4 + 61;

/// One literal of 300 bytes, a copy of 20 from 290 bytes back, and a literal with the rest.
std::string block_with(const std::string& plain, bool big_length, bool big_offset, unsigned literal_base,
                       unsigned copy_base) {
  const auto literal = [&](const std::string& bytes) {
    return '\xf4' + (big_length ? big : little)(bytes.size() - literal_base, 2) + bytes;
  };
  return varint(plain.size()) + literal(plain.substr(0, 300)) + static_cast<char>((20 - copy_base) * 4 + 2) +
         (big_offset ? big : little)(290, 2) + literal(plain.substr(320));
}

TEST(SnappyDiagnosis, NamesTheMistakesInLiteralsAndCopies) {
  const std::string record = "\0\0\0\1"s + varint(800) + std::string(400, 'x') + '\0';
  const std::string plain = varint(2 * record.size()) + record;
  const std::string words[] = {"literal is big-endian", "copy is big-endian", "literal has its length instead",
                               "copy has its length instead"};
  for (unsigned planted = 1; planted < 16; ++planted) {
    const auto has = [planted](unsigned kind) { return (planted >> kind & 1U) != 0; };
    const std::string block = block_with(plain, has(0), has(1), has(2) ? 0 : 1, has(3) ? 0 : 1);
    for (const std::string& payload : {block, xerial(block)}) {
      const Mistake found = mistake_of(Codec::snappy, last_fields(1) + payload), alone = mistake_of(payload);
      for (unsigned kind = 0; kind < 4; ++kind)
        EXPECT_EQ(found.message.find(words[kind]) != std::string::npos, has(kind)) << planted << found.message;
      const bool in_literal = has(0) || has(2);
      EXPECT_EQ(found.offset, payload_at + payload.size() - block.size() + (in_literal ? 2 : 305));
      EXPECT_EQ(found.expected, in_literal ? "f42b01" : "4e2201");
      // Without records to confirm it, a copy that is too long may as well be damage.
      EXPECT_EQ(alone.message == found.message, planted != 8) << alone.message;
    }
  }
}

TEST(SnappyDiagnosis, NamesAWrongPreambleWithoutABatch) {
  const std::string plain = "twenty bytes of text";
  for (const std::string& preamble : {big(20), little(20), varint(40)}) {
    const Mistake mistake = mistake_of(xerial(preamble + elements(plain)));
    EXPECT_NE(mistake.message.find("does not begin with its size"), std::string::npos) << mistake.message;
    EXPECT_EQ(mistake.expected, "14");
  }
}

TEST(SnappyDiagnosis, PointsAtTheImpossibleElement) {
  struct Case {
    std::string block;
    std::size_t offset;
    std::string words;
  };
  const std::string start = "\x0a\x0cwxyz", first = xerial(raw("a valid block"));
  for (const Case& planted : std::vector<Case>{
           {start + "\x50xy", 6, "the literal at byte 6 of the block is longer than the rest of the block (2 bytes)"},
           {start + "\x09\x07", 6, "the copy at byte 6 of the block begins before the start of the output"},
           {start + "\x09\0"s, 6, "the copy at byte 6 of the block has the offset 0"},
           {start + "\x16\1", 6, "the copy at byte 6 of the block is cut off"},
           {start + "\x1d\1", 6, "the copy at byte 6 of the block goes beyond the uncompressed length of 10 bytes"},
           {start, 0, "the uncompressed length is 10 bytes, but the literals and copies give only 4"},
           {"\xff\xff", 0, "the uncompressed length is not a valid varint"}}) {
    const std::string payload = first + big(planted.block.size()) + planted.block;
    const std::string words = "in xerial block [1], " + planted.words;
    EXPECT_TRUE(mistake_of(payload).message.starts_with(words)) << mistake_of(payload).message;
    EXPECT_EQ(mistake_of(payload).offset, first.size() + 4 + planted.offset);
    const Finding finding = findings_of(Codec::snappy, last_fields(1) + payload).at(0);
    EXPECT_NE(finding.message.find(words), std::string::npos) << finding.message;
    EXPECT_EQ(finding.mistakes.at(0).offset, payload_at + first.size() + 4 + planted.offset);
  }
}

TEST(CodecDiagnosis, DoesNotStopAtWhatDecoded) {
  Random random(4);  // NOLINT(cert-*): the test must be repeatable.
  // A stored or raw block with five bytes, and then one that is invalid. RFC 1951, the LZ4 frame format and RFC 8878.
  const std::vector<std::tuple<Codec, std::string, std::string>> cases = {
      {Codec::gzip, "\x1f\x8b\x08\0\0\0\0\0\0\3\0\5\0\xfa\xffhello"s, "\7"},
      {Codec::lz4, "\x04\x22\x4d\x18\x60\x70\x73\5\0\0\x80hello"s, "\3\0\0\0\0\xff\xff"s},
      {Codec::zstd, "\x28\xb5\x2f\xfd\0\0\x28\0\0hello"s, "\x0f\0\0"s}};
  for (const auto& [codec, valid, invalid] : cases) {
    const Mistake mistake = mistake_of(codec, last_fields(1).append(valid).append(invalid).append(noise(random, 40)));
    EXPECT_EQ(mistake.kind, "unexplained");
    EXPECT_GE(mistake.offset, payload_at + valid.size()) << name_of(codec);
    EXPECT_LE(mistake.offset, payload_at + valid.size() + invalid.size() + 8) << name_of(codec);
  }
}

TEST(LayerDiagnosis, SeesThroughEveryCodec) {
  Random random(5);  // NOLINT(cert-*): the test must be repeatable.
  const std::string plain = records(random, 3), fields = last_fields(3);
  const auto packed = [](Codec codec, const std::string& bytes) {
    Scratch scratch;
    Writer out;
    EXPECT_FALSE(compress(codec, bytes_of(bytes), scratch, out));
    return std::string(text(out.view()));
  };
  const std::string counted = big(3) + plain, sized = fields + "size";
  const auto codecs = {Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd};
  for (const Codec codec : codecs) {
    for (const Codec inner : codecs)
      EXPECT_EQ(mistake_of(codec, fields + packed(codec, packed(inner, plain))).message,
                "the records are compressed twice: " + std::string(name_of(inner)) + " inside " +
                    std::string(name_of(codec)));
    EXPECT_EQ(mistake_of(codec, fields + packed(codec, counted)).message,
              "the compressed data repeats the record count before the records");
    EXPECT_EQ(mistake_of(codec, fields.substr(0, fields.size() - 4) + packed(codec, counted)).message,
              "the compressed data includes the record count, but only the records may be compressed");
    EXPECT_NE(mistake_of(codec, sized + packed(codec, plain)).message.find("preceded by 4 bytes"), std::string::npos);
  }
}

}  // namespace
}  // namespace kparse
