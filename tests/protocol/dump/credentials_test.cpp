// SPDX-License-Identifier: MIT
// The examples follow RFC 3986, 6750, 7468, 7519 and 7617, the manuals of JDBC drivers, and Connect's stored records.
#include "protocol/schema/credentials.h"

#include <gtest/gtest.h>

#include <string>

#include "base/support/ascii.h"
#include "protocol/decode/message_secrets.h"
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
