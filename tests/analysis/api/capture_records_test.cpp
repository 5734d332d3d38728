// SPDX-License-Identifier: MIT
// kparse/analysis/for_each_record.h. tests/agreement/record_calls.py compares its records with the command's.
#include <stdexcept>
#include <thread>

#include "support.h"

namespace api_test {
namespace {

void ignore_record(const kparse::RecordView& /*record*/) {}

TEST(CaptureRecords, StopsOnTheCallingThreadWithoutAWarning) {
  for (const unsigned threads : {1U, 4U}) {
    int count = 0;
    const auto take = [&count, caller = std::this_thread::get_id()](const CapturedRecord& /*record*/) {
      EXPECT_EQ(std::this_thread::get_id(), caller);
      return ++count < 3;
    };
    EXPECT_EQ(for_each_record_in_captures({java_sample()}, take, {.threads = threads}).message(), "");
    EXPECT_EQ(count, 3);
  }
}

TEST(CaptureRecords, AStopHidesNoLoss) {
  const std::vector<std::string> paths = {sample("captures/lost-packets.pcap")};
  int count = 0;
  ASSERT_FALSE(for_each_record_in_captures(paths, [&count](const auto&) { ++count; }).ok());
  const auto result = for_each_record_in_captures(paths, [&count](const auto&) { return --count > 0; });
  EXPECT_NE(result.message().find("not seen"), std::string::npos);
}

TEST(CaptureRecords, PassesOnTheCallbacksException) {
  const auto fail = [](const auto& /*record*/) { throw std::range_error("mine"); };
  EXPECT_THROW((void)for_each_record_in_captures({java_sample()}, fail), std::range_error);
}

TEST(CaptureRecords, ReadsTheOtherFilesAndNamesEachMissingOne) {
  int count = 0;
  const auto result =
      for_each_record_in_captures({"first.pcap", java_sample(), "second.pcap"}, [&count](const auto&) { ++count; });
  EXPECT_EQ(count, 240);
  EXPECT_TRUE(failed(result.status, Failure::unreadable_input, "first.pcap"));
  EXPECT_NE(result.message().find("second.pcap"), std::string::npos);
  EXPECT_TRUE(failed(for_each_record_in_captures({}, ignore_record).status, Failure::bad_argument, "no capture"));
}

TEST(CaptureRecords, SaysWhatWasNotSeen) {
  Recording recording(sample("captures/otel-traceparent.pcap"));
  ASSERT_GT(recording.replace("\x10traced-payments", "\xfftraced-payments"), 0);
  const TemporaryFile malformed(recording.as_pcap());
  for (const auto& [path, text] :
       {std::pair(malformed.path, "records may be missing: 1 message could not be decoded"),
        std::pair(sample("captures/lost-packets.pcap"), "not seen"), std::pair(sample("tls"), "TLS")}) {
    const auto result = for_each_record_in_captures({path}, ignore_record, {.warns_of_not_seen = false});
    EXPECT_OK(result.status);
    EXPECT_FALSE(result.ok());
    EXPECT_NE(result.message().find(text), std::string::npos) << result;
  }
}

TEST(CaptureRecords, RedactsSecretsOfTheMetadataLog) {
  using namespace std::string_view_literals;
  kparse::RecordWriter writer;
  writer.begin({});
  // A ConfigRecord.
  writer.add({.timestamp = 1, .value = kparse::Value::of("\1\4\0\4\0021\021ssl.key.password\010hunter2\0"sv).data});
  kparse::Scratch scratch;
  kparse::Writer segment;
  ASSERT_FALSE(writer.finish(scratch, segment));
  const TemporaryFile file{std::string(kparse::text(segment.view()))};
  for (const bool shown : {false, true}) {
    std::string values;
    const auto collect = [&values](const CapturedRecord& view) {
      (values += kparse::text(view.value)) += kparse::text(view.record.value);
    };
    EXPECT_OK(for_each_record_in_captures({file.path}, collect, {}, {.show_secrets = shown}).status);
    EXPECT_EQ(values.find("hunter2") != std::string::npos, shown);
  }
}

}  // namespace
}  // namespace api_test
