// SPDX-License-Identifier: MIT
#include "kparse/builder.h"

#include <gtest/gtest.h>
#include <rapidjson/document.h>

#include <string>

#include "kparse/convert.h"
#include "support.h"

namespace kparse::test {
namespace {

using BuildCode = BuildError::Code;

std::string hex_of_frame(MessageBuilder& builder, std::optional<std::string_view> client_id = {}) {
  Writer out;
  const BuildError error = builder.write_frame(out, 7, client_id);
  return error ? std::string(error.message) : to_hex(out.view());
}

std::string without_blanks(std::string text) {
  std::erase(text, ' ');
  return text;
}

NodeId field_named(NodeId parent, std::string_view name) {
  for (NodeId n = parent + 1; n <= parent + field(parent).below; ++n)
    if (field(n).parent == parent && field(n).name == name) return n;
  return no_node;
}

/// A single value of Kafka's JSON. `bytes` holds what the result points to.
Value value_from_json(const rapidjson::Value& json, Type type, std::string& bytes) {
  if (json.IsNull()) return Value::of_null();
  if (json.IsBool()) return Value::of(json.GetBool());
  if (json.IsInt64()) return Value::of(json.GetInt64());
  if (json.IsNumber()) return Value::of(json.GetDouble());
  bytes.assign(json.GetString(), json.GetStringLength());
  if (type == Type::float64) return Value::of(std::stod(bytes));
  if (type == Type::bytes || type == Type::records) bytes = from_base64(bytes).value();
  return Value::of(bytes);
}

void build_from_json(StructBuilder to, NodeId node, const rapidjson::Value& object) {
  std::string bytes;
  for (auto m = object.MemberBegin(); m != object.MemberEnd(); m++) {
    const std::string_view name = m->name.GetString();
    const NodeId n = field_named(node, name);
    ASSERT_NE(n, no_node) << name;
    if (m->value.IsObject()) {
      build_from_json(to.child(name), n, m->value);
    } else if (!m->value.IsArray()) {
      to.set(name, value_from_json(m->value, field(n).type, bytes));
    } else {
      to.clear(name);
      for (const auto& element : m->value.GetArray()) {
        if (element.IsObject()) {
          build_from_json(to.add(name), n, element);
        } else {
          to.append(name, value_from_json(element, field(n).type, bytes));
        }
      }
    }
  }
}

TEST(Builder, GivesKafkasBytesForEveryMessageAndVersion) {
  std::size_t checked = 0;
  for (const auto& file : golden_messages()) {
    for (const std::string& text : lines_of(file)) {
      rapidjson::Document line;
      line.Parse<rapidjson::kParseFullPrecisionFlag>(text.c_str());
      const Message* const message = find_message(line["message"].GetString());
      if (!message || line.HasMember("layout") || line.HasMember("unknownTags")) continue;
      MessageBuilder builder(message->name, line["version"].GetInt());
      build_from_json(builder, message->root, line["json"]);
      Writer out;
      const BuildError error = builder.write_body(out);
      ASSERT_EQ(to_hex(out.view()), line["hex"].GetString()) << error.message << " " << text.substr(0, 500);
      ++checked;
    }
  }
  EXPECT_GT(checked, 7000u);
}

TEST(Builder, DefaultsAreValidInEveryVersion) {
  for (const Message& message : messages()) {
    for (int version = message.versions.lo; version <= message.versions.hi; ++version) {
      Writer out;
      MessageBuilder builder(message.name, version);
      const BuildError error = builder.write_body(out);
      EXPECT_FALSE(error) << message.name << " " << version << " " << error.message;
    }
  }
}

// The expected bytes follow the grammar in Kafka's protocol guide, and the defaults in its message definitions.
TEST(Builder, WritesWholeFramesWithDefaults) {
  MessageBuilder fetch("FetchRequest", 4);
  fetch.add("topics").set("topic", "t").add("partitions").set("fetchOffset", 5);
  EXPECT_EQ(hex_of_frame(fetch, "c"),
            without_blanks("00000037 0001 0004 00000007 000163"      // size and header
                           "ffffffff 00000000 00000000 7fffffff 00"  // replica id, wait, min and max bytes, isolation
                           "00000001 000174 00000001"                // one topic with one partition
                           "00000000 0000000000000005 00000000"));
  MessageBuilder sasl("SaslAuthenticateResponse", 2);
  sasl.set("errorCode", 58).set("errorMessage", nullptr).set("authBytes", std::string("ab"));
  EXPECT_EQ(hex_of_frame(sasl), without_blanks("00000014 00000007 00 003a 00 036162 0000000000000000 00"));
}

TEST(Builder, CanBeChangedAndWrittenAgain) {
  MessageBuilder request("DeleteGroupsRequest", 0);
  request.append("groupsNames", "a");
  EXPECT_EQ(hex_of_frame(request), without_blanks("00000011 002a 0000 00000007 ffff 00000001 000161"));
  MessageBuilder moved = std::move(request);
  moved.clear("groupsNames");
  EXPECT_EQ(hex_of_frame(moved), without_blanks("0000000e 002a 0000 00000007 ffff 00000000"));
}

template <class F>
void expect_build_error(MessageBuilder builder, F fill, BuildCode code, std::string_view message) {
  fill(builder);
  Writer out;
  out.text("kept");
  const BuildError error = builder.write_frame(out, 1);
  EXPECT_EQ(error.code, code) << message;
  EXPECT_EQ(error.message, message);
  EXPECT_EQ(text(out.view()), "kept");
}

TEST(Builder, NamesTheFirstMistake) {
  const auto produce = [](auto fill, BuildCode code, std::string_view message) {
    expect_build_error({"ProduceRequest", 2}, fill, code, message);
  };
  produce([](auto& b) { b.set("ack", 1).set("acks", "x"); }, BuildCode::unknownField,
          "ProduceRequest: no field \"ack\"; it has acks, timeoutMs, topicData");
  produce([](auto& b) { b.set("acks", "1"); }, BuildCode::wrongType, "acks: needs an integer, not text");
  produce([](auto& b) { b.add("topicData").set("name", 3); }, BuildCode::wrongType,
          "topicData.name: needs text, not an integer");
  produce([](auto& b) { b.child("topicData").set("name", "t"); }, BuildCode::wrongType,
          "topicData: is an array of structs: use add()");
  produce([](auto& b) { b.clear("acks"); }, BuildCode::wrongType, "acks: is a single value: use set()");
  produce([](auto& b) { b.set("acks", 70'000); }, BuildCode::badValue, "acks: 70000 does not fit into int16");
  produce([](auto& b) { b.add("topicData").set("name", nullptr); }, BuildCode::badValue,
          "topicData[0].name: null is not allowed in version 2");

  const auto set_something = [](auto& b) { b.add("a").set("b", 1); };
  expect_build_error({"Produce", 2}, set_something, BuildCode::unknownMessage, "there is no message \"Produce\"");
  expect_build_error({"SaslHandshakeRequest", 9}, set_something, BuildCode::unknownVersion,
                     "SaslHandshakeRequest: there is no version 9, only 0 to 1");
  expect_build_error(
      {"RequestHeader", 1}, [](auto&) {}, BuildCode::unknownMessage,
      "RequestHeader: is not a request or response: use write_body()");
}

TEST(Builder, RefusesAFieldThatTheVersionCannotCarry) {
  MessageBuilder request("ProduceRequest", 2);
  request.set("transactionalId", "t");
  EXPECT_TRUE(hex_of_frame(request).starts_with("transactionalId: set, but version 2 does not have it"));
}

}  // namespace
}  // namespace kparse::test
