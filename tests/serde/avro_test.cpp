// SPDX-License-Identifier: MIT
// Bytes and values are from the Avro specification's examples, or worked out by its rules.
#include "support.h"

namespace kparse::test {
namespace {

class Avro : public SerdeTest {
 protected:
  std::string decoded(std::string_view schema, const std::string& digits) {
    use("AVRO", schema);
    return hex(digits);
  }
  std::string refused(std::string_view schema, const std::string& digits, ValueProblem problem) {
    use("AVRO", schema);
    return reason(digits, problem);
  }
  static std::string logical(const std::string& type, const std::string& name, const std::string& more = "") {
    return R"({"type":")" + type + R"(","logicalType":")" + name + "\"" + more + "}";
  }
};

constexpr std::string_view test_record =
    R"({"type":"record","name":"test","namespace":"x","fields":[{"name":"a","type":"long"},{"name":"b","type":"string"}]})";

TEST_F(Avro, ExamplesOfTheSpecification) {
  EXPECT_EQ(decoded(test_record, "36 06 66 6f 6f"), R"({"a":27,"b":"foo"})");
  EXPECT_EQ(value_.name, "x.test");
  EXPECT_EQ(decoded(R"({"type":"array","items":"long"})", "04 06 36 00"), "[3,27]");
  EXPECT_EQ(decoded(R"(["null","string"])", "02 02 61"), R"("a")");
  EXPECT_EQ(hex("00"), "null");
  EXPECT_EQ(decoded(R"("long")", "7f"), "-64");
  EXPECT_EQ(hex("ff ff ff ff ff ff ff ff ff 01"), "-9223372036854775808");
}

TEST_F(Avro, FixedOfSizeZeroTakesNoBytes) {
  EXPECT_EQ(decoded(R"({"type":"array","items":{"type":"fixed","name":"f","size":0}})", "04 00"), R"(["",""])");
}

TEST_F(Avro, BlocksWithSizes) {
  EXPECT_EQ(decoded(R"({"type":"array","items":"long"})", "03 04 06 36  02 02  00"), "[3,27,1]");
  EXPECT_EQ(decoded(R"({"type":"map","values":"int"})", "01 06 02 3a 02  02 02 2c 04  00"), R"({":":1,",":2})");
}

TEST_F(Avro, BytesAloneHaveNoLength) {
  EXPECT_EQ(decoded(R"("bytes")", "02 61"), R"("AmE=")");
  EXPECT_EQ(decoded(logical("bytes", "decimal", R"(,"precision":9,"scale":2)"), "02 01 00"), R"("1313.28")");
}

TEST_F(Avro, KeysOfWindows) {
  use("AVRO", R"("string")");
  for (const char* window : {"0000019b76daa800", "0000019b76daa800 00000001"}) {
    const std::string key = from_hex(std::string("00 00000001 02 61") + window);
    const DecodedValue value = decoder_.decode("t", {.key = as_bytes(key)}, RecordPart::key);
    EXPECT_EQ(value.json, R"("a")");
    EXPECT_EQ(value.message, "ends in the window of Kafka Streams at 1767225600000 ms, which is left out");
  }
}

TEST_F(Avro, AKeyOfASessionHasItsEndFirst) {
  use("AVRO", R"("string")");
  const std::string key = from_hex("00 00000001 02 61 0000019b76daa801 0000019b76daa800");
  EXPECT_EQ(decoder_.decode("t", {.key = as_bytes(key)}, RecordPart::key).message,
            "ends in the session of Kafka Streams from 1767225600000 to 1767225600001 ms, which is left out");
}

TEST_F(Avro, ReadableForms) {
  const auto readable = [this](const std::string& schema, const std::string& digits) {
    (void)decoded(schema, digits);
    return std::string(value_.readable);
  };
  EXPECT_EQ(readable(R"("float")", "cd cc cc 3d"), "0.1");
  EXPECT_EQ(value_.json, "0.10000000149011612");
  EXPECT_EQ(readable(R"("float")", "00 00 c0 3f"), "");
  EXPECT_EQ(readable(R"(["null","int"])", "02 02"), "");
  EXPECT_EQ(
      readable(R"([{"type":"record","name":"Paid","fields":[]},{"type":"record","name":"Sent","fields":[]}])", "02"),
      R"({"Sent":{}})");
  EXPECT_EQ(readable("[" + logical("bytes", "big-decimal") + "]", "00 08 04 07 cf 04"), R"("19.99")");
  EXPECT_EQ(readable(logical("long", "timestamp-nanos"), "02"), R"("1970-01-01T00:00:00.000000001Z")");
  EXPECT_EQ(readable(logical("fixed", "duration", R"(,"name":"d","size":12)"), "01000000 02000000 03000000"),
            R"({"months":1,"days":2,"milliseconds":3})");
  EXPECT_EQ(readable(R"({"type":"int","connect.name":"io.debezium.time.Date"})", "02"), R"("1970-01-02")");
}

TEST_F(Avro, Times) {
  EXPECT_EQ(decoded(logical("long", "timestamp-millis"), "80 f4 a7 cf 8d 37"), R"("2000-01-01T10:00:00.000000Z")");
  EXPECT_EQ(hex("01"), R"("1969-12-31T23:59:59.999000Z")");
  EXPECT_EQ(hex("fe ff ff ff ff ff ff ff ff 01"), "9223372036854775807");
  EXPECT_EQ(decoded(logical("long", "local-timestamp-micros"), "02"), R"("1970-01-01T00:00:00.000001")");
  EXPECT_EQ(decoded(logical("int", "date"), "01"), R"("1969-12-31")");
  EXPECT_EQ(decoded(logical("int", "time-millis"), "01"), "-1");
}

TEST_F(Avro, Decimals) {
  EXPECT_EQ(decoded("[" + logical("bytes", "decimal", R"(,"precision":4,"scale":2)") + "]", "00 02 ff"), R"("-0.01")");
  EXPECT_EQ(hex("00 04 ff 00"), R"("-2.56")");
  EXPECT_EQ(hex("00 00"), R"("0.00")");
  EXPECT_EQ(reason("00 82 10" + repeated("01", 1025), ValueProblem::limit), "a decimal has more than 1024 bytes");
  EXPECT_EQ(decoded(logical("bytes", "decimal", R"(,"precision":2500)"), repeated("7f", 1024)).size(), 2468);
}

TEST_F(Avro, InvalidLogicalTypesAreIgnored) {
  EXPECT_EQ(decoded(logical("string", "date"), "02 61"), R"("a")");
  EXPECT_EQ(decoded(logical("fixed", "decimal", R"(,"name":"f","size":1,"precision":1,"scale":2)"), "61"), R"("YQ==")");
}

TEST_F(Avro, UuidInSixteenBytes) {
  EXPECT_EQ(decoded(logical("fixed", "uuid", R"(,"name":"u","size":16)"), "00112233445566778899aabbccddeeff"),
            R"("00112233-4455-6677-8899-aabbccddeeff")");
}

TEST_F(Avro, MismatchesNameTheirPlace) {
  const auto mismatch = ValueProblem::mismatch;
  EXPECT_EQ(refused(test_record, "36 06 66", mismatch), "the data ends in b at byte 2");
  EXPECT_FALSE(value_.decoded());
  EXPECT_EQ(reason("36 05", mismatch), "a length is negative in b at byte 2");
  EXPECT_EQ(refused(R"(["null","int"])", "04", mismatch), "there is no union branch 2 at byte 1");
  EXPECT_EQ(refused(R"({"type":"enum","name":"e","symbols":["A"]})", "01", mismatch),
            "there is no enum symbol -1 at byte 1");
  EXPECT_EQ(refused(R"("boolean")", "02", mismatch), "a boolean is neither 0 nor 1 at byte 1");
  EXPECT_EQ(refused(R"("int")", "80 80 80 80 10", mismatch), "an int has more than 32 bits at byte 5");
}

TEST_F(Avro, WarningsKeepTheValue) {
  EXPECT_EQ(decoded(R"("int")", "02 00"),
            "1!does not match Avro schema 1: it has 2 bytes, but the schema reads only 1");
  EXPECT_EQ(decoded(R"("string")", "02 ff"),
            "\"\uFFFD\"!is only partly decoded by Avro schema 2: a string is not UTF-8");
}

TEST_F(Avro, Limits) {
  const auto limit = ValueProblem::limit;
  EXPECT_EQ(refused(R"({"type":"array","items":"null"})", "fe ff ff ff ff ff ff ff 7f 00", limit),
            "it has more than 11000 elements in [] at byte 9");
  use("AVRO", R"({"type":"record","name":"n","fields":[{"name":"n","type":["null","n"]}]})");
  EXPECT_TRUE(hex(repeated("02", 99) + "00").ends_with("null" + repeated("}", 100)));
  EXPECT_TRUE(reason(repeated("02", 100) + "00", limit).starts_with("it is nested more than 100 levels deep"));
  EXPECT_TRUE(refused(R"({"type":"record","name":"n","fields":[{"name":"n","type":"n"}]})", "", limit)
                  .starts_with("it is nested"));
  EXPECT_EQ(refused(repeated(R"({"type":"array","items":)", 50'000) + R"("int")" + repeated("}", 50'000), "00",
                    ValueProblem::bad_schema),
            "it is nested too deeply");
}

TEST_F(Avro, BrokenSchemas) {
  const auto bad = ValueProblem::bad_schema;
  EXPECT_EQ(refused(R"({"type":"record")", "", bad), "the JSON ends early, at byte 16");
  EXPECT_EQ(refused(R"({"type":"record","name":"r"})", "", bad), R"(r has no "fields")");
  EXPECT_EQ(refused(R"({"type":"array","items":"Gone"})", "", bad), "the type Gone is not defined");
  EXPECT_EQ(refused(R"([["int"]])", "", bad), "a union contains a union");
  use("XML", "<a/>");
  EXPECT_EQ(reason("", bad), "its type XML is unknown");
}

TEST_F(Avro, Namespaces) {
  EXPECT_EQ(decoded(R"({"type":"record","name":"a.R","fields":[
      {"name":"x","type":{"type":"enum","name":"E","symbols":["IN_A"]}},
      {"name":"y","type":{"type":"enum","name":"E","namespace":"b","symbols":["IN_B"]}},
      {"name":"z","type":{"type":"enum","name":"G","namespace":"","symbols":["GLOBAL"]}},
      {"name":"p","type":"E"}, {"name":"q","type":{"type":"b.E"}}, {"name":"r","type":"G"}]})",
                    "00 00 00 00 00 00"),
            R"({"x":"IN_A","y":"IN_B","z":"GLOBAL","p":"IN_A","q":"IN_B","r":"GLOBAL"})");
}

TEST_F(Avro, AReferenceMayArriveLater) {
  use("AVRO", R"(["x.test"])", R"(,"references":[{"name":"x.test","subject":"s","version":3}])");
  EXPECT_EQ(reason("00 36 00", ValueProblem::bad_schema),
            "the type x.test needs version 3 of the subject s, which is missing");
  EXPECT_EQ(decoder_.add_response({}, response("AVRO", test_record, R"(,"subject":"s","version":3)")), "");
  EXPECT_EQ(hex("00 36 00"), R"({"a":27,"b":""})");
  EXPECT_EQ(value_.name, "x.test");
}

}  // namespace
}  // namespace kparse::test
