// SPDX-License-Identifier: MIT
// Schemas from HTTP exchanges, as Confluent's REST reference describes them.
#include "kparse/compress.h"
#include "serde/http_reader.h"
#include "support.h"

namespace kparse::test {
namespace {

class Traffic : public SerdeTest {
 protected:
  void SetUp() override {
    if (!serde::has_http_parser()) GTEST_SKIP() << "this build has no HTTP parser";
  }
  static std::string with_body(const std::string& first_line, const std::string& body) {
    return first_line + "\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
  }
  static std::string get(const std::string& path) { return "GET " + path + " HTTP/1.1\r\nHost: r\r\n\r\n"; }
  static std::string ok(const std::string& body) { return with_body("HTTP/1.1 200 OK", body); }
  static std::string avro(const std::string& type) { return response("AVRO", '"' + type + '"'); }

  /// The response arrives byte by byte.
  void exchange(const std::string& request, const std::string& reply, std::uint64_t connection = 1) {
    (void)listener_->on_data(connection, 1, "10.0.0." + std::to_string(connection) + ":8081", as_bytes(request));
    for (const char& c : reply) (void)listener_->on_data(connection, 0, "client", as_bytes({&c, 1}));
  }
  bool knows(int id) {
    id_ = id;
    return hex("02") == "1";
  }

  std::unique_ptr<StreamListener> listener_ = serde::watch_registry_traffic(decoder_);
};

TEST_F(SerdeTest, AMissingSchemaSaysWhetherCapturedTrafficWasSearched) {
  const std::unique_ptr<StreamListener> listener = serde::watch_registry_traffic(decoder_);
  (void)listener->on_data(1, 1, "10.0.0.1:8081", as_bytes("GET /schemas/ids/1 HTTP/1.1\r\n\r\n"));
  id_ = 1;
  const std::string problem = hex("02");
  EXPECT_EQ(problem.ends_with("not in the captured HTTP traffic"), serde::has_http_parser()) << problem;
  EXPECT_EQ(problem.find("has no HTTP parser") == std::string::npos, serde::has_http_parser()) << problem;
}

// By default, llhttp refuses these and http-parser accepts them.
TEST_F(Traffic, BareLineFeedsBlanksAfterAChunkSizeAndAnIgnoredClose) {
  const std::string body = avro("int");
  const auto size = static_cast<std::uint8_t>(body.size());
  exchange("GET /schemas/ids/1 HTTP/1.1\nHost: r\n\n",
           "HTTP/1.1 200 OK\nContent-Length: " + std::to_string(size) + "\n\n" + body, 1);
  exchange(
      get("/schemas/ids/2"),
      "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + to_hex({&size, 1}) + " \r\n" + body + "\r\n0\r\n\r\n",
      2);
  exchange("GET /config HTTP/1.1\r\nConnection: close\r\n\r\n" + get("/schemas/ids/3"), ok("{}") + ok(body), 3);
  for (int id = 1; id <= 3; ++id) EXPECT_TRUE(knows(id)) << id;
}

TEST_F(Traffic, EachKindOfExchange) {
  EXPECT_FALSE(knows(1));
  exchange(get("/apis/ccompat/v7/schemas/ids/1?subject=t-value"), ok(avro("int")));
  exchange(get("/schemas/ids/2/schema"), ok(R"("int")"));
  exchange(get("/subjects/s/versions/latest"), ok(R"({"subject":"s","version":1,"id":3,"schema":"\"int\""})"));
  exchange(with_body("POST /subjects/s/versions?normalize=false HTTP/1.1", avro("int")), ok(R"({"id":4})"));
  exchange(with_body("POST /subjects/s HTTP/1.1", avro("null")), ok(R"({"id":5,"version":2,"schema":"\"int\""})"));
  for (int id = 1; id <= 5; ++id) EXPECT_TRUE(knows(id)) << id;
}

TEST_F(Traffic, OtherExchangesKeepRequestsAndResponsesPaired) {
  exchange("HEAD /x HTTP/1.1\r\n\r\n" + get("/schemas/ids/1") + get("/config") + get("/schemas/ids/2"),
           "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n" + with_body("HTTP/1.1 404 Not Found", avro("int")) +
               ok(avro("null")) + "HTTP/1.1 100 Continue\r\n\r\n" + ok(avro("int")));
  EXPECT_FALSE(knows(1));
  EXPECT_TRUE(knows(2));
}

TEST_F(Traffic, ChunksGzipAndBodiesThatEndWithTheConnection) {
  Scratch scratch;
  Writer packed;
  ASSERT_FALSE(compress(Codec::gzip, as_bytes(avro("int")), scratch, packed));
  const auto size = static_cast<std::uint8_t>(packed.view().size());
  exchange(get("/schemas/ids/1"), "HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nTransfer-Encoding: chunked\r\n\r\n" +
                                      to_hex({&size, 1}) + "\r\n" + std::string(text(packed.view())) + "\r\n0\r\n\r\n");
  exchange(get("/schemas/ids/2"), "HTTP/1.0 200 OK\r\n\r\n" + avro("int"));
  listener_->on_close(1);
  EXPECT_TRUE(knows(1));
  EXPECT_TRUE(knows(2));
}

TEST_F(Traffic, AGapNeverGivesAResponseToAnotherRequest) {
  exchange(get("/schemas/ids/1"), "");
  listener_->on_gap(1);
  exchange("", ok(avro("int")));
  exchange(get("/schemas/ids/2"), ok(avro("int")));
  EXPECT_FALSE(knows(1));
  EXPECT_TRUE(knows(2));
}

TEST_F(Traffic, AProxyHeaderADeclinedUpgradeAndDeflate) {
  exchange(
      "PROXY TCP4 10.0.0.2 10.0.0.1 50000 8081\r\n"
      "GET /schemas/ids/1 HTTP/1.1\r\nConnection: Upgrade\r\nUpgrade: h2c\r\n\r\n",
      ok(avro("int")));
  // Python's zlib.compress of {"schema":"\"int\""}.
  exchange(get("/schemas/ids/2"), with_body("HTTP/1.1 200 OK\r\nContent-Encoding: deflate",
                                            from_hex("789cab562a4ece48cd4d54b2528a51cacc2b895152aa050046310673")));
  EXPECT_TRUE(knows(1));
  EXPECT_TRUE(knows(2));
}

TEST_F(Traffic, TwoRegistriesWithOneId) {
  exchange(get("/schemas/ids/1"), ok(avro("string")), 1);
  exchange(get("/schemas/ids/1"), ok(avro("int")), 2);
  EXPECT_TRUE(knows(1));
  EXPECT_EQ(hex("02 61"), R"("a")");
  EXPECT_TRUE(hex("00").starts_with("!is ambiguous"));
}

TEST_F(Traffic, OneServerWithTwoSchemasForOneId) {
  exchange(get("/schemas/ids/1"), ok(avro("string")));
  exchange(get("/schemas/ids/1"), ok(avro("int")));
  exchange(with_body("POST /subjects/%3A.eu%3As/versions HTTP/1.1", avro("int")), ok(R"({"id":2})"));
  exchange(get("/contexts/.us/schemas/ids/2"), ok(avro("string")));
  for (const int id : {1, 2}) {
    EXPECT_TRUE(knows(id));
    EXPECT_TRUE(hex("00").starts_with("!is ambiguous"));
  }
}

TEST_F(Traffic, OnlyARegistrysConnectionThatIsNotHttpIsReported) {
  exchange(get("/index.html"), "nonsense\r\n", 1);
  exchange(get("/schemas/ids/1"), "nonsense\r\n", 2);
  EXPECT_EQ(warnings_,
            std::vector<std::string>{"the rest of a captured connection to the registry 10.0.0.2:8081 is not "
                                     "used: it cannot be read as HTTP/1"});
}

TEST_F(Traffic, ABrokenResponseIsReported) {
  exchange(get("/schemas/ids/1"), ok("{"));
  EXPECT_EQ(warnings_, std::vector<std::string>{"a captured response of the registry 10.0.0.1:8081 is not used: the "
                                                "JSON ends early, at byte 1"});
}

}  // namespace
}  // namespace kparse::test
