// SPDX-License-Identifier: MIT
// A decoder with schemas in memory, and what it makes of values in hexadecimal.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "kparse/convert.h"
#include "kparse/json.h"
#include "kparse/serde.h"

namespace kparse::test {

inline Bytes as_bytes(std::string_view text) {
  return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}

/// Blanks are ignored.
inline std::string from_hex(std::string digits) {
  std::erase(digits, ' ');
  std::string bytes(digits.size() / 2, '\0');
  EXPECT_TRUE(read_hex(digits, reinterpret_cast<std::uint8_t*>(bytes.data()))) << digits;
  return bytes;
}

inline std::string repeated(std::string_view text, int times) {
  std::string all;
  for (int i = 0; i < times; ++i) all += text;
  return all;
}

/// `more` is further members, each with a comma before it.
inline std::string response(std::string_view type, std::string_view schema, const std::string& more = "") {
  JsonWriter text;
  (void)text.string(schema);
  return R"({"schemaType":")" + std::string(type) + R"(","schema":)" + std::string(text.view()) + more + "}";
}

class SerdeTest : public testing::Test {
 protected:
  SerdeTest() {
    decoder_.set_warning_handler([this](std::string_view message) { warnings_.emplace_back(message); });
  }

  /// Later values have its id.
  void use(std::string_view type, std::string_view schema, const std::string& more = "") {
    EXPECT_EQ(decoder_.add_response({SchemaId::Form::number, ++id_}, response(type, schema, more)), "");
  }

  /// The JSON, then "!" and the message if there is a problem.
  std::string whole(const std::string& bytes, std::string_view topic = "t") {
    value_ = decoder_.decode(topic, {.value = as_bytes(bytes)}, RecordPart::value);
    return std::string(value_.json) + (value_.message.empty() ? "" : "!" + std::string(value_.message));
  }
  std::string prefixed(const std::string& payload) { return whole(std::string(4, '\0') + char(id_) + payload); }
  std::string hex(const std::string& digits) { return prefixed(from_hex(digits)); }

  /// What follows "... schema 1: ".
  std::string reason(const std::string& digits, ValueProblem problem) {
    (void)hex(digits);
    EXPECT_EQ(value_.problem, problem) << value_.message;
    return std::string(value_.message.substr(std::min(value_.message.find(": ") + 2, value_.message.size())));
  }

  serde::SchemaDecoder decoder_;
  std::vector<std::string> warnings_;
  DecodedValue value_;
  std::int32_t id_ = 0;
};

}  // namespace kparse::test
