// SPDX-License-Identifier: MIT
// JSON Schema, and the primitive formats of Kafka's own serializers.
#include "support.h"

namespace kparse::test {
namespace {

class JsonValues : public SerdeTest {
 protected:
  /// Why the document does not match, or "".
  std::string verdict(std::string_view schema, const std::string& document) {
    use("JSON", schema);
    const std::string result = prefixed(document);
    EXPECT_TRUE(value_.decoded()) << result;
    return value_.message.empty() ? "" : std::string(value_.message.substr(value_.message.find(": ") + 2));
  }
};

TEST_F(JsonValues, BecomeOneLineAndKeepTheirDigits) {
  use("JSON", R"({"title":"Doc"})");
  EXPECT_EQ(prefixed("{ \"a\" : [123456789012345678901234567890, 1.10, {}],\n \"\\u00e9\\n\": null }\n"),
            R"({"a":[123456789012345678901234567890,1.10,{}],"é\n":null})");
  EXPECT_EQ(value_.name, "Doc");
}

TEST_F(JsonValues, BrokenDocumentsAreNotDecoded) {
  use("JSON", "{}");
  for (const std::string& text : {std::string(R"({"a":)"), std::string("{} x"), std::string("{}\0x", 4), std::string(),
                                  std::string("\"\xff\""), std::string("[NaN]")}) {
    (void)prefixed(text);
    EXPECT_TRUE(value_.failed()) << text;
    EXPECT_EQ(value_.problem, ValueProblem::mismatch) << text;
  }
  for (const std::string& text : {repeated("[", 1'000'000), std::string("1e-99999999999")}) {
    (void)prefixed(text);
    EXPECT_EQ(value_.problem, ValueProblem::limit);
  }
}

TEST_F(JsonValues, Mismatches) {
  constexpr std::string_view order = R"({"type":"object","required":["n"],"additionalProperties":false,
    "properties":{"n":{"type":"integer","minimum":1},"tags":{"items":{"$ref":"#/$defs/tag"}},
                  "note":{"oneOf":[{"type":"null"},{"type":"string"}]}},
    "$defs":{"tag":{"enum":["a","b"]}}})";
  EXPECT_EQ(verdict(order, R"({"n":1.0,"tags":["b"],"note":null})"), "");
  EXPECT_EQ(verdict(order, "[]"), "the document has the type array, not object");
  EXPECT_EQ(verdict(order, "{}"), "the document lacks the required property n");
  EXPECT_EQ(verdict(order, R"({"n":0})"), "n is below its minimum");
  EXPECT_EQ(verdict(order, R"({"n":1,"tags":["c"]})"), "tags[] has none of the allowed values");
  EXPECT_EQ(verdict(order, R"({"n":1,"note":2})"), "note has the type integer, not string");
  EXPECT_EQ(verdict(order, R"({"n":1,"x":2})"), "the property x is not allowed");
}

TEST_F(JsonValues, WhatCannotBeCheckedPasses) {
  EXPECT_EQ(verdict(R"({"$ref":"other.json","type":"string"})", "1"), "");
  EXPECT_EQ(verdict(R"({"patternProperties":{"^x":{}},"additionalProperties":false})", R"({"x1":1})"), "");
  EXPECT_EQ(verdict(R"({"prefixItems":[{}],"items":{"type":"string"}})", R"([1,"a"])"), "");
  EXPECT_EQ(verdict(R"({"allOf":[{"$ref":"#"},{"$ref":"#"}]})", "1"), "");
}

TEST_F(JsonValues, APropertyWithAnIdIsChecked) {
  use("JSON", R"({"properties":{"n":{"$id":"#/properties/n","type":"integer"}}})");
  (void)prefixed(R"({"n":"text"})");
  EXPECT_EQ(value_.problem, ValueProblem::mismatch);
}

TEST_F(JsonValues, Primitives) {
  for (const char* format : {"int16", "int32", "Long", "float", "double", "uuid", "string", "json"})
    ASSERT_EQ(decoder_.set_format(format, RecordPart::value, format), "");
  EXPECT_EQ(whole(from_hex("ff fe"), "int16"), "-2");
  EXPECT_EQ(whole(from_hex("00 00 01 00"), "int32"), "256");
  EXPECT_EQ(whole(from_hex("00 00 00 00 01 00 00 00"), "Long"), "16777216");
  EXPECT_EQ(whole(from_hex("3f c0 00 00"), "float"), "1.5");
  EXPECT_EQ(whole(from_hex("ff f0 00 00 00 00 00 00"), "double"), R"("-Infinity")");
  const std::string uuid = "00112233-4455-6677-8899-aabbccddeeff";
  EXPECT_EQ(whole(uuid, "uuid"), '"' + uuid + '"');
  EXPECT_EQ(whole(from_hex("00112233445566778899aabbccddeeff"), "uuid"), '"' + uuid + '"');
  EXPECT_EQ(whole("a\n", "string"), R"("a\n")");
  EXPECT_EQ(whole("[ 1 ]", "json"), "[1]");
  EXPECT_EQ(whole("abc", "int32"), "!does not match the format int32: its size is 3, not 4");
  EXPECT_EQ(whole("abc", "other"), "");
}

}  // namespace
}  // namespace kparse::test
