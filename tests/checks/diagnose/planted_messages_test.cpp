// SPDX-License-Identifier: MIT
// The diagnosis of messages with planted mistakes.
#include "planted_messages.h"

#include <set>

#include "../../short_form.h"

namespace kparse::planting {
namespace {

diagnose::Diagnosis diagnosis_of(const Vector& v, const std::string& bytes,
                                 diagnose::Extent extent = diagnose::Extent::whole) {
  static diagnose::Diagnoser diagnoser;
  diagnoser.keep_corrected();
  diagnoser.begin_run();
  diagnoser.begin_message();
  return diagnoser.message({.bytes = view(bytes),
                            .extent = extent,
                            .message = v.message,
                            .version = v.version,
                            .correlation_id = correlation_id});
}

bool decodes_exactly(const Message& message, int version, const std::string& bytes) {
  static ProgramSet programs(Interest::everything());
  if (bytes != framed(bytes.substr(4))) return false;
  const Bytes content = view(bytes).subspan(4);
  const std::size_t header_size = message.kind == Kind::request
                                      ? decode_request_header(content).size
                                      : decode_response_header(content, has_header_tags(message, version) ? 1 : 0).size;
  const Bytes body = content.subspan(header_size);
  Tree tree;
  const auto is_complaint = [](const Note& n) {
    return n.rule == Note::Rule::surplusBytes || n.rule == Note::Rule::tagSize ||
           (n.rule == Note::Rule::nullNotAllowed && field(n.node).type != Type::records);
  };
  return !tree.fill(programs, layout_for(message, version, body), body) &&
         std::none_of(tree.notes().begin(), tree.notes().end(), is_complaint);
}

TEST(PlantedMistakes, AreNamedInMessages) {
  Score score;
  std::set<int> planted_apis;
  each_planted_message(test::short_form() ? 100 : 5, [&](const PlantedMessage& planted) {
    planted_apis.insert(planted.message->api_key);
    const diagnose::Diagnosis diagnosis = diagnosis_of({planted.message, planted.version, ""}, planted.bytes);
    if (diagnosis.mistakes.empty()) return;
    score.add(planted.kind, planted.field, diagnosis);
    check_corrections(diagnosis, planted.bytes, [&](const std::string& corrected) {
      return decodes_exactly(*planted.message, planted.version, corrected);
    });
  });
  if (test::short_form()) return score.check_total();  // The sample is too small to have every kind and API.
  score.check(17);
  EXPECT_EQ(planted_apis.size(), apis().size());
}

TEST(PlantedMistakes, AreNamedInPaddedMessages) {
  const auto score_with = [](Padding padding) {
    Score score;
    const UsePlanted add = [&](const PlantedMessage& planted) {
      const diagnose::Diagnosis diagnosis = diagnosis_of({planted.message, planted.version, ""}, planted.bytes);
      if (diagnosis.mistakes.empty()) return;
      score.add(planted.kind, planted.field, diagnosis);
      check_corrections(diagnosis, planted.bytes, [&](const std::string& corrected) {
        return decodes_exactly(*planted.message, planted.version, corrected);
      });
    };
    each_planted_message(20, add, padding);
    return score;
  };
  const Score shortest = score_with({});
  shortest.check_total();
  for (const Padding padding : paddings) score_with(padding).check_as_good_as(shortest);
}

diagnose::Diagnosis diagnosis_of(std::string_view name, int version, std::string hex) {
  std::erase(hex, ' ');
  std::string body(hex.size() / 2, '\0');
  EXPECT_TRUE(read_hex(hex, reinterpret_cast<std::uint8_t*>(body.data())));
  const Vector v{find_message(name), version, body};
  return diagnosis_of(v, message_bytes(v, body));
}

TEST(Diagnosis, NamesACountThatIsFarTooSmall) {
  std::string hex = "0000 03";
  for (int key = 0; key < 73; ++key) hex += to_hex(view(big_endian(key, 2))) + "0000 0001 00";
  const auto diagnosis = diagnosis_of("ApiVersionsResponse", 4, hex + "00000000 00");
  EXPECT_EQ(diagnosis.text(), "the count of apiKeys is 2, but 73 elements follow.");
  EXPECT_EQ(diagnosis.mistakes.at(0).expected, "4a");
  EXPECT_TRUE(diagnosis.fields_are_doubtful);
}

TEST(Diagnosis, ANullStructureIsMinusOne) {  // KIP-893
  const auto diagnosis = diagnosis_of("DescribeTopicPartitionsResponse", 0, "00000000 01 00 00");
  EXPECT_EQ(diagnosis.mistakes.at(0).kind, "null-marker");
  EXPECT_EQ(diagnosis.mistakes.at(0).field, "nextCursor");
  EXPECT_EQ(diagnosis.mistakes.at(0).expected, "ff");
}

TEST(Diagnosis, ANullThatIsNotAllowedIsNoSwap) {
  // Broker 1 has a null host. The same bytes are an empty host before broker 131071.
  EXPECT_FALSE(diagnosis_of("MetadataResponse", 0, "00000001 00000001 ffff 00002384 00000000").is_explained());
  // Here the null belongs to groupInstanceId.
  EXPECT_EQ(diagnosis_of("HeartbeatRequest", 3, "0001 67 00000007 ffff 0001 6d").text(),
            "memberId and groupInstanceId are swapped.");
}

TEST(Diagnosis, LibrdkafkasRequestForAllTopicsIsNoMistake) {
  for (int version = 9; version <= 13; ++version)
    for (const std::string flags : {"0000", "0001", "0100", "0101"})
      EXPECT_EQ(diagnosis_of("MetadataRequest", version, "00000000" + flags + (version <= 10 ? "0000" : "00")).text(),
                ".")
          << version << ' ' << flags;
}

TEST(Diagnosis, KeepsTheValuesOfARequestThatKafkaAccepts) {
  // Kafka reads the first of four zeros as null, which asks for the offsets of all topics.
  const auto ambiguous = diagnosis_of("OffsetFetchRequest", 6, "02 67 00000000 00");
  EXPECT_EQ(ambiguous.text(), "3 bytes follow the last field.");
  EXPECT_FALSE(ambiguous.fields_are_doubtful);
  const auto padded = diagnosis_of("DeleteTopicsRequest", 3, "00000001 0001 74 00007530 00000000");
  EXPECT_EQ(padded.mistakes.size(), 1U);
  EXPECT_EQ(padded.mistakes.at(0).kind, "extra-field");
  // The layout of v9 fits too, but with a fetch offset of 4,294,967,295.
  const auto zeros = diagnosis_of("FetchRequest", 7,
                                  "ffffffff 000001f4 00000001 00100000 00 00000000 ffffffff 00000001 0001 74 00000001 "
                                  "00000000 0000000000000000 ffffffffffffffff 00100000 00000000 00000000");
  EXPECT_EQ(zeros.mistakes.at(0).field, "body");
  const auto appended = diagnosis_of("HeartbeatRequest", 2, "0001 67 00000007 0001 6d ffff");
  EXPECT_EQ(appended.other_version, 3);
  EXPECT_FALSE(appended.fields_are_doubtful);
}

TEST(Diagnosis, WithoutAnExplanationGivesTheFirstImplausibleValue) {
  const auto diagnosis = diagnosis_of("HeartbeatResponse", 1, "00000000 7777 0102030405060708090a0b");
  EXPECT_EQ(diagnosis.text(), "11 bytes follow the last field; the first implausible value is errorCode, at byte 12.");
  EXPECT_TRUE(diagnosis.fields_are_doubtful);
}

TEST(PlantedMistakes, NoValidMessageHasOneEvenIfItIsCut) {
  std::mt19937 random(56);  // NOLINT(cert-*): the test must be repeatable.
  ASSERT_GT(golden_messages().size(), 5000U);
  for (const Vector& v : golden_messages()) {
    const std::string bytes = message_bytes(v, v.body);
    ASSERT_EQ(diagnosis_of(v, bytes).text(), ".") << v.message->name << " v" << v.version;
    if (bytes.size() > 2000 || random() % 4 != 0) continue;
    const std::string start = bytes.substr(0, 4 + random() % (bytes.size() - 4));
    for (const auto extent : {diagnose::Extent::cut, diagnose::Extent::start})
      EXPECT_EQ(diagnosis_of(v, start, extent).text(), ".") << v.message->name << " v" << v.version;
  }
}

}  // namespace
}  // namespace kparse::planting
