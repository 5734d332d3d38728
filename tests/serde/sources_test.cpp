// SPDX-License-Identifier: MIT
// Which schema a value gets: ids, folders, formats of topics, and a registry.
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <map>

#include "support.h"

namespace kparse::test {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view point = R"({"type":"record","name":"geo.Point","fields":[{"name":"x","type":"int"}]})";
constexpr std::string_view route = R"({"type":"array","items":"geo.Point"})";

class Sources : public SerdeTest {
 protected:
  ~Sources() override { fs::remove_all(folder_); }

  std::string file(const std::string& name, std::string_view content) {
    fs::create_directories((folder_ / name).parent_path());
    std::ofstream(folder_ / name, std::ios::binary) << content;
    return folder_ / name;
  }
  std::string with_id(int id, const std::string& digits, std::string_view topic = "t") {
    return whole(std::string(4, '\0') + char(id) + from_hex(digits), topic);
  }

  const fs::path folder_ = fs::path(testing::TempDir()) / ("kparse-sources-" + std::to_string(getpid()));
};

struct ListedRegistry final : serde::Registry {
  explicit ListedRegistry(std::vector<std::string>& paths) : asked(paths) {}
  Response get(const std::string& path) override {
    asked.push_back(path);
    if (!responses.contains(path)) return {Response::Kind::not_found, ""};
    return {Response::Kind::found, responses[path]};
  }

  std::vector<std::string>& asked;
  std::map<std::string, std::string> responses;
};

TEST_F(Sources, OtherDataIsNotTakenForAPrefix) {
  for (const char* digits : {"", "00 00 00 07", "00 00 00 00 00 00 00 07", "00 00 01 9b 76 da a8 00",
                             "00 f1 f2 f3 f4 f5 f6", "01 00112233445566778899aabbccddeeff 00"})
    EXPECT_EQ(whole(from_hex(digits)), "") << digits;
  EXPECT_EQ(with_id(7, ""), "!has the schema id 7, which is unknown");
  EXPECT_EQ(value_.id.number, 7);
}

TEST_F(Sources, AnyKnownIdCounts) {
  ASSERT_EQ(decoder_.add_response({SchemaId::Form::number, INT32_MAX}, response("AVRO", R"("int")")), "");
  EXPECT_EQ(whole(from_hex("00 7f ff ff ff 02")), "1");
}

TEST_F(Sources, EachCauseHasOneWarning) {
  use("AVRO", R"("int")");
  for (const char* topic : {"a", "a", "b"}) {
    (void)with_id(9, "", topic);
    (void)with_id(1, "", topic);
    EXPECT_EQ(with_id(1, "02", topic), "1");
  }
  EXPECT_EQ(warnings_,
            (std::vector<std::string>{"topic a: a value has the schema id 9, which is unknown",
                                      "topic a: a value does not match Avro schema 1: the data ends at byte 0",
                                      "topic b: a value does not match Avro schema 1: the data ends at byte 0"}));
  for (int topic = 0; topic < 300; ++topic) (void)with_id(1, "", std::to_string(topic));
  EXPECT_EQ(warnings_.size(), 101);
}

TEST_F(Sources, FilesOfAFolder) {
  file("1.json", "\xef\xbb\xbf" + response("AVRO", R"("int")"));
  file("2.AVSC", "// A route\r\n" + std::string(route));
  file("types/point.avsc", point);
  file("3", "HTTP/1.1 200 OK\r\nServer: x\r\n\r\n" + response("AVRO", R"("long")"));
  file("all.json", "[" + response("AVRO", R"("boolean")", R"(,"id":4)") + "]");
  file("subjects/s/5.json", response("AVRO", R"("null")", R"(,"id":6)"));
  file("7.json", R"({"error_code":40403,"message":"Schema not found"})");
  file("8.json", R"({"type":"object","properties":{}})");
  file("points-value.avsc", point);
  file("README.md", "x");
  ASSERT_EQ(decoder_.add_folder(folder_), "");
  EXPECT_EQ(warnings_,
            std::vector{(folder_ / "7.json").string() + " is not used: it is a registry's error 40403, not a schema"});
  EXPECT_EQ(with_id(1, "02"), "1");
  EXPECT_EQ(with_id(2, "02 04 00"), R"([{"x":2}])");
  EXPECT_EQ(with_id(3, "04"), "2");
  EXPECT_EQ(with_id(4, "01"), "true");
  EXPECT_EQ(with_id(5, ""), "!has the schema id 5, which is not in the schema folder");
  EXPECT_EQ(with_id(6, ""), "null");
  EXPECT_EQ(with_id(8, "7b 7d"), "{}");
  EXPECT_EQ(whole("\x06", "points"), R"({"x":3})");
}

TEST_F(Sources, FoldersThatCannotHelp) {
  EXPECT_EQ(decoder_.add_folder(folder_), "No such file or directory");
  EXPECT_EQ(decoder_.add_folder(file("point.avsc", point)), "is a file, not a folder of schemas");
  EXPECT_EQ(decoder_.add_folder(folder_), "");
  ASSERT_EQ(warnings_.size(), 1);
  EXPECT_NE(warnings_[0].find("names a schema id or a topic"), std::string::npos);
}

TEST_F(Sources, SchemasOfOneIdAreToldApartByTheBytes) {
  file("a/1.avsc", R"("int")");
  file("b/1.avsc", R"("string")");
  ASSERT_EQ(decoder_.add_folder(folder_), "");
  EXPECT_EQ(with_id(1, "02"), "1");
  EXPECT_EQ(with_id(1, "02 61"), R"("a")");
  EXPECT_EQ(with_id(1, "00"), "!is ambiguous: two sources have a different schema 1, and it fits both");
}

TEST_F(Sources, FormatsOfTopics) {
  file("point.avsc", point);
  ASSERT_EQ(decoder_.set_format("r.*", RecordPart::value, file("route.avsc", route)), "");
  use("AVRO", R"("int")");
  EXPECT_EQ(whole(from_hex("02 04 00"), "r.1"), R"([{"x":2}])");
  EXPECT_EQ(value_.id.form, SchemaId::Form::none);
  EXPECT_EQ(with_id(1, "02", "r.1"), "1");
  EXPECT_EQ(with_id(9, "02 04 00", "r.1"), R"([{"x":2}])");
  EXPECT_EQ(value_.id.number, 9);
  EXPECT_EQ(whole(from_hex("02"), "r.1"), "!does not match Avro schema route.avsc: the data ends in [].x at byte 1");
  EXPECT_EQ(whole(from_hex("02 04 00"), "other"), "");
  EXPECT_TRUE(decoder_.set_format("t", RecordPart::key, "int63").starts_with("'int63' is neither a file nor int16"));
  EXPECT_EQ(decoder_.set_format("t", RecordPart::key, "no/such.avsc"), "no/such.avsc: No such file or directory");
}

TEST_F(Sources, TypesComeFromTheNearestFolder) {
  file("a/point.avsc", point);
  file("b/point.avsc", R"({"type":"enum","name":"geo.Point","symbols":["A","B","C"]})");
  for (const std::string topic : {"a", "b"})
    ASSERT_EQ(decoder_.set_format(topic, RecordPart::value, file(topic + "/route.avsc", route)), "");
  EXPECT_EQ(whole(from_hex("02 04 00"), "a"), R"([{"x":2}])");
  EXPECT_EQ(decoder_.unused_formats(), std::vector<std::string>{"b"});
  EXPECT_EQ(whole(from_hex("02 04 00"), "b"), R"(["C"])");
  EXPECT_EQ(whole(from_hex("00 00"), "b"),
            "!does not match Avro schema route.avsc: it has 2 bytes, but the schema reads only 1");
  EXPECT_NE(decoder_.set_format("c", RecordPart::value, file("route.avsc", route)).find("geo.Point differs between"),
            std::string::npos);
}

TEST_F(Sources, SchemasInUseHaveALimit) {
  const std::string large = std::string(point) + std::string(3 << 20, ' ');
  ASSERT_EQ(decoder_.add_response({}, response("AVRO", large, R"(,"subject":"s","version":1)")), "");
  for (int n = 1; n <= 11; ++n) {
    use("AVRO", std::string(route) + repeated(" ", n),
        R"(,"references":[{"name":"geo.Point","subject":"s","version":1}])");
    EXPECT_EQ(hex("00") == "[]", n <= 10) << value_.message;
  }
}

TEST_F(Sources, ProtoFilesFindTheirImports) {
  if (!KPARSE_BUILT_WITH_PROTOBUF) GTEST_SKIP() << "this build has no Protobuf";
  file("shop/common/money.proto", "syntax = 'proto3'; package c; message Money { int32 cents = 1; }");
  const std::string order = file("shop/order.proto",
                                 "syntax = 'proto3'; package shop; import 'shop/common/money.proto';"
                                 " message First {} message Order { c.Money total = 1; }");
  ASSERT_EQ(decoder_.set_format("t", RecordPart::value, order + ":Order"), "");
  EXPECT_EQ(whole(from_hex("0a 02 08 07")), R"({"total":{"cents":7}})");
  EXPECT_EQ(with_id(9, "02 02  0a 02 08 07"), R"({"total":{"cents":7}})");
  EXPECT_EQ(decoder_.set_format("u", RecordPart::value, order + ":Odrer"),
            order + ": it has no message Odrer; it has First, Order");
}

TEST_F(Sources, ARegistryIsAskedOnceForEachSchema) {
  std::vector<std::string> asked;
  auto registry = std::make_unique<ListedRegistry>(asked);
  registry->responses = {
      {"/schemas/ids/2?subject=t-value",
       response("AVRO", route, R"(,"references":[{"name":"geo.Point","subject":"a/b","version":4}])")},
      {"/subjects/a%2Fb/versions/4?deleted=true", response("AVRO", point)}};
  decoder_.set_registry(std::move(registry));
  use("AVRO", R"("int")");
  for (int round = 0; round < 2; ++round) {
    EXPECT_EQ(with_id(3, "02"), "!has the schema id 3, which is not in the registry");
    EXPECT_EQ(with_id(1, "02"), "1");
    EXPECT_EQ(with_id(2, "02 04 00"), R"([{"x":2}])");
  }
  EXPECT_EQ(asked, (std::vector<std::string>{"/schemas/ids/3?subject=t-value", "/schemas/ids/2?subject=t-value",
                                             "/subjects/a%2Fb/versions/4?deleted=true"}));
}

TEST_F(Sources, EachContextHasItsOwnIds) {
  std::vector<std::string> asked;
  auto registry = std::make_unique<ListedRegistry>(asked);
  registry->responses = {
      {"/schemas/ids/1", response("AVRO", R"("int")")},
      {"/schemas/ids/1?subject=a-value", response("AVRO", R"("int")")},
      {"/schemas/ids/1?subject=b-value",
       response("AVRO", route,
                R"(,"subject":":.eu:b-value","references":[{"name":"geo.Point","subject":"p","version":1}])")},
      {"/subjects/%3A.eu%3Ap/versions/1?deleted=true", response("AVRO", point)},
      {"/contexts", R"([".",".eu"])"}};
  decoder_.set_registry(std::move(registry));
  EXPECT_EQ(with_id(1, "00", "a"), "0");
  EXPECT_EQ(with_id(1, "00", "b"), "[]");
  EXPECT_NE(with_id(1, "00", "").find("it has several contexts"), std::string::npos);
}

TEST_F(Sources, EncryptedPayloadsAreNoMismatch) {
  use("AVRO", point, R"(,"ruleSet":{"encodingRules":[{"type":"ENCRYPT_PAYLOAD"}]})");
  EXPECT_EQ(hex("ff ff ff ff ff ff ff"), "!is encrypted, by a rule of Avro schema 1");
  EXPECT_EQ(value_.problem, ValueProblem::encrypted);
}

TEST_F(Sources, AHeaderMayBeLeftFromAnEarlierTopic) {
  use("AVRO", point);
  use("AVRO", R"("string")");
  const std::string header =
      "\x2e"
      "apicurio.value.globalId" +
      from_hex("10 0000000000000001");
  const auto decode = [&](const std::string& value) {
    return decoder_.decode("t", {.value = as_bytes(value), .header_count = 1, .headers = as_bytes(header)},
                           RecordPart::value);
  };
  EXPECT_EQ(decode("\4").json, R"({"x":2})");
  EXPECT_EQ(decode(from_hex("00 00000002 02 61")).json, R"("a")");
  EXPECT_EQ(decode(R"({"x":1})").problem, ValueProblem::unknown_framing);
  EXPECT_EQ(decode("\x80").problem, ValueProblem::mismatch);
}

TEST_F(Sources, AWindowedNumberIsNoMismatch) {
  use("AVRO", point);
  const std::string key = from_hex("0000000001312d00 0000019b76daa800");
  EXPECT_NE(decoder_.decode("t", {.key = as_bytes(key)}, RecordPart::key).problem, ValueProblem::mismatch);
}

TEST_F(Sources, AMapOfConnectWithOtherKeysThanStrings) {
  (void)whole(R"({"schema":{"type":"map","keys":{"type":"int32"},"values":{"type":"bytes",)"
              R"("name":"org.apache.kafka.connect.data.Decimal","parameters":{"scale":"2"}}},"payload":[[1,"B88="]]})");
  EXPECT_EQ(value_.readable, R"([[1,"19.99"]])");
}

TEST_F(Sources, ProtobufWithoutASchema) {
  ASSERT_EQ(decoder_.set_format("t", RecordPart::value, "protobuf"), "");
  // The encoding guide's examples, and a fixed32.
  EXPECT_EQ(whole(from_hex("08 96 01  12 07 74 65 73 74 69 6e 67  1a 03 08 96 01  28 01 28 02  35 00 00 c0 3f")),
            R"({"1":150,"2":"testing","3":{"1":150},"5":[1,2],"6":"0x3fc00000"})");
  EXPECT_TRUE(whole(from_hex("12 07 74")).starts_with("!does not match"));
}

TEST_F(Sources, BinaryDataDoesNotFloodARegistry) {
  std::vector<std::string> asked;
  decoder_.set_registry(std::make_unique<ListedRegistry>(asked));
  for (int n = 0; n < 256; ++n) EXPECT_EQ(whole(from_hex("00 7f 00 00") + char(n)), "");
  EXPECT_EQ(asked.size(), 16);
  EXPECT_EQ(whole(from_hex("00 7f 00 00 00"), "other"), "");
  EXPECT_EQ(asked.size(), 17);
  for (int n = 1; n < 3000; ++n) (void)whole(from_hex("00 00 00") + char(n / 256) + char(n));
  EXPECT_EQ(asked.size(), serde::limits::registry_misses);
  EXPECT_EQ(value_.problem, ValueProblem::unavailable);
}

}  // namespace
}  // namespace kparse::test
