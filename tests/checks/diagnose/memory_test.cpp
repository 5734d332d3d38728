// SPDX-License-Identifier: MIT
// The memory of earlier searches must save steps, and not change what is named.
#include <random>

#include "planted_batches.h"
#include "planted_messages.h"

namespace kparse::planting {
namespace {

/// Compares each diagnosis with that of a full search.
class Comparison {
 public:
  void add(const std::string& kind, const std::string& field, const diagnose::Diagnosis& searched,
           const diagnose::Diagnosis& remembered) {
    ASSERT_EQ(searched.mistakes.empty(), remembered.mistakes.empty());
    if (searched.mistakes.empty()) return;
    searched_.add(kind, field, searched);
    remembered_.add(kind, field, remembered);
    ++count_;
    const Mistake &a = searched.mistakes[0], &b = remembered.mistakes[0];
    if (!searched.is_explained()) return;  // It may have reached its limit.
    if (std::tie(a.kind, a.field, a.offset, a.expected) == std::tie(b.kind, b.field, b.offset, b.expected)) return;
    ++differences_;
    std::printf("%s %s\n  searched:   %s\n  remembered: %s\n", kind.c_str(), field.c_str(), searched.sentence().c_str(),
                remembered.sentence().c_str());
  }

  void check() const {
    std::printf("%zu of %zu begin with another mistake\n", differences_, count_);
    EXPECT_GT(count_, 1500U);
    EXPECT_LE(differences_, count_ / 250);
    remembered_.check_as_good_as(searched_);
  }

 private:
  Score searched_, remembered_;
  std::size_t count_ = 0, differences_ = 0;
};

// One connection makes every mistake, which gives a remembered one the best chance to fit by accident.
TEST(RememberedMistakes, AreThoseOfAFullSearchInBatches) {
  diagnose::Diagnoser remembering;
  remembering.set_sender(1);
  Comparison comparison;
  each_planted_batch([&](const PlantedBatch& planted) {
    const auto searched = diagnoses_of(planted.bytes);
    if (searched.empty()) return;
    remembering.begin_run();
    comparison.add(planted.kind, planted.field == "*" ? "" : "batches." + planted.field, searched[0],
                   diagnoses_of(planted.bytes, remembering).at(0));
  });
  comparison.check();
}

TEST(RememberedMistakes, AreThoseOfAFullSearchInMessages) {
  diagnose::Diagnoser searching, remembering;
  remembering.set_sender(1);
  Comparison comparison;
  const UsePlanted compare = [&](const PlantedMessage& planted) {
    const auto diagnosis_by = [&](diagnose::Diagnoser& diagnoser) {
      diagnoser.begin_run();
      diagnoser.begin_message();
      return diagnoser.message({.bytes = view(planted.bytes), .message = planted.message, .version = planted.version});
    };
    comparison.add(planted.kind, planted.field, diagnosis_by(searching), diagnosis_by(remembering));
  };
  each_planted_message(60, compare, std::nullopt, 6);
  comparison.check();
}

/// Five records whose values depend on `number`.
GoldenBatch numbered_batch(int number, Codec codec = Codec::none) {
  GoldenBatch batch{big_endian(0, 12) + big_endian(-1, 4) + '\2' + big_endian(0, 4) +
                        big_endian(static_cast<int>(codec), 2) + big_endian(4, 4) + big_endian(0, 16) +
                        std::string(14, '\xff') + big_endian(5, 4),
                    codec,
                    {}};
  for (int index = 0; index < 5; ++index)
    batch.records.push_back({0, index, "key", "order " + std::to_string(number * 7 + index), {{"tenant", "acme"}}});
  return batch;
}

/// Its checksum is right, but the last record ends in bytes that no mistake explains.
std::string damaged_batch(int number) {
  std::string bytes = NaiveEncoder("", "").batch(numbered_batch(number));
  bytes.replace(bytes.size() - 13, 13, 13, '\xf7');
  return bytes.replace(17, 4, big_endian(crc32c(view(bytes).subspan(21)), 4));
}

TEST(RememberedMistakes, DoNotUseUpTheStepsOfARun) {
  const NaiveEncoder wide("width", "*"), unsigned_keys("not-zigzag", "records.key"),
      reversed("block-length", "records");
  diagnose::Diagnoser diagnoser;
  for (int number = 0; number < 3000; ++number) {
    diagnoser.set_sender(number < 2000 ? 0 : number);  // In the end, the client connects again for each request.
    ASSERT_EQ(diagnoses_of(wide.batch(numbered_batch(number)), diagnoser).at(0).mistakes.at(0).kind, "width");
    ASSERT_EQ(diagnoses_of(unsigned_keys.batch(numbered_batch(number)), diagnoser).at(0).mistakes.at(0).kind,
              "not-zigzag");
    ASSERT_EQ(diagnoses_of(reversed.batch(numbered_batch(number, Codec::snappy)), diagnoser).at(0).mistakes.at(0).kind,
              "block-length");
  }
  EXPECT_EQ(diagnoser.cut_short(), 0U);
}

TEST(RememberedMistakes, DamageIsSeldomSearchedAndHidesNoLaterMistake) {
  diagnose::Diagnoser diagnoser;
  diagnoser.set_sender(1);
  constexpr std::size_t copies = 5000;
  for (std::size_t number = 0; number < copies; ++number)
    ASSERT_EQ(diagnoses_of(damaged_batch(static_cast<int>(number)), diagnoser).at(0).mistakes.at(0).kind,
              "unexplained");
  EXPECT_GT(diagnoser.cut_short(), copies * 99 / 100);
  for (const char* field : {"records.length", "records.value", "records.headers"})
    EXPECT_EQ(diagnoses_of(NaiveEncoder("width", field).batch(numbered_batch(1)), diagnoser).at(0).mistakes.at(0).kind,
              "width");
  diagnoser.set_sender(2);
  EXPECT_EQ(diagnoses_of(damaged_batch(0), diagnoser).at(0).text(), diagnoses_of(damaged_batch(0)).at(0).text());
}

/// Each record has a wide header count, and then random bytes.
std::string batch_with_junk(std::mt19937& random) {
  std::string bytes = NaiveEncoder("width", "records.headers").batch(numbered_batch(1));
  for (std::size_t at = 0; (at = bytes.find("tenant", at)) != std::string::npos;)
    for (const std::size_t end = at + 11; at < end; ++at) bytes[at] = static_cast<char>(random() | 0x80U);
  return bytes.replace(17, 4, big_endian(crc32c(view(bytes).subspan(21)), 4));
}

TEST(RememberedMistakes, DamageWithTheSameSymptomHidesNoMistake) {
  std::mt19937 random(1);  // NOLINT(cert-*): the test must be repeatable.
  diagnose::Diagnoser diagnoser;
  diagnoser.set_sender(1);
  for (int number = 0; number < 500; ++number) (void)diagnoses_of(batch_with_junk(random), diagnoser);
  ASSERT_GT(diagnoser.cut_short(), 400U);
  const std::string mistaken = NaiveEncoder("width", "records.headers").batch(numbered_batch(1));
  EXPECT_EQ(diagnoses_of(mistaken, diagnoser).at(0).mistakes.at(0).kind, "width");
}

}  // namespace
}  // namespace kparse::planting
