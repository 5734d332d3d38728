// SPDX-License-Identifier: MIT
// The diagnosis of record batches with planted mistakes.
#include "planted_batches.h"

namespace kparse::planting {
namespace {

bool is_one_valid_batch(const std::string& bytes) {
  struct Outcomes : RecordSink {
    std::vector<bool> valid = {};
    void end_batch(const Batch& b, const Error& error) { valid.push_back(!error && b.crc_valid); }
    void partial(std::uint64_t /*bytes*/, std::uint64_t /*need*/) { valid.push_back(false); }
  } outcomes;
  Scratch scratch;
  read_records(view(bytes), {}, scratch, outcomes);
  return outcomes.valid == std::vector{true};
}

/// A message set of format 0 with one message, which has no key.
std::string legacy_message(Codec codec, const std::string& content) {
  Scratch scratch;
  Writer value;
  EXPECT_FALSE(compress(codec, view(content), scratch, value));
  const std::string checked = big_endian(static_cast<int>(codec), 2) + big_endian(-1, 4) +
                              big_endian(std::ssize(value.view()), 4) + std::string(text(value.view()));
  return big_endian(0, 8) + big_endian(std::ssize(checked) + 4, 4) + big_endian(crc32(view(checked)), 4) + checked;
}

TEST(Diagnosis, AMessageThatIsCompressedTwiceGetsNoCorrection) {
  const std::string once = legacy_message(Codec::snappy, legacy_message(Codec::none, "value"));
  ASSERT_TRUE(is_one_valid_batch(once));
  const std::string twice = legacy_message(Codec::snappy, once);
  ASSERT_FALSE(is_one_valid_batch(twice));
  EXPECT_TRUE(diagnoses_of(twice).empty());
}

TEST(Diagnosis, CorrectsTheBlockLengthOfALegacyMessage) {
  std::string bytes = legacy_message(Codec::snappy, legacy_message(Codec::none, "value"));
  const std::string right = bytes;
  bytes.replace(42, 4, reversed(bytes.substr(42, 4)));
  bytes.replace(12, 4, big_endian(crc32(view(bytes).subspan(16)), 4));
  EXPECT_EQ(diagnoses_of(bytes).at(0).corrected, std::vector{right});
}

Score score_of_batches(Padding padding) {
  Score score;
  each_planted_batch(
      [&](const PlantedBatch& planted) {
        const auto found = diagnoses_of(planted.bytes);
        if (found.empty()) return;
        score.add(planted.kind, planted.field == "*" ? "" : "batches." + planted.field, found[0]);
        check_corrections(found[0], planted.bytes, is_one_valid_batch);
      },
      padding);
  return score;
}

TEST(PlantedMistakes, AreNamedInBatches) { score_of_batches({}).check(12); }

TEST(PlantedMistakes, AreNamedInPaddedBatches) {
  const Score shortest = score_of_batches({});
  for (const Padding padding : paddings) score_of_batches(padding).check_as_good_as(shortest);
}

/// One record with the key "k" and the value "value".
std::string sealed_batch() {
  const std::string header = big_endian(0, 12) + big_endian(-1, 4) + '\2' + big_endian(0, 26) + std::string(14, '\xff');
  return NaiveEncoder("", "").batch({header + big_endian(1, 4), Codec::none, {{0, 0, "k", "value", {}}}});
}

TEST(Diagnosis, CorrectsAChecksumOnlyIfAKnownMistakeGivesIt) {
  const std::string right = sealed_batch(), checked = right.substr(21);
  const std::uint32_t crc = crc32c(view(checked));
  const std::string zeroed = right.substr(0, 17) + big_endian(0, 4) + checked;
  std::uint32_t from_zero = 0;
  for (const char byte : checked) {
    from_zero ^= static_cast<std::uint8_t>(byte);
    for (int bit = 0; bit < 8; ++bit) from_zero = from_zero >> 1 ^ (from_zero % 2 == 0 ? 0 : 0x82f63b78U);
  }
  for (const std::uint32_t stored :
       {0U, ~crc, __builtin_bswap32(crc), crc ^ 16, crc32(view(checked)), from_zero, ~from_zero, crc32c(view(zeroed)),
        crc32c(view(zeroed).subspan(17)), crc32c(view(right).subspan(61))}) {
    const auto found = diagnoses_of(std::string(right).replace(17, 4, big_endian(stored, 4)));
    EXPECT_EQ(found.at(0).mistakes.at(0).expected, to_hex(view(right).subspan(17, 4))) << found[0].text();
  }
  // Here the stored checksum is right, and the value is not.
  for (const char* value : {"valuE", "VALUE"}) {
    const auto found = diagnoses_of(std::string(right).replace(right.find("value"), 5, value));
    EXPECT_EQ(found.at(0).mistakes.at(0).kind, "crc");
    EXPECT_EQ(found[0].mistakes[0].expected, "") << found[0].text();
    EXPECT_TRUE(found[0].corrected.empty());
  }
}

}  // namespace
}  // namespace kparse::planting
