// SPDX-License-Identifier: MIT
// The examples follow RFC 3986, 6750, 7468, 7519 and 7617, the manuals of JDBC drivers, and Connect's stored records.
#include "protocol/schema/credentials.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "base/support/ascii.h"
#include "protocol/decode/message_secrets.h"
#include "protocol/dump/masked_decoder.h"
#include "protocol/records/record_mask.h"

namespace kparse::test {
namespace {

std::string masked_value(std::string_view key, std::string_view value) {
  std::string copy;
  return mask_value(bytes_of(key), bytes_of(value), copy) ? copy : std::string(value);
}

TEST(Credentials, HeadersByName) {
  for (const char* name : {"Authorization", "proxy-authorization", "Cookie", "Set-Cookie", "x-api-key", "APIKEY",
                           "X-Auth-Token", "access_token", "clientSecret", "db.password", "X-Amz-Security-Token"})
    EXPECT_TRUE(is_secret_header(name, "v")) << name;
  for (const char* name :
       {"traceparent", "tenant", "content-type", "idempotency-key", "Idempotency-Token", "nextPageToken", "token_type",
        "secret-id", "author", "ce_partitionkey", "kafka_messageKey", "x-signature", "t", ""})
    EXPECT_FALSE(is_secret_header(name, "v")) << name;
  EXPECT_FALSE(is_secret_header("Authorization", ""));
}

TEST(Credentials, HeadersByForm) {
  for (const char* value :
       {"Bearer mF_9.B5f-4.1JqM", "Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==", "eyJhbGciOiJub25lIn0.e30.",
        "\"eyJhbGciOiJub25lIn0.e30.c2ln\"", "amqp://guest:pw@mq", "https://h/a?x=1&access_token=t",
        "jdbc:sqlserver://h:1433;user=sa;password=pw", "jdbc:oracle:thin:scott/tiger@db:1521/x", "user=a password=b",
        R"({"user":"a","password": "b"})", "-----BEGIN EC PRIVATE KEY-----\nMHc"})
    EXPECT_TRUE(is_secret_header("x", value)) << value;
  for (const char* value :
       {"Basic subscription", "Basic plan", "bearer bonds", "application/json; charset=utf-8", "ssh://git@host/a",
        "http://host:8080/users/a@b", "http://[::1]:80/@a", "https://h/a?page_token=1", "PLAINTEXT://a:1,SSL://b:2",
        "jdbc:oracle:thin:@db:1521/x", "eyJhIjoxfQ", "Wrong password: try again", R"({"password":null})",
        "password=${file:/etc/db:pw}", "-----BEGIN CERTIFICATE-----\nMII", "-----BEGIN PUBLIC KEY-----\nMII"})
    EXPECT_FALSE(is_secret_header("x", value)) << value;
}

TEST(Credentials, Configs) {
  EXPECT_TRUE(is_secret_config("metrics.push.url", "https://svc:pw@metrics/push"));
  EXPECT_FALSE(only_describes_secret("metrics.push.url", "https://svc:pw@metrics/push"));
  EXPECT_FALSE(is_secret_config("metrics.push.url", "https://metrics:443/push"));
  EXPECT_FALSE(is_secret_config("ssl.client.auth", "required"));
  EXPECT_FALSE(is_secret_config("controller.quorum.voters", "1@a:9093,2@b:9093"));
}

TEST(Credentials, ValuesLoseOnlyTheCredential) {
  EXPECT_EQ(masked_value("k", R"({"db":"pg://a@b.c:p/@w@h/d?sig=s1&n=1"})"),
            R"({"db":"pg://a@b.c:****@h/d?sig=**&n=1"})");
  EXPECT_EQ(masked_value("k", "-----BEGIN PRIVATE KEY-----\nab\n-----END PRIVATE KEY-----"),
            "-----BEGIN PRIVATE KEY-----****-----END PRIVATE KEY-----");
  EXPECT_EQ(masked_value("k", R"({"token":"ETH"})"), R"({"token":"ETH"})") << "an application's own field";
  const std::string_view avro = "\x10http://h:someone.else@example.company";  // Two strings of 8 and 29 bytes.
  EXPECT_EQ(masked_value("k", avro), avro);
}

TEST(Credentials, ListsWithAUrlAndAnAddressStay) {
  for (const char* value :
       {"https://example.com,2024-01-01T10:00:00,alice@example.com", "http://shop:8080|42|bob@example.com",
        "{'site':'https://a.com','mail':'bob@a.com'}", "['http://a:80','bob@a.com']", "http://a:80#/bob@a.com",
        R"({"u":"http:\/\/a:80\/bob@a.com"})"})
    EXPECT_EQ(masked_value("k", value), value);
}

/// Each "X" in the value belongs to a credential.
void expect_masked(std::string_view key, std::string_view value) {
  std::string expected(value);
  std::ranges::replace(expected, 'X', '*');
  EXPECT_EQ(masked_value(key, value), expected);
}

TEST(Credentials, UrlsOfDriversAndJsonEncoders) {
  for (const char* value :
       {R"({"u":"postgres:\/\/app:XX@db\/x"})", R"({"u":"https://h/?a=1\u0026access_token=XX\u0026b=2"})",
        R"({"u":"https://h/?password\u003dXX"})", R"({"u":"\u0022https://h/?token\u003DXX\u0022"})",
        "jdbc:db2://h:50000/db:password=XX;", "jdbc:oracle:thin:scott/XX@db", "jdbc:Oracle:oci:scott/XX@db",
        "jdbc:oracle:thin:@db?password=XX", "jdbc:derby:db;password=XX", "jdbc:h2:mem:x;PASSWORD=XX"})
    expect_masked("k", value);
  EXPECT_EQ(masked_value("k", "postgres://app:2024#pw@db"), "postgres://app:*******@db");
  EXPECT_EQ(masked_value("k", "jdbc:sqlserver://h;password={a;b}} c};user=a"),
            "jdbc:sqlserver://h;password=*********;user=a");
}

TEST(Credentials, UrlsInJsonInsideAJsonString) {
  for (const char* value :
       {R"({"p":"{\"u\":\"postgres:\\\/\\\/app:XX@db\\\/x\"}"})", R"({"p":"{\"u\":\"postgres:\\/\\/app:XX@db\\/x\"}"})",
        R"({"p":"{\"u\":\"https://h/?a=1\\u0026access_token=XX\\u0026b=2\"}"})",
        R"({"p":"{\"u\":\"https://h/?password\\u003dXX\"}"})", R"({"p":"{\"u\":\"https:\\/\\/h:443\\/ann@h\"}"})"})
    expect_masked("k", value);
}

TEST(Credentials, JsonBehindASchemaPrefix) {
  const std::string json = R"({"u":"pg://a:XX@db"})";
  for (const auto& [first, size] : {std::pair('\0', 5), std::pair('\0', 9), std::pair('\1', 17), std::pair('\3', 18)})
    expect_masked("k", first + std::string(size - 2, '\0') + '\7' + json);
}

TEST(Credentials, HeadersInsideAValue) {
  using namespace std::string_view_literals;
  expect_masked("k", "\xff\2\6Cookie\0\0\0\4\"XX\"\1a\0\0\0\3\"b\"pg://a:XX@db"sv);
  expect_masked("k", R"({"specversion":"1.0","id":"1","authorization":"XX","data":{"token":"ETH"}})");
  expect_masked("k", R"({"headers":{"tenant":"a","x-api-key":"XX"},"payload":{"token":"ETH"}})");
}

TEST(Credentials, HttpHeadersInText) {
  for (const char* value : {"Cookie: id=pw", R"({"Authorization":["Token pw"]})", "Host: a\r\nX-Api-Key: pw"})
    EXPECT_TRUE(is_secret_header("x", value)) << value;
  for (const char* value : {"http://cookie:80/", "${file:/etc/api-key:value}", R"({"token":[1,2]})"})
    EXPECT_FALSE(is_secret_header("x", value)) << value;
  EXPECT_FALSE(is_secret_header("spring_json_header_types", R"({"Authorization":"java.lang.String"})"));
  expect_masked("task-a-0", R"({"properties":{"http.headers":"Authorization:XX","database.pass":"XX","bypass":"no"}})");
}

TEST(Credentials, KafkasHarmlessConfigsStay) {
  for (const char* name : {"delegation.token.max.lifetime.ms", "password.encoder.iterations",
                           "listener.name.a.oauthbearer.sasl.oauthbearer.token.endpoint.url"})
    EXPECT_FALSE(is_secret_config(name, "1000")) << name;
  for (const char* name : {"delegation.token.secret.key", "password.encoder.old.secret", "webhook.secret.url"})
    EXPECT_TRUE(is_secret_config(name, "1000")) << name;
  EXPECT_TRUE(is_secret_config("sasl.oauthbearer.token.endpoint.url", "https://a:pw@idp"));
}

TEST(Credentials, DecodedValuesStayJson) {
  struct Decoder : ValueDecoder {
    DecodedValue decode(std::string_view /*topic*/, const Record& /*record*/, RecordPart /*part*/) override {
      return {.json = R"(["pg://a:pw@db","-----BEGIN PRIVATE KEY-----\nab\"",1])", .readable = R"("pg://a:pw@db")"};
    }
  } decoder;
  MaskedDecoder masked;
  const DecodedValue value = masked.around(&decoder, false)->decode("t", {}, RecordPart::value);
  EXPECT_EQ(value.json, R"(["pg://a:**@db","-----BEGIN PRIVATE KEY-----****\"",1])");
  EXPECT_EQ(value.readable, R"("pg://a:**@db")");
  EXPECT_EQ(masked.decode("t", {}, RecordPart::key).readable, R"("pg://a:**@db")");
  EXPECT_EQ(masked.around(&decoder, true), &decoder);
}

TEST(Credentials, AMessageWithTooManyOccurrencesIsWithheld) {
  const std::string message = std::string(1000, 'a') + " is wrong";
  EXPECT_EQ(without_secrets(message, SecretWords(10, "aaaaaa")), "(redacted) is wrong");
  EXPECT_EQ(without_secrets(message, SecretWords(200, "aaaaaa")), "(redacted)");
}

TEST(Credentials, RecordsOfConnect) {
  EXPECT_EQ(masked_value("task-db-0", R"({"properties":{"user":"cdc","a.password":"p\"w","token.url":"http://i"}})"),
            R"({"properties":{"user":"cdc","a.password":"****","token.url":"http://i"}})");
  EXPECT_EQ(masked_value("connector-db", R"({"properties":{"keyfile":"{\"private_key\": \"k1\"}"}})"),
            R"({"properties":{"keyfile":"{\"private_key\": \"**\"}"}})");
  EXPECT_EQ(masked_value("session-key", R"({"key":"a2V5","algorithm":"HmacSHA256"})"),
            R"({"key":"****","algorithm":"HmacSHA256"})");
  EXPECT_EQ(masked_value("status-task-db-0", R"({"state":"FAILED","trace":"login with password=pw failed"})"),
            R"({"state":"FAILED","trace":"login with password=** failed"})");
}

TEST(Credentials, ARecordKeepsItsOtherHeaders) {
  const std::string_view headers("\014cookie\002c\002n\001\002e\000", 15);
  const Record record{.header_count = 3, .headers = bytes_of(headers)};
  RecordMask mask;
  EXPECT_EQ(text(mask.apply(record).headers), std::string_view("\014cookie\024(redacted)\002n\001\002e\000", 24));
  EXPECT_EQ(mask.changed(), 1U);
}

TEST(Credentials, ErrorMessages) {
  EXPECT_EQ(without_secrets("Cannot reach https://a:pw@h/x", SecretWords()), "Cannot reach https://a:(redacted)@h/x");
  EXPECT_EQ(without_secrets("No value for key 'pw1'", SecretWords{"pw1"}), "No value for key '(redacted)'");
  EXPECT_EQ(without_secrets("Topic 'a' already exists.", SecretWords{"pw1"}), "Topic 'a' already exists.");
  EXPECT_EQ(without_secrets("Topic 'a' already exists.", std::nullopt), "(redacted)");
}

}  // namespace
}  // namespace kparse::test
