// SPDX-License-Identifier: MIT
// Bytes follow the Protobuf encoding guide, and the JSON its ProtoJSON guide.
#include "support.h"

namespace kparse::test {
namespace {

class Protobuf : public SerdeTest {
 protected:
  void SetUp() override {
    if (!KPARSE_BUILT_WITH_PROTOBUF) GTEST_SKIP() << "this build has no Protobuf";
  }
  void proto3(const std::string& text, const std::string& more = "") {
    use("PROTOBUF", "syntax = 'proto3'; package p; " + text, more);
  }
  /// A field with a length below 128.
  static std::string sized(const std::string& tag, const std::string& content) {
    const auto size = static_cast<std::uint8_t>(from_hex(content).size());
    return tag + to_hex({&size, 1}) + content;
  }
  static std::string digits(std::string_view text) { return to_hex(as_bytes(text)); }
};

TEST_F(Protobuf, ExamplesOfTheGuide) {
  proto3("message T { int32 a = 1; string b_b = 2; T c = 3; repeated int64 e = 6; }");
  EXPECT_EQ(hex("00  08 96 01"), R"({"a":150})");
  EXPECT_EQ(value_.name, "p.T");
  EXPECT_EQ(hex("00  32 06 03 8e 02 9e a7 05  1a 03 08 96 01  12 01 3c"),
            R"({"b_b":"<","c":{"a":150},"e":["3","270","86942"]})");
  EXPECT_EQ(hex("00  08 01  08 02"), R"({"a":2})");
  EXPECT_EQ(hex("00"), "{}");
}

TEST_F(Protobuf, WhatNewerCompilersAccept) {
  use("PROTOBUF",
      "edition = '2023'; option features.field_presence = IMPLICIT; message M { reserved old; "
      "int32 a = 1; repeated int32 b = 2 [features.repeated_field_encoding = EXPANDED]; }");
  EXPECT_EQ(hex("00  08 01  10 02  10 03"), R"({"a":1,"b":[2,3]})");
  proto3("message M { int32 user_id = 1; int32 userid = 2; }");
  EXPECT_EQ(hex("00  08 01  10 02"), R"({"user_id":1,"userid":2})");
}

TEST_F(Protobuf, WhatOlderCompilersAccept) {
  use("PROTOBUF", "syntax = 'proto2'; enum Foo { FOO_A = 0; A = 1; } message M { optional Foo f = 1; }");
  EXPECT_EQ(hex("00  08 01"), R"({"f":"A"})");
}

TEST_F(Protobuf, ReadableForms) {
  proto3(R"(import "confluent/type/decimal.proto"; enum State { NEW = 0; PAID = 1; }
            message M { State state = 1; confluent.type.Decimal total = 2; })");
  EXPECT_EQ(hex("00  12 06 0a 02 07 cf 18 02"), R"({"total":{"value":"B88=","scale":2}})");
  EXPECT_EQ(value_.readable, R"({"total":"19.99","state":"NEW"})");
}

TEST_F(Protobuf, Numbers) {
  proto3(
      "message M { int32 a = 1; sint32 b = 2; uint64 c = 3; sfixed64 d = 4; bool e = 5; repeated float f = 6; "
      "repeated double g = 7; sint64 h = 8; fixed32 i = 9; }");
  EXPECT_EQ(hex("00  08 feffffffffffffffff01  10 ffffffff0f  18 ffffffffffffffffff01  21 feffffffffffffff  28 02"),
            R"({"a":-2,"b":-2147483648,"c":"18446744073709551615","d":"-2","e":true})");
  EXPECT_EQ(hex("00  40 03  4d ffffffff  08 00  28 00"), R"({"h":"-2","i":4294967295})");
  EXPECT_EQ(hex("00  32 0c cdcccc3d 0000c07f 000080ff  35 00000080"), R"({"f":[0.1,"NaN","-Infinity",-0]})");
  EXPECT_EQ(hex("00  3a 10 343333333333d33f 000000000000f03f"), R"({"g":[0.30000000000000004,1]})");
  EXPECT_TRUE(reason("00  32 03 000000", ValueProblem::mismatch).ends_with("a packed field or a group is broken"));
}

TEST_F(Protobuf, ATagOrALengthHasAtMostFiveBytes) {
  proto3("message M { int32 a = 1; string b = 2; }");
  EXPECT_EQ(hex("00  8880808000 01  12 8180808000 61"), R"({"a":1,"b":"a"})");
  for (const char* padded : {"00  888080808000 01", "00  12 818080808000 61"})
    EXPECT_TRUE(reason(padded, ValueProblem::mismatch).ends_with("is broken")) << padded;
}

TEST_F(Protobuf, MessagesMergeAndTheLastOfAOneofWins) {
  proto3("message M { M m = 1; repeated int32 r = 2; oneof o { int32 n = 3; M x = 4; } }");
  EXPECT_EQ(hex("00  0a 02 10 01  10 05  0a 04 10 02 18 07"), R"({"m":{"r":[1,2],"n":7},"r":[5]})");
  EXPECT_EQ(hex("00  22 02 10 01  18 00"), R"({"n":0})");
  EXPECT_EQ(hex("00  22 02 10 01  18 00  22 02 10 02  22 02 10 03"), R"({"x":{"r":[2,3]}})");
}

TEST_F(Protobuf, MapsAreSortedAndEntriesHaveDefaults) {
  proto3("message M { map<sint32, string> a = 1; map<string, M> b = 2; map<bool, int64> c = 3; }");
  EXPECT_EQ(hex("00  0a 05 08 14 12 01 78  0a 00  0a 02 08 01  0a 02 08 04"),
            R"({"a":{"-1":"","0":"","2":"","10":"x"}})");
  EXPECT_EQ(hex("00  12 03 0a 01 62  12 09 12 04 1a 02 08 01 0a 01 61"), R"({"b":{"a":{"c":{"true":"0"}},"b":{}}})");
}

TEST_F(Protobuf, OnlyProto3KeepsANumberThatAnEnumLacks) {
  proto3("enum E { A = 0; } message M { repeated E e = 1; }");
  EXPECT_EQ(hex("00  0a 02 00 07"), R"({"e":["A",7]})");
  use("PROTOBUF", "enum E { A = 0; } message M { repeated E e = 1; }");
  EXPECT_EQ(reason("00  0a 02 00 07", ValueProblem::incomplete), "M.e has a number that its enum lacks");
  EXPECT_EQ(value_.json, R"({"e":["A"]})");
}

TEST_F(Protobuf, TimesHaveThreeSixOrNineDecimals) {
  proto3(R"(import "google/protobuf/duration.proto"; import "google/protobuf/timestamp.proto";
            message M { google.protobuf.Timestamp t = 1; google.protobuf.Duration d = 2; })");
  EXPECT_EQ(hex("00  0a 05 10 80c2d72f"), R"({"t":"1970-01-01T00:00:00.100Z"})");
  EXPECT_EQ(hex("00  0a 0e 08 ffffffffffffffffff01 10 e807"), R"({"t":"1969-12-31T23:59:59.000001Z"})");
  EXPECT_EQ(hex("00  12 0b 10 ffffffffffffffffff01"), R"({"d":"-0.000000001s"})");
}

TEST_F(Protobuf, MessageIndexes) {
  proto3("message A {} message B { message C {} message D {} }");
  for (const auto& [indexes, name] :
       {std::pair("02 00", "p.A"), {"02 02", "p.B"}, {"04 02 02", "p.B.D"}, {"01 00", "p.A"}, {"02 01 00", "p.B.C"}}) {
    EXPECT_EQ(hex(indexes), "{}") << indexes;
    EXPECT_EQ(value_.name, name);
  }
  for (const char* indexes : {"", "02 08", "04 02 08", "7e"})
    EXPECT_EQ(reason(indexes, ValueProblem::mismatch), "its message indexes name no message");
}

TEST_F(Protobuf, MapEntriesMayOrMayNotHaveAnIndex) {
  proto3("message A { map<string, int32> m = 1; message B { int32 b = 1; } message C { int32 c = 2; } }");
  EXPECT_EQ(hex("04 00 00  08 01"), R"({"b":1})");
  EXPECT_EQ(hex("04 00 02  10 01"), R"({"c":1})");
  EXPECT_EQ(hex("04 00 02  08 01"), R"({"b":1})");
  EXPECT_EQ(hex("04 00 04  10 01"), R"({"c":1})");
}

TEST_F(Protobuf, ImportsThatRegistriesLeaveOut) {
  proto3(R"(import "confluent/meta.proto"; import "validate/validate.proto"; import "google/type/date.proto";
            import "confluent/type/decimal.proto"; import "google/protobuf/timestamp.proto";
            option (confluent.file_meta) = { doc: "x" };
            message M { google.type.Date d = 1 [(validate.rules).message.required = true];
                        confluent.type.Decimal x = 2; google.protobuf.Timestamp t = 3; })");
  EXPECT_EQ(hex("00  0a 02 10 0c  12 02 18 02  1a 02 08 3c"),
            R"({"d":{"month":12},"x":{"scale":2},"t":"1970-01-01T00:01:00Z"})");
  for (const char* file :
       {"calendar_period", "color", "datetime", "dayofweek", "decimal", "expr", "fraction", "interval", "latlng",
        "localized_text", "money", "month", "phone_number", "postal_address", "quaternion", "timeofday"}) {
    proto3("import 'google/type/" + std::string(file) + ".proto'; message M {}");
    EXPECT_EQ(hex("00"), "{}") << file;
  }
}

TEST_F(Protobuf, BrokenSchemas) {
  const auto bad = ValueProblem::bad_schema;
  proto3("import 'a.proto'; message M { a.A a = 1; }");
  EXPECT_TRUE(reason("00", bad).starts_with("the import a.proto is missing")) << value_.message;
  proto3("\nmessage M { int32 a = ; }");
  EXPECT_EQ(reason("00", bad), "line 2: Expected field number");
  proto3(repeated("message M { /* } */", 100'000));
  EXPECT_EQ(reason("00", bad), "it is nested more than 32 levels deep");
  proto3("import 'self.proto'; message M { N n = 1; }",
         R"(,"subject":"s","version":1,"references":[{"name":"self.proto","subject":"s","version":1}])");
  EXPECT_TRUE(reason("00", bad).starts_with("in its import self.proto")) << value_.message;
}

TEST_F(Protobuf, NothingIsLeftOutSilently) {
  proto3("message M { int32 a = 1; string s = 2; }");
  EXPECT_EQ(reason("00  08 01  28 01", ValueProblem::incomplete),
            "field 5 of p.M is left out, because it is unknown or an extension");
  EXPECT_EQ(value_.json, R"({"a":1})");
  EXPECT_EQ(reason("00  10 01", ValueProblem::mismatch), "p.M.s has another wire type");
  EXPECT_EQ(reason("00  08 01  12 05 61", ValueProblem::mismatch), "the data ends in p.M.s at byte 2");
  EXPECT_TRUE(reason("00  12 01 ff", ValueProblem::mismatch).starts_with("a string is not UTF-8"));
  use("PROTOBUF", "message M { required int32 a = 1; optional group G = 2 { optional int32 b = 3; } }");
  EXPECT_EQ(reason("00", ValueProblem::mismatch), "it lacks the required a");
  EXPECT_TRUE(hex("00  08 01  13 18 01 14").starts_with(R"({"a":1}!is only partly decoded)"));
  for (const char* group : {"00  08 01  13", "00  08 01  14", "00  08 01  13 1c"})
    EXPECT_TRUE(reason(group, ValueProblem::mismatch).ends_with("a group is broken")) << group;
  use("PROTOBUF", "message M { required int32 a = 1; repeated M m = 2; }");
  EXPECT_EQ(reason("00  12 02 08 01  12 00", ValueProblem::mismatch), "it lacks the required a, m[1].a");
}

TEST_F(Protobuf, WhatLibprotobufWouldChangeSilently) {
  proto3(R"(import "google/protobuf/duration.proto"; import "google/protobuf/struct.proto";
            import "google/protobuf/field_mask.proto"; import "google/protobuf/any.proto";
            message M { google.protobuf.Duration d = 1; google.protobuf.ListValue l = 2; google.protobuf.FieldMask f = 3;
                        google.protobuf.Any a = 4; int32 n = 5; })");
  EXPECT_EQ(reason("00  0a 0d 08 01 10 ffffffffffffffffff01  28 01", ValueProblem::incomplete),
            "p.M.d is left out, because 1 seconds and -1 nanos are no Duration");
  EXPECT_EQ(value_.json, R"({"n":1})");
  EXPECT_EQ(hex("00  12 06 0a 00 0a 02 20 01"), R"({"l":[null,true]})");
  EXPECT_TRUE(reason("00  1a 05 0a 03 61 5f 31", ValueProblem::incomplete).starts_with("a path of a FieldMask"));
  for (const auto& [type, value] : {std::pair("Duration", R"("0s")"), {"DoubleValue", "0"}, {"StringValue", R"("")"}}) {
    const std::string url = std::string("x/google.protobuf.") + type;
    EXPECT_EQ(hex("00" + sized("22", sized("0a", digits(url)))),
              R"({"a":{"@type":")" + url + R"(","value":)" + value + "}}");
  }
  use("PROTOBUF", "message M { optional string s = 1; oneof o { group G = 2 {} } }");
  EXPECT_EQ(reason("00  0a 03 e9 20 61", ValueProblem::incomplete), "M.s is not UTF-8");
  EXPECT_EQ(value_.json, "{\"s\":\"\uFFFD a\"}");
}

TEST_F(Protobuf, WellKnownTypesMustKeepTheirFields) {
  use("PROTOBUF", "syntax = 'proto3'; package google.protobuf; message Struct { int32 a = 1; }");
  EXPECT_EQ(reason("00 08 01", ValueProblem::bad_schema), "it redefines google.protobuf.Struct");
  use("PROTOBUF",
      "syntax = 'proto3'; package google.protobuf; message Duration { int64 seconds = 1; int32 nanos = 2; }");
  EXPECT_EQ(hex("00 08 01"), R"("1s")");
}

TEST_F(Protobuf, Any) {
  proto3("import 'google/protobuf/any.proto'; message M { google.protobuf.Any any = 1; int32 n = 2; }");
  const auto any = [&](std::string_view url) {
    return hex("00" +
               sized("0a", sized("0a", digits(url)) + sized("12", url.ends_with("Duration") ? "08 05" : "10 05")));
  };
  EXPECT_EQ(any("example.org/p.M"), R"({"any":{"@type":"example.org/p.M","n":5}})");
  EXPECT_EQ(any("x/google.protobuf.Duration"), R"({"any":{"@type":"x/google.protobuf.Duration","value":"5s"}})");
  EXPECT_TRUE(any("x/q.Other").starts_with(R"({"any":{"@type":"x/q.Other","value":"EAU="}}!is only partly)"));
}

TEST_F(Protobuf, Limits) {
  proto3("message M { M m = 1; }");
  std::string nested;
  for (int depth = 0; depth < 60; ++depth) nested = sized("0a", nested);
  EXPECT_TRUE(hex("00" + nested).ends_with(repeated("}", 61)));
  EXPECT_EQ(reason("00" + sized("0a", nested), ValueProblem::limit), "it is nested more than 60 levels deep");
  proto3("enum E { " + std::string(50'000, 'A') + " = 0; } message M { repeated E e = 1; }");
  EXPECT_EQ(reason("00 0a d0 86 03" + repeated("00", 50'000), ValueProblem::limit), "its JSON is too large");
  std::string fields;
  for (int number = 2; number < 1000; ++number)
    fields += "int32 f" + std::to_string(number) + " = " + std::to_string(number) + ";";
  proto3("message M { repeated M m = 1; " + fields + " }");
  EXPECT_EQ(reason("00" + repeated("0a00", 5000), ValueProblem::limit), "it has more than 4000000 elements");
}

}  // namespace
}  // namespace kparse::test
