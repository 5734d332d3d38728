// SPDX-License-Identifier: MIT
// The references of Apicurio's global ids. Paths and responses are those of its Core Registry API, version 2.
#include <gtest/gtest.h>

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kparse/serde.h"
#include "support.h"

namespace kparse::test {
namespace {

class RecordedApicurio final : public serde::Registry {
 public:
  Response get(const std::string& path) override {
    asked.push_back(path);
    const auto found = responses.find(path);
    return found != responses.end() ? found->second : Response{Response::Kind::not_found, ""};
  }

  std::vector<std::string> asked;
  std::map<std::string, Response> responses;
};

class ApicurioReferences : public SerdeTest {
 protected:
  static constexpr std::string_view global_id = "ids/globalIds/8";
  static constexpr std::string_view to_customer = R"([{"artifactId":"Customer","version":"1","name":"Customer"}])";

  ApicurioReferences() {
    auto registry = std::make_unique<RecordedApicurio>();
    registry_ = registry.get();
    decoder_.set_registry(std::move(registry));
  }

  static std::string url(std::string_view path) { return "/apis/registry/v2/" + std::string(path); }
  static std::string artifact(const std::string& name) { return "groups/default/artifacts/" + name + "/versions/1"; }
  static std::string reference(const std::string& name) {
    return R"({"artifactId":")" + name + R"(","version":"1","name":")" + name + R"("})";
  }
  /// An Avro record with the field `f`, whose type is given as JSON.
  static std::string record(const std::string& name, const std::string& type) {
    return R"({"type":"record","name":")" + name + R"(","fields":[{"name":"f","type":)" + type + "}]}";
  }

  void serve(std::string_view path, const std::string& schema, std::string_view references = "[]") {
    registry_->responses[url(path)] = {serde::Registry::Response::Kind::found, schema};
    registry_->responses[url(path) + "/references"] = {serde::Registry::Response::Kind::found, std::string(references)};
  }
  /// Decodes a value whose header has the global id 8.
  std::string decoded(const std::string& digits) {
    const std::string headers = from_hex("2e") + "apicurio.value.globalId" + from_hex("10 0000000000000008");
    const std::string bytes = from_hex(digits);
    Record in;
    in.value = as_bytes(bytes);
    in.headers = as_bytes(headers);
    in.header_count = 1;
    value_ = decoder_.decode("t", in, RecordPart::value);
    return std::string(value_.json) + std::string(value_.message);
  }
  void expect_problem(std::string_view part) {
    const std::string message = decoded("02");
    EXPECT_NE(value_.problem, ValueProblem::none);
    EXPECT_NE(message.find(part), std::string::npos) << message;
  }

  RecordedApicurio* registry_ = nullptr;
};

TEST_F(ApicurioReferences, NestedOnesAreFetchedOnceByGroupAndVersion) {
  const std::string city = "groups/geo%2Feu/artifacts/%2E%2E/versions/1.0%3Frc";
  serve(global_id, record("Order", R"("Customer")"), to_customer);
  serve(artifact("Customer"), record("Customer", R"("City")"),
        R"([{"groupId":"geo/eu","artifactId":"..","version":"1.0?rc","name":"City"}])");
  serve(city, record("City", R"("int")"));
  for (int round = 0; round < 2; ++round) EXPECT_EQ(decoded("02"), R"({"f":{"f":{"f":1}}})");
  std::vector<std::string> expected;
  for (const std::string& path : {url(global_id), url(artifact("Customer")), url(city)})
    expected.insert(expected.end(), {path, path + "/references"});
  EXPECT_EQ(registry_->asked, expected);
}

TEST_F(ApicurioReferences, ProtobufImportsThem) {
  if (!KPARSE_BUILT_WITH_PROTOBUF) GTEST_SKIP();
  serve(global_id, R"(syntax = "proto3"; import "a.proto"; message B { A c = 3; })", "[" + reference("a.proto") + "]");
  serve(artifact("a.proto"), R"(syntax = "proto3"; message A { int32 a = 1; })");
  EXPECT_EQ(decoded("1a03089601"), R"({"c":{"a":150}})");  // The encoding guide's third example.
}

TEST_F(ApicurioReferences, ASchemaMayAlsoDefineWhatItRefersTo) {
  serve(global_id, record("Order", record("Customer", R"("int")")), to_customer);
  serve(artifact("Customer"), record("Customer", R"("int")"));
  EXPECT_EQ(decoded("02"), R"({"f":{"f":1}})");
}

TEST_F(ApicurioReferences, AnOldRegistryHasNoList) {
  serve(global_id, R"("int")");
  registry_->responses.erase(url(global_id) + "/references");
  EXPECT_EQ(decoded("02"), "1");
}

TEST_F(ApicurioReferences, AMissingOneIsNamed) {
  serve(global_id, record("Order", R"("Customer")"), to_customer);
  expect_problem("needs version 1 of the artifact default/Customer, which is missing");
}

TEST_F(ApicurioReferences, AFailedRequestIsNotBlamedOnTheSchema) {
  serve(global_id, record("Order", R"("Customer")"));
  registry_->responses[url(global_id) + "/references"] = {serde::Registry::Response::Kind::failed, "it timed out"};
  expect_problem("it timed out");
  EXPECT_EQ(value_.problem, ValueProblem::unavailable);
}

TEST_F(ApicurioReferences, AListMustBeOne) {
  serve(global_id, R"("int")", "<html>");
  expect_problem("its references are not a list");
}

TEST_F(ApicurioReferences, ACycleEnds) {
  serve(global_id, record("Order", R"("Customer")"), to_customer);
  serve(artifact("Customer"), record("Customer", R"("int")"), to_customer);
  EXPECT_EQ(decoded("02"), R"({"f":{"f":1}})");
  EXPECT_EQ(registry_->asked.size(), 4);
}

TEST_F(ApicurioReferences, AChainIsLimited) {
  for (std::size_t i = 0; i < 2 * serde::limits::references; ++i) {
    const std::string name = "T" + std::to_string(i);
    serve(i == 0 ? std::string(global_id) : artifact(name), record(name, R"("int")"),
          "[" + reference("T" + std::to_string(i + 1)) + "]");
  }
  expect_problem("it refers to more than 256 schemas");
  EXPECT_LE(registry_->asked.size(), 2 * (serde::limits::references + 1));
}

TEST_F(ApicurioReferences, AListIsLimited) {
  serve(global_id, R"("int")", "[" + repeated(reference("T") + ",", 256) + reference("T") + "]");
  expect_problem("it has more than 256 references");
  EXPECT_EQ(registry_->asked.size(), 2);
}

}  // namespace
}  // namespace kparse::test
