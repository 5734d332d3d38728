// SPDX-License-Identifier: MIT
// kparse/for_each_record.h. tests/agreement/record_calls.py compares its records with the command's.
#include "record_frames.h"
#include "support.h"

namespace api_test {
namespace {

using kparse::Code;
using kparse::RecordView;

struct Keys {
  std::string found;
  char last = 0;

  bool operator()(const RecordView& record) {
    found += kparse::text(record.key);
    return found.empty() || found.back() != last;
  }
};

std::string produced(const std::string& frame, char last = 0) {
  Keys keys{"", last};
  const auto result = kparse::for_each_record_in_request(frame, keys);
  return keys.found + ": " + testing::PrintToString(result);
}

std::string with_wrong_crc(std::string batch) {
  batch[batch.rfind("vvvv")] = 'w';
  return batch;
}

TEST(FrameRecords, AWrongCrcIsTheFirstErrorAndLosesNothing) {
  for (const int magic : {0, 1, 2}) {
    const std::string bad = with_wrong_crc(batch_with("b", kparse::Codec::none, static_cast<std::int8_t>(magic)));
    const std::string frame =
        frame_with("ProduceRequest", 2, {batch_with("a"), bad + batch_with("c"), "junk"}, "t\x1b");
    EXPECT_EQ(produced(frame),
              "abc: the batch of t?-1 at byte " + std::to_string(frame.find(bad)) + " has a wrong CRC");
    EXPECT_EQ(kparse::for_each_record_in_request(frame, Keys()).error.offset, frame.find(bad));
    EXPECT_EQ(kparse::for_each_record_in_set(bad, Keys()).error.code, Code::corrupt);
    EXPECT_TRUE(kparse::for_each_record_in_set({bad.data(), bad.size()}, Keys(), {.verify_crc = false}).ok());
  }
}

TEST(FrameRecords, StoppingReportsOnlyWhatWasRead) {
  const std::string frame =
      frame_with("ProduceRequest", 9, {batch_with("abc") + with_wrong_crc(batch_with("de")), "junk"});
  EXPECT_EQ(produced(frame, 'b'), "ab: no error");
  EXPECT_TRUE(produced(frame, 'd').starts_with("abcd: the batch of orders-0"));
}

TEST(FrameRecords, EveryCutIsAnErrorAndKeepsWholeBatches) {
  const std::string first = batch_with("a"), frame = frame_with("ProduceRequest", 7, {first + batch_with("b")});
  for (std::size_t size = 4; size < frame.size(); ++size) {
    const std::string keys = size >= frame.find(first) + first.size() ? "a" : "";
    EXPECT_TRUE(produced(frame.substr(0, size)).starts_with(keys + ": the size field says")) << size;
  }
}

TEST(FrameRecords, OtherBytesAreNamed) {
  std::string frame = frame_with("ProduceRequest", 9, {batch_with("a")});
  EXPECT_EQ(produced(""), ": the frame is empty");
  EXPECT_TRUE(produced(frame.substr(4)).ends_with("starts with its size field"));
  EXPECT_TRUE(produced(frame + frame).starts_with("a: the size field says"));
  EXPECT_FALSE(kparse::for_each_record_in_set(frame, Keys()).ok());
  frame[7] = 99;
  EXPECT_EQ(produced(frame), ": ProduceRequest v99 is not in kparse's schema");
  frame[5] = 3;
  EXPECT_EQ(produced(frame), ": the request's API is Metadata, not Produce");
  frame = frame_with("FetchResponse", 11, {batch_with("a")});
  for (int version = -1; version < 30; ++version)
    EXPECT_EQ(kparse::for_each_record_in_response(frame, kparse::api_key::fetch, version, Keys()).ok(), version == 11);
  EXPECT_EQ(kparse::for_each_record_in_response(frame, 11, kparse::api_key::fetch, Keys()).error.code, Code::badValue);
}

TEST(FrameRecords, OnlyAFetchMayEndInABatch) {
  const std::string whole = batch_with("a"), part = whole.substr(0, 70);
  const auto fetched = [](int version, const std::vector<std::string>& sets) {
    const auto result = kparse::for_each_record_in_response(frame_with("FetchResponse", version, sets),
                                                            kparse::api_key::fetch, version, Keys());
    EXPECT_EQ(result.partial_bytes, 70U);
    return result.error.code;
  };
  EXPECT_EQ(fetched(11, {whole + part}), Code::none);
  EXPECT_EQ(fetched(11, {whole, part}), Code::none);
  EXPECT_EQ(fetched(2, {part}), Code::none);
  EXPECT_EQ(fetched(11, {"", part}), Code::truncated);
  EXPECT_EQ(kparse::for_each_record_in_set(whole + part, Keys()).error.code, Code::truncated);
  EXPECT_EQ(kparse::for_each_record_in_request(frame_with("ProduceRequest", 7, {whole + part}), Keys()).error.code,
            Code::truncated);
}

TEST(FrameRecords, DraftsNeedTheOption) {
  const kparse::IntHeader headers[] = {{5, as_bytes("x")}};
  kparse::Writer set;
  ASSERT_TRUE(write_draft_message({}, headers, kparse::DraftProfile::kip82_int32, kparse::DraftForm::int32, set));
  std::string frame = frame_with("ProduceRequest", 2, {std::string(kparse::text(set.view()))});
  EXPECT_TRUE(produced(frame).ends_with("set RecordOptions::draft to read it"));
  frame[7] = 3;  // The draft's version 3 has no transactional id.
  kparse::DraftReader reader(kparse::DraftProfile::kip82_int32);
  std::string names;
  const auto collect = [&names](const RecordView& record) { names += record.headers.begin()->name; };
  EXPECT_TRUE(kparse::for_each_record_in_request(frame, collect, {.draft = &reader}).ok());
  EXPECT_EQ(names, "5");
}

TEST(FrameRecords, WorksWhileTheProgramEnds) {
  const auto read_twice = [] {
    static const std::string frame = frame_with("ProduceRequest", 9, {batch_with("a")});
    (void)produced(frame);
    (void)std::atexit([] { std::_Exit(produced(frame) == "a: no error" ? 0 : 1); });
    std::exit(2);  // NOLINT(concurrency-mt-unsafe): the test has one thread
  };
  EXPECT_EXIT(read_twice(), testing::ExitedWithCode(0), "");
}

TEST(FrameRecords, TheCallbackMayReadAnotherFrameAndThrow) {
  const std::string outer = frame_with("ProduceRequest", 9, {batch_with("ab", kparse::Codec::zstd)});
  std::string found;
  const auto nested = [&found](const RecordView& record) {
    EXPECT_EQ(produced(frame_with("ProduceRequest", 8, {batch_with("x", kparse::Codec::zstd)}, "other")),
              "x: no error");
    (found += record.topic) += kparse::text(record.key);
    if (found.back() == 'b') throw std::range_error("mine");
  };
  EXPECT_THROW((void)kparse::for_each_record_in_request(outer, nested), std::range_error);
  EXPECT_EQ(found, "ordersaordersb");
}

}  // namespace
}  // namespace api_test
