// SPDX-License-Identifier: MIT
#include "kparse/c.h"

#include <cerrno>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace {

const char* const java[] = {KPARSE_SOURCE_DIR "/samples/captures/java-4.3-headers-lz4.pcap", nullptr};
const char* const cluster[] = {KPARSE_SOURCE_DIR "/samples/incidents/broker-stall.pcap.zst", nullptr};

struct Taken {
  explicit Taken(kparse_result* result)
      : status(kparse_result_status(result)),
        error(kparse_result_error(result)),
        warnings(kparse_result_warnings(result)) {
    std::size_t size = 0;
    const char* const bytes = kparse_result_data(result, &size);
    data.assign(bytes, size);
    kparse_result_free(result);
  }
  kparse_status status;
  std::string error, warnings, data;
};

bool has(const std::string& text, const char* part) { return text.find(part) != std::string::npos; }

std::string json_of(kparse_summary* summary) {
  std::string json = Taken(kparse_summary_render(summary, "json")).data;
  kparse_summary_free(summary);
  return json;
}

struct Calls {
  int polls = 0, stop_at = -1, releases = 0;

  kparse_callbacks callbacks() {
    return {this,
            [](void* user) {
              auto& self = *static_cast<Calls*>(user);
              return ++self.polls == self.stop_at ? 1 : 0;
            },
            nullptr, [](void* user) { ++static_cast<Calls*>(user)->releases; }};
  }
};

// ApiVersions v0 with correlation id 7 from the client "demo", and its response with error 35 and no APIs.
const std::string request("\0\0\0\x0e\0\x12\0\0\0\0\0\7\0\4demo", 18);
const std::string response("\0\0\0\x0a\0\0\0\7\0\x23\0\0\0\0", 14);

TEST(CInterface, ConnectionTakesOneByteAtATime) {
  kparse_connection* connection = nullptr;
  ASSERT_EQ(Taken(kparse_connection_open(nullptr, &connection)).status, KPARSE_OK);
  std::vector<std::string> lines;
  for (const std::string* message : {&request, &response}) {
    for (const char& byte : *message) {
      const Taken fed(kparse_connection_feed(connection, message == &request, &byte, 1, message == &request ? 5 : 105));
      EXPECT_EQ(fed.data.empty(), &byte != &message->back());
      if (!fed.data.empty()) lines.push_back(fed.data);
    }
  }
  ASSERT_EQ(lines.size(), 2U);
  EXPECT_TRUE(has(lines[0], R"("clientId":"demo")")) << lines[0];
  EXPECT_TRUE(has(lines[1], R"("latencyNs":100,)") && has(lines[1], R"("errorCode":35)")) << lines[1];
  EXPECT_EQ(Taken(kparse_connection_feed(connection, 1, request.data(), 13, 200)).data, "");
  EXPECT_TRUE(has(Taken(kparse_connection_finish(connection)).data, R"("error":)"));
  EXPECT_EQ(Taken(kparse_connection_feed(connection, 1, "", 0, 0)).status, KPARSE_BAD_ARGUMENT);
  kparse_connection_free(connection);
}

TEST(CInterface, CheckGivesFindingsAsTextAndAsJson) {
  const Taken valid(kparse_check(request.data(), request.size(), nullptr));
  EXPECT_EQ(valid.status, KPARSE_OK);
  EXPECT_EQ(valid.data, "[]");
  const Taken broken(kparse_check(request.data() + 4, request.size() - 4, nullptr));
  EXPECT_EQ(broken.status, KPARSE_BAD_DATA);
  EXPECT_TRUE(has(broken.error, "insert 00 00 00 0e")) << broken.error;
  EXPECT_TRUE(has(broken.data, R"("kind":"missing-size")")) << broken.data;
  const char* const as_response[] = {"--response", "ApiVersions", "--version", "0", nullptr};
  EXPECT_EQ(Taken(kparse_check(response.data(), response.size(), as_response)).status, KPARSE_OK);
  EXPECT_EQ(Taken(kparse_check(response.data(), response.size(), as_response + 2)).status, KPARSE_BAD_ARGUMENT);
  EXPECT_EQ(Taken(kparse_check(nullptr, 0, nullptr)).status, KPARSE_BAD_DATA);
}

TEST(CInterface, ChecksAResponseWithItsRequest) {
  std::vector<char> other(response.begin(), response.end());
  const auto check = [&other](const char* const* options) {
    return Taken(kparse_check_exchange(request.data(), request.size(), other.data(), other.size(), options));
  };
  EXPECT_EQ(check(nullptr).data, "[]");
  ++other[7];
  EXPECT_EQ(check(nullptr).status, KPARSE_BAD_DATA);
  EXPECT_TRUE(has(check(nullptr).error, "KP-CORR"));
  const char* const options[] = {"--records", "--ignore", "KP-CORR", nullptr};
  EXPECT_EQ(check(options).status, KPARSE_BAD_ARGUMENT);
  EXPECT_EQ(check(options + 1).status, KPARSE_OK);
  EXPECT_EQ(Taken(kparse_check_exchange(request.data(), request.size(), nullptr, 1, nullptr)).status,
            KPARSE_BAD_ARGUMENT);
}

TEST(CInterface, ErrorsAreValuesThatNameTheirCause) {
  kparse_summary* summary = nullptr;
  const auto analyze = [&](const char* const* paths, std::vector<const char*> options) {
    options.push_back(nullptr);
    return Taken(kparse_analyze(paths, options.data(), nullptr, &summary));
  };
  for (const auto& [options, part] :
       std::vector<std::pair<std::vector<const char*>, const char*>>{{{"--topik", "a"}, "did you mean --topic"},
                                                                     {{"--top", "a"}, "could be --topic"},
                                                                     {{"-o", "a"}, "only for the command line"},
                                                                     {{"--help"}, "unknown option"},
                                                                     {{"--details", "1"}, "'1' is neither"},
                                                                     {{"--select", "KP-NOPE"}, "KP-NOPE"},
                                                                     {{"--filter", "and and"}, "--filter"},
                                                                     {{"--shard", "2/2"}, "--shard"}}) {
    const Taken result = analyze(java, options);
    EXPECT_EQ(result.status, KPARSE_BAD_ARGUMENT) << options[0];
    EXPECT_TRUE(has(result.error, part)) << result.error;
    EXPECT_EQ(summary, nullptr);
  }
  EXPECT_EQ(analyze(nullptr, {}).status, KPARSE_BAD_ARGUMENT);
  EXPECT_EQ(Taken(kparse_analyze(java, nullptr, nullptr, nullptr)).status, KPARSE_BAD_ARGUMENT);
  EXPECT_EQ(Taken(kparse_decode(request.data(), 9, nullptr)).status, KPARSE_BAD_DATA);
  EXPECT_EQ(Taken(kparse_decode(nullptr, 0, nullptr)).status, KPARSE_BAD_DATA);

  const char* const one_missing[] = {java[0], "missing.pcap", nullptr};
  const Taken result = analyze(one_missing, {});
  EXPECT_EQ(result.status, KPARSE_UNREADABLE_INPUT);
  EXPECT_EQ(result.error, "missing.pcap: No such file or directory");
  ASSERT_NE(summary, nullptr);
  EXPECT_TRUE(has(json_of(summary), "Produce"));
}

Taken decode_with(const std::string& bytes, std::vector<const char*> options) {
  options.push_back(nullptr);
  return Taken(kparse_decode(bytes.data(), bytes.size(), options.data()));
}

TEST(CInterface, NothingRepeatsTheCredentialsOfAUrl) {
  const char* const url = "https://user:hunter2 /?hunter2@host/a?sig=hunter2";
  const char* const paths[] = {url, java[0], nullptr};
  std::string all;
  const auto take = [&all](kparse_result* result) {
    const Taken taken(result);
    all += taken.error + taken.warnings + taken.data;
  };
  kparse_summary* summary = nullptr;
  for (const char* option : {"--client", "--topic", "--keylog", "--port", "--select", "--details", url}) {
    const char* const options[] = {option, url, nullptr};
    take(kparse_analyze(paths, options, nullptr, &summary));
    for (const char* format : {"json", "text", "html"}) take(kparse_summary_render(summary, format));
    kparse_summary_free(summary);
    take(kparse_decode(request.data(), request.size(), options));
    take(kparse_check(request.data(), request.size(), options));
  }
  const kparse_saved saved{url, "x", 1};
  take(kparse_merge(&saved, 1, nullptr, nullptr, &summary));
  take(kparse_find_hosts(paths));
  take(kparse_separate_html(paths, nullptr, nullptr));
  EXPECT_TRUE(has(all, "https://host/a"));
  EXPECT_FALSE(has(all, "hunter2"));
}

TEST(CInterface, OnlyASummaryMayReplaceASummary) {
  const char* const saved = KPARSE_SOURCE_DIR "/tests/data/released/0.4.0/stored/0.kps";
  EXPECT_EQ(Taken(kparse_check_output(saved, nullptr, java, nullptr)).status, KPARSE_OK);
  for (const char* table : {"records", "timeline"})
    EXPECT_TRUE(has(Taken(kparse_check_output(saved, table, java, nullptr)).error, "is a saved summary"));
}

TEST(CInterface, TheStatusOfDecodeDoesNotDependOnWording) {
  EXPECT_EQ(decode_with("\x16\3\1 a TLS record", {}).status, KPARSE_BAD_DATA);
  EXPECT_EQ(decode_with("x", {"--message", "FetchResponse"}).status, KPARSE_BAD_DATA);
  EXPECT_EQ(decode_with(request, {"--message", "NoSuchRequest"}).status, KPARSE_BAD_ARGUMENT);
  EXPECT_EQ(decode_with(request, {"--message", "Fetch"}).status, KPARSE_BAD_ARGUMENT);
  const Taken missing = decode_with(request, {"--header-register", "the bytes of no file"});
  EXPECT_EQ(missing.error, "the bytes of no file: No such file or directory");
  EXPECT_EQ(missing.status, KPARSE_UNREADABLE_INPUT);
}

TEST(CInterface, EncodeFillsInDefaults) {
  const std::string json = R"({"header":{"correlationId":7,"clientId":"demo"},"body":{}})";
  const char* options[] = {"--message", "ApiVersionsRequest", "--version=0", "--frame", "--defaults", nullptr};
  EXPECT_EQ(Taken(kparse_encode(json.data(), json.size(), options)).data, request);
  options[4] = "--defaults=no";
  EXPECT_EQ(Taken(kparse_encode(json.data(), json.size(), options)).status, KPARSE_BAD_DATA);
}

TEST(CInterface, SavedShardsMerge) {
  std::vector<std::string> files;
  for (const char* shard : {"0/2", "1/2"}) {
    const char* const options[] = {"--shard", shard, nullptr};
    files.push_back(Taken(kparse_save(cluster, options, nullptr)).data);
  }
  std::vector<kparse_saved> saved = {{"a", files[0].data(), files[0].size()}, {"b", files[1].data(), files[1].size()}};
  kparse_summary* summary = nullptr;
  ASSERT_EQ(Taken(kparse_merge(saved.data(), 2, nullptr, nullptr, &summary)).error, "");
  EXPECT_TRUE(has(json_of(summary), R"("cause":"no-response")"));
  --saved[1].size;
  const Taken truncated(kparse_merge(saved.data(), 2, nullptr, nullptr, &summary));
  EXPECT_EQ(truncated.status, KPARSE_BAD_DATA);
  EXPECT_TRUE(has(truncated.error, "b: the saved summary is truncated")) << truncated.error;
}

TEST(CInterface, TableIsLazyAndStops) {
  Calls calls{.stop_at = 1};
  const kparse_callbacks callbacks = calls.callbacks();
  const char* const missing[] = {"missing.pcap", nullptr};
  ArrowArrayStream stream;
  ArrowSchema schema;
  ArrowArray batch;
  ASSERT_EQ(Taken(kparse_table("frames", missing, nullptr, nullptr, &stream)).status, KPARSE_OK);
  ASSERT_EQ(stream.get_schema(&stream, &schema), 0);
  EXPECT_STREQ(schema.children[0]->name, "kind");
  schema.release(&schema);
  EXPECT_EQ(stream.get_next(&stream, &batch), EIO);
  EXPECT_STREQ(stream.get_last_error(&stream), "missing.pcap: No such file or directory");
  stream.release(&stream);

  ASSERT_EQ(Taken(kparse_table("frames", cluster, nullptr, &callbacks, &stream)).status, KPARSE_OK);
  EXPECT_EQ(stream.get_next(&stream, &batch), ECANCELED);
  EXPECT_EQ(calls.releases, 0);
  stream.release(&stream);
  EXPECT_EQ(calls.releases, 1);
  EXPECT_EQ(Taken(kparse_table("nothing", java, nullptr, &callbacks, &stream)).status, KPARSE_BAD_ARGUMENT);
  EXPECT_EQ(stream.release, nullptr);
  EXPECT_EQ(calls.releases, 2);
}

TEST(CInterface, BatchOutlivesItsStream) {
  ArrowArrayStream stream;
  ArrowArray batch;
  ASSERT_EQ(Taken(kparse_table("frames", cluster, nullptr, nullptr, &stream)).status, KPARSE_OK);
  ASSERT_EQ(stream.get_next(&stream, &batch), 0);
  stream.release(&stream);
  EXPECT_EQ(batch.length, 8192);
  ArrowArray kinds = *batch.children[0];
  batch.children[0]->release = nullptr;
  batch.release(&batch);
  EXPECT_EQ(std::string(static_cast<const char*>(kinds.buffers[2]), 2), "re");
  kinds.release(&kinds);
}

TEST(CFiles, AreReadThroughTheCallersFunction) {
  std::ifstream source(cluster[0], std::ios::binary);
  std::string content(std::istreambuf_iterator<char>(source), {});
  const kparse_read_at read = [](void* context, uint64_t offset, void* to, size_t size) -> int64_t {
    const auto& bytes = *static_cast<std::string*>(context);
    return offset > bytes.size() ? -1 : static_cast<int64_t>(bytes.copy(static_cast<char*>(to), size, offset));
  };
  kparse_file* const file = kparse_file_new(content.size(), read, &content);
  const std::string path = kparse_file_path(file);
  const char* const paths[] = {path.c_str(), nullptr};
  const char* const two_passes[] = {"--topic", "orders", nullptr};
  kparse_summary *own = nullptr, *plain = nullptr;
  EXPECT_EQ(Taken(kparse_analyze(paths, two_passes, nullptr, &own)).status, KPARSE_OK);
  EXPECT_EQ(Taken(kparse_analyze(cluster, two_passes, nullptr, &plain)).status, KPARSE_OK);
  EXPECT_EQ(Taken(kparse_summary_rename(own, path.c_str(), cluster[0])).status, KPARSE_OK);
  EXPECT_TRUE(json_of(own) == json_of(plain));

  kparse_file_free(file);
  EXPECT_EQ(Taken(kparse_analyze(paths, nullptr, nullptr, &own)).status, KPARSE_UNREADABLE_INPUT);
  kparse_summary_free(own);
  EXPECT_EQ(kparse_file_new(0, nullptr, nullptr), nullptr);
}

}  // namespace
