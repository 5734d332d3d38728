// SPDX-License-Identifier: MIT
// Batches in which up to three of a record's integers have wrong encodings. The encoder shares no code with the
// diagnosis, and a diagnosis is right if its correction gives back the keys, values and headers that were meant.
#include <array>
#include <regex>

#include "planted_batches.h"

namespace kparse::planting {
namespace {

using Write = std::function<std::string(std::int64_t)>;
enum Integer : std::uint8_t { length, time_delta, offset, key, value, count, header_key, header_value, integers };
using Encoder = std::array<Write, integers>;
/// Of the two deltas, the key, the value and the headers.
using Order = std::array<std::size_t, 5>;
constexpr Order right_order = {0, 1, 2, 3, 4};

std::string highest_bits_first(std::string bytes) {
  bytes = reversed(bytes);
  for (char& byte : bytes) byte = static_cast<char>(byte | 0x80);
  bytes.back() = static_cast<char>(bytes.back() & 0x7f);
  return bytes;
}

std::string with_inverted_high_bits(std::string bytes) {
  for (char& byte : bytes) byte = static_cast<char>(byte ^ 0x80);
  return bytes;
}

std::string leb128(std::int64_t n) {
  std::string bytes;
  for (; n < -64 || n > 63; n >>= 7) bytes += static_cast<char>((n & 127) | 128);
  return bytes + static_cast<char>(n & 127);
}

std::int64_t folded(std::int64_t n) { return n < 0 ? -2 * n - 1 : 2 * n; }

/// The last two write only lengths and counts.
std::vector<Write> wrong_ways(std::size_t width) {
  return {[=](std::int64_t n) { return padded(varint(static_cast<std::uint32_t>(n)), width); },
          [=](std::int64_t n) { return padded(varint(static_cast<std::uint64_t>(n)), width); },
          [](std::int64_t n) { return big_endian(n, 2); },
          [](std::int64_t n) { return big_endian(n, 4); },
          [](std::int64_t n) { return big_endian(n, 8); },
          [](std::int64_t n) { return reversed(big_endian(n, 4)); },
          [](std::int64_t n) { return big_endian(folded(n), 4); },
          [](std::int64_t n) { return highest_bits_first(signed_varint(n)); },
          [](std::int64_t n) { return with_inverted_high_bits(signed_varint(n)); },
          [=](std::int64_t n) { return padded(signed_varint(folded(n)), width); },
          leb128,
          [=](std::int64_t n) { return padded(varint(static_cast<std::uint64_t>(n + 1)), width); },
          [=](std::int64_t n) { return padded(signed_varint(n + 1), width); }};
}

std::string write_batch(const std::vector<GoldenRecord>& records, const Encoder& write,
                        const Order& order = right_order) {
  const auto sized = [&](Integer integer, const OptionalText& bytes) {
    return bytes ? write[integer](std::ssize(*bytes)) + *bytes : write[integer](-1);
  };
  const std::int64_t size = std::ssize(records), first_time = 1'700'000'000'000;
  std::string checked = big_endian(0, 2) + big_endian(size - 1, 4) + big_endian(first_time, 8) +
                        big_endian(first_time + records.back().time_delta, 8) + std::string(14, '\xff') +
                        big_endian(size, 4);
  for (const GoldenRecord& r : records) {
    std::array fields = {write[time_delta](r.time_delta), write[offset](r.offset_delta), sized(key, r.key),
                         sized(value, r.value), write[count](std::ssize(r.headers))};
    for (const auto& [name, content] : r.headers)
      fields.back() += sized(header_key, name) + sized(header_value, content);
    std::string body(1, '\0');
    for (const std::size_t field : order) body += fields.at(field);
    checked += write[length](std::ssize(body)) + body;
  }
  return big_endian(0, 8) + big_endian(std::ssize(checked) + 9, 4) + big_endian(-1, 4) + '\2' +
         big_endian(crc32c(view(checked)), 4) + checked;
}

std::vector<GoldenRecord> some_records(std::mt19937& random) {
  const auto content = [&](bool may_be_null) -> OptionalText {
    if (may_be_null && random() % 5 == 0) return std::nullopt;
    std::string bytes(random() % 4 == 0 ? random() % 300 : random() % 20, '\0');
    const bool is_binary = random() % 4 == 0;
    for (char& byte : bytes) byte = static_cast<char>(is_binary ? random() % 256 : 'a' + random() % 26);
    return bytes;
  };
  const std::array<std::string, 4> names = {"traceparent", "tenant", "id", "content-type"};
  std::vector<GoldenRecord> records(1 + random() % 5);
  std::int64_t index = 0, elapsed = 0;
  for (GoldenRecord& record : records) {
    record = {elapsed, index++, content(true), content(true), {}};
    for (auto left = random() % 4; left > 0; --left) record.headers.emplace_back(names.at(random() % 4), content(true));
    elapsed += static_cast<std::int64_t>(random() % 200);
  }
  return records;
}

bool has_contents(const std::string& batch, const std::vector<GoldenRecord>& meant) {
  std::vector<GoldenBatch> batches;
  Scratch scratch;
  BatchCollector collector{{}, batches, batch};
  read_records(view(batch), {}, scratch, collector);
  return batches.size() == 1 && std::ranges::equal(batches[0].records, meant, [](const auto& a, const auto& b) {
           return std::tie(a.key, a.value, a.headers) == std::tie(b.key, b.value, b.headers);
         });
}

std::size_t width_of(std::size_t integer, Padding padding) {
  return integer == time_delta || integer == offset || integer == count ? padding.of_others : padding.of_lengths;
}

Encoder right_encoder(Padding padding = {}) {
  Encoder encoder;
  for (std::size_t integer = 0; integer < integers; ++integer)
    encoder.at(integer) = [=](std::int64_t n) { return padded(signed_varint(n), width_of(integer, padding)); };
  return encoder;
}

/// At most one in `wrong_one_in` may be blamed on another field.
void check_up_to_three(Padding padding, std::size_t wrong_one_in) {
  std::mt19937 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the test must be repeatable
  const std::array<std::string, integers> fields = {"length", "timestampDelta", "offsetDelta", "key",
                                                    "value",  "headers",        "headers.key", "headers.value"};
  const std::regex indexes(R"(\[\d+\])");
  std::size_t corrected_all = 0, corrected_some = 0, unexplained = 0, wrong = 0;
  for (std::size_t round = 0; round < 1500; ++round) {
    const std::vector<GoldenRecord> records = some_records(random);
    Encoder encoder = right_encoder(padding);
    ASSERT_TRUE(diagnoses_of(write_batch(records, encoder)).empty());
    std::set<std::string> planted;
    std::string ways_used;
    for (std::size_t n = 0; n <= round % 3; ++n) {
      const std::size_t integer = random() % integers;
      planted.insert("batches.records." + fields.at(integer));
      const std::vector<Write> ways = wrong_ways(width_of(integer, padding));
      const std::size_t way = random() % (ways.size() - (integer < key ? 2 : 0));
      encoder.at(integer) = ways.at(way);
      ways_used += ' ' + fields.at(integer) + ':' + std::to_string(way);
    }
    const auto found = diagnoses_of(write_batch(records, encoder));
    if (found.empty()) continue;  // The bytes are legal, if not what was meant.
    const bool is_right = std::ranges::any_of(
        found[0].corrected, [&](const std::string& corrected) { return has_contents(corrected, records); });
    // A second wrong encoding may leave legal bytes, such as an empty value for null.
    const bool is_planted = planted.contains(std::regex_replace(found[0].mistakes.at(0).field, indexes, ""));
    if (!is_right && std::getenv("KPARSE_SHOW_MISSES") != nullptr)
      std::printf("missed%s | %s\n", ways_used.c_str(), found[0].text().c_str());
    if (is_right) {
      ++corrected_all;
    } else if (!found[0].is_explained()) {
      ++unexplained;
    } else {
      ++(is_planted ? corrected_some : wrong);
    }
  }
  std::printf("%zu corrected, %zu in part, %zu unexplained, %zu wrong\n", corrected_all, corrected_some, unexplained,
              wrong);
  EXPECT_GT(corrected_all, 1200U);
  EXPECT_LE(corrected_some + unexplained, corrected_all / 40);
  EXPECT_LE(wrong, corrected_all / wrong_one_in);
}

TEST(WrongIntegers, UpToThreeAreCorrected) { check_up_to_three({}, 200); }

TEST(WrongIntegers, AreCorrectedAmongPaddedVarints) {
  // The rest of a padded varint is a varint too, so more of these bytes have a second reading.
  for (const Padding padding : paddings) check_up_to_three(padding, 100);
}

TEST(WrongIntegers, AByteIsNamedOnceADeltaOutgrowsIt) {
  const std::vector<GoldenRecord> records = {{0, 0, "order-0", "first", {}}, {70, 1, "order-1", "second", {}}};
  Encoder encoder = right_encoder();
  encoder[time_delta] = [](std::int64_t n) { return big_endian(folded(n), 1); };
  const auto found = diagnoses_of(write_batch(records, encoder));
  EXPECT_EQ(found.at(0).mistakes.at(0).kind, "width");
  EXPECT_EQ(found[0].corrected, std::vector{write_batch(records, right_encoder())});
}

TEST(WrongIntegers, AreNotBlamedForAnotherOrderOfFields) {
  std::mt19937 random(2);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the test must be repeatable
  std::size_t broken = 0, blamed = 0;
  for (int round = 0; round < 600; ++round) {
    Order order = right_order;
    std::ranges::shuffle(order, random);
    const auto found = diagnoses_of(write_batch(some_records(random), right_encoder(), order));
    if (found.empty()) continue;
    ++broken;
    blamed += found[0].mistakes.at(0).message.find("must be zigzag varints") != std::string::npos ? 1 : 0;
  }
  EXPECT_GT(broken, 500U);
  EXPECT_LE(blamed, broken / 100);
}

TEST(WrongIntegers, AreNamedWithTheirEncodings) {
  const std::vector<GoldenRecord> records = {{0, 0, "k", "first", {{"tenant", "acme"}}},
                                             {7, 1, std::nullopt, "second", {{"id", std::nullopt}, {"tenant", ""}}}};
  Encoder encoder = right_encoder();
  encoder[header_key] = encoder[header_value] = [](std::int64_t n) { return big_endian(n, 4); };
  encoder[count] = [](std::int64_t n) { return varint(static_cast<std::uint64_t>(n)); };
  const auto found = diagnoses_of(write_batch(records, encoder));
  ASSERT_EQ(found.size(), 1U);
  const Mistake& mistake = found[0].mistakes.at(0);
  EXPECT_EQ(std::tie(mistake.kind, mistake.field, mistake.expected),
            std::tuple("not-zigzag", "batches[0].records[0].headers", "02"));
  EXPECT_TRUE(
      mistake.message.starts_with("the header count is an unsigned varint, and a header's key length and a "
                                  "header's value length are each an int32"))
      << mistake.message;
  EXPECT_EQ(found[0].corrected.at(0), write_batch(records, right_encoder()));
}

}  // namespace
}  // namespace kparse::planting
