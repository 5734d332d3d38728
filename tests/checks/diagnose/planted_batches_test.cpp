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

TEST(PlantedMistakes, AreNamedInBatches) {
  Score score;
  each_planted_batch([&](const PlantedBatch& planted) {
    const auto found = diagnoses_of(planted.bytes);
    if (found.empty()) return;
    score.add(planted.kind, planted.field == "*" ? "" : "batches." + planted.field, found[0]);
    check_corrections(found[0], planted.bytes, is_one_valid_batch);
  });
  score.check(12);
}

}  // namespace
}  // namespace kparse::planting
