// SPDX-License-Identifier: MIT
// Whichever allocation fails, the core library reports Code::noMemory, does not blame the data, and does not leak.
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <memory>
#include <sstream>
#include <string>
#include <vector>

#include "capture/capture.h"
#include "capture/file/secrets.h"
#include "failing_new.h"
#include "kparse/kparse.h"
#include "kparse/tls.h"
#include "stream/session/tee.h"

namespace kparse::test {
namespace {

const std::string samples = KPARSE_SOURCE_DIR "/samples/";

/// The TCP streams of a capture, read before any allocation fails.
struct Streams final : capture::StreamHandler {
  struct Piece {
    std::uint64_t connection;
    int direction;
    std::uint64_t offset, lost;
    std::vector<std::uint8_t> bytes;
    Stamp at;
  };

  explicit Streams(const std::string& file) {
    capture::Timeline timeline({samples + file});
    timeline.open();
    capture::Decoder decoder;
    capture::TcpTable tcp(*this);
    capture::Segment segment;
    while (const capture::Packet* p = timeline.next())
      if (decoder.decode(*p, segment) == capture::Decoded::tcp) tcp.add(segment, p->stamp);
    tcp.finish();
  }
  void on_data(capture::Conn& c, int direction, std::uint64_t offset, Bytes b, const Stamp&,
               const Stamp& now) override {
    pieces.push_back({c.number(), direction, offset, 0, {b.begin(), b.end()}, now});
  }
  void on_gap(capture::Conn& c, int direction, std::uint64_t offset, std::uint64_t bytes, bool, const Stamp&,
              const Stamp& now) override {
    pieces.push_back({c.number(), direction, offset, bytes, {}, now});
  }
  void on_end(capture::Conn&, int, const Stamp&) override {}
  void on_close(capture::Conn&, capture::CloseReason, const Stamp&) override {}

  std::vector<Piece> pieces;
};

/// Gives each piece to the Connection or TlsDecryptor that `reader_of` returns for its connection. After a failure it
/// stops early to save time, but not before the reader has had more input.
template <class F>
void feed(const Streams& streams, F reader_of) {
  int pieces_after_failure = 0;
  for (const Streams::Piece& p : streams.pieces) {
    if (an_allocation_has_failed() && ++pieces_after_failure > 6) return;
    auto& reader = reader_of(p.connection);
    if (p.lost > 0) {
      reader.gap(p.direction, p.offset, p.lost, false, p.at, p.at);
    } else {
      reader.data(p.direction, p.offset, p.bytes, p.at, p.at);
    }
  }
}

/// Wants every event and allocates in each of them, as a user's observer may.
struct Witness final : Observer {
  Wants wants() const noexcept override { return Wants::everything; }
  void begin_request(const ConversationInfo& c, const Request&) override { begin(c); }
  void begin_response(const ConversationInfo& c, const Response&) override { begin(c); }
  void end_request(const ConversationInfo&, const Request&, const Error& e) override { end(e); }
  void end_response(const ConversationInfo&, const Response&, const Error& e) override { end(e); }
  void on_records(const RecordsSeen&) override { allocate(); }
  void on_batch(const BatchSeen&) override { allocate(); }
  void on_error(const ErrorSeen&) override { allocate(); }
  void on_leader(const LeaderTold&) override { allocate(); }
  void on_offset_commit(const OffsetCommit&) override { allocate(); }
  void on_failure(const ConversationInfo& c, const Error& e) override {
    wrong |= e.code != Code::noMemory || failed != nullptr;
    failed = &c;
  }

  void allocate() { block = std::make_unique<int>(); }
  void begin(const ConversationInfo& c) { wrong |= failed == &c; }
  void end(const Error& e) {
    wrong |= e.code == Code::noMemory;
    ++frames;
  }

  std::unique_ptr<int> block;
  const ConversationInfo* failed = nullptr;
  bool wrong = false;
  int frames = 0;
};

/// Connections, interpreters and a linter. The other connections go on after one has failed.
class Analysis {
 public:
  explicit Analysis(const Streams& streams) : streams_(streams) {
    for (const Streams::Piece& p : streams.pieces) open_.try_emplace(p.connection, p.connection, *this);
  }

  /// Whether a failure was reported.
  bool run() {
    feed(streams_, [this](std::uint64_t n) -> auto& { return open_.at(n).connection; });
    const Stamp end = streams_.pieces.back().at;
    bool failed = false;
    for (auto& [number, c] : open_) {
      c.connection.finish(end);
      failed |= c.connection.error().code == Code::noMemory;
    }
    EXPECT_EQ(witness_.failed != nullptr, failed);
    EXPECT_FALSE(witness_.wrong);
    try {
      for (auto& [number, c] : open_) c.interpreter.on_close(end);
      const bool failed_before = an_allocation_has_failed();
      const bool found_nothing = linter_.finish(end).empty();
      EXPECT_TRUE(failed ? found_nothing : witness_.frames > 0);
      // Without its buffer, std::stable_sort gives the same result more slowly.
      if (!failed_before && !found_nothing && a_nothrow_allocation_has_failed()) return true;
    } catch (const std::bad_alloc&) {
      failed = true;
    }
    EXPECT_EQ(linter_.error().code == Code::noMemory, failed);
    return failed;
  }

 private:
  struct Open {
    Open(std::uint64_t number, Analysis& a)
        : info{.number = number, .client = "10.0.0.1:50000", .server = "10.0.0.2:9092", .client_direction = 0},
          interpreter(info, a.cluster_, a.programs_, a.tee_, {}),
          connection({}, interpreter) {}
    ConversationInfo info;
    Interpreter interpreter;
    Connection connection;
  };

  const Streams& streams_;
  Cluster cluster_;
  InterpreterPrograms programs_;
  Linter linter_{{}, cluster_};
  Witness witness_;
  Tee tee_{{&linter_, &witness_}};
  std::map<std::uint64_t, Open> open_;
};

TEST(NoMemory, ConstructorsThrow) {
  const Streams streams("captures/kafka-0.10-logappendtime.pcap");
  const auto construct = [&] {
    start_counting_allocations();
    try {
      const Analysis analysis(streams);
      return false;
    } catch (const std::bad_alloc&) {
      return true;
    }
  };
  EXPECT_GT(fail_each_allocation(construct), 100u);
}

void fail_allocations_of_analysis(const std::string& file, Allocations which) {
  const Streams streams("captures/" + file);
  const auto analyze = [&] {
    Analysis analysis(streams);
    start_counting_allocations();
    return analysis.run();
  };
  EXPECT_GT(fail_each_allocation(analyze, which), 100u);
}

TEST(NoMemory, EveryAllocationOfAnAnalysis) {
  fail_allocations_of_analysis("kafka-0.10-logappendtime.pcap", Allocations::all);
}

class NoMemoryIn : public testing::TestWithParam<const char*> {};

TEST_P(NoMemoryIn, EveryCallStackOfAnAnalysis) {
  fail_allocations_of_analysis(GetParam(), Allocations::first_of_each_call_stack);
}

INSTANTIATE_TEST_SUITE_P(Samples, NoMemoryIn,
                         testing::Values("librdkafka-sasl-scram.pcap", "librdkafka-share-group.pcap",
                                         "lost-packets.pcap", "kraft-two-nodes.pcapng", "errors-unknown-topic.pcap",
                                         "otel-traceparent.pcap"));

TEST(NoMemory, JsonAndTrees) {
  struct Printer final : ConnectionHandler {
    void on_request(const Request& r) override {
      if (r.known) print(*r.api->request, r.version, r.body);
    }
    void on_response(const Response& r) override {
      if (r.known) print(*r.api->response, r.version, r.body);
    }
    void print(const Message& message, int version, Bytes body) {
      json.clear();
      const Error error = dump.body(json, message, version, body);
      EXPECT_EQ(json.ok(), error.code != Code::noMemory);
      throw_if_no_memory(error);
      throw_if_no_memory(tree.fill(programs, layout_for(message, version, body), body));
    }
    JsonDump dump{{}};
    JsonWriter json;
    ProgramSet programs{Interest::everything()};
    Tree tree;
  };
  const Streams streams("captures/librdkafka-sasl-scram.pcap");
  const auto print = [&] {
    Printer printer;
    std::map<std::uint64_t, Connection> open;
    for (const Streams::Piece& p : streams.pieces) open.try_emplace(p.connection, ConnectionOptions{}, printer);
    start_counting_allocations();
    feed(streams, [&](std::uint64_t n) -> auto& { return open.at(n); });
    return std::ranges::any_of(open, [](const auto& c) { return static_cast<bool>(c.second.error()); });
  };
  EXPECT_GT(fail_each_allocation(print, Allocations::first_of_each_call_stack), 20u);
}

void fail_each_allocation_of_tls(const std::string& file, const std::string& key_log) {
  struct Plaintext final : TlsHandler {
    void on_tls_data(int, std::uint64_t, Bytes b, Stamp, Stamp) override { bytes += text(b); }
    void on_tls_failure(const Error&) noexcept override { ++failures; }
    std::string bytes;
    int failures = 0;
  };
  const Streams streams(file);
  const auto decrypt = [&] {
    KeyLog log;
    TlsScratch scratch;
    Plaintext plaintext;
    std::map<std::uint64_t, TlsDecryptor> open;
    for (const Streams::Piece& p : streams.pieces) open.try_emplace(p.connection, log, scratch, plaintext);
    start_counting_allocations();
    for (std::size_t at = 0, end = 0; (end = key_log.find('\n', at)) != std::string::npos; at = end + 1)
      log.add_line(std::string_view(key_log).substr(at, end - at));
    EXPECT_EQ(log.counts().left_out, 0u);
    if (log.error()) return true;
    feed(streams, [&](std::uint64_t n) -> auto& { return open.at(n); });
    int failed = 0;
    for (auto& [number, decryptor] : open) {
      decryptor.finish({});
      failed += decryptor.error().code == Code::noMemory;
      EXPECT_EQ(decryptor.info().why() == TlsSealed::noMemory, static_cast<bool>(decryptor.error()));
    }
    EXPECT_EQ(plaintext.failures, failed);
    EXPECT_TRUE(failed > 0 || !plaintext.bytes.empty());
    return failed > 0;
  };
  EXPECT_GT(fail_each_allocation(decrypt), 20u);
}

TEST(NoMemory, Tls13) {
  std::ostringstream key_log;
  key_log << std::ifstream(samples + "tls/tls13.keylog.txt").rdbuf();
  fail_each_allocation_of_tls("tls/tls13.pcap", key_log.str());
}

TEST(NoMemory, Tls12) {
  const std::string file = "tls/tls12-embedded-secrets.pcapng";
  std::string key_log;
  for (const capture::Secret& secret : capture::read_secrets(samples + file)) key_log += secret.data;
  fail_each_allocation_of_tls(file, key_log);
}

TEST(NoMemory, HeaderSetsAndXerial) {
  const HeaderSet headers = {{"a name that is too long to be stored inline", "x"}};
  const std::string set = encode_header_set(headers).data, packed = encode_xerial(set).data;
  const std::string headless = packed.substr(16);
  const auto calls = [&] {
    start_counting_allocations();
    const auto of_set = diagnose_header_set("\x01\x02h\x02x"), of_payload = diagnose_xerial(headless);
    // Sorting does without its buffer.
    if (!of_set.data.empty() && !of_payload.data.empty() && a_nothrow_allocation_has_failed())
      return of_set.data[0].kind == "not-zigzag" && of_payload.data[0].kind == "container";
    const Error errors[] = {of_set.error,
                            of_payload.error,
                            encode_header_set(headers).error,
                            decode_header_set(set).error,
                            encode_xerial(set).error,
                            decode_xerial(packed).error};
    return std::ranges::count(errors, Code::noMemory, &Error::code) > 0;
  };
  EXPECT_GT(fail_each_allocation(calls, Allocations::first_of_each_call_stack), 10u);
}

TEST(NoMemory, WritingAProduceRequest) {
  const auto produce = [] {
    RecordWriter records;
    Scratch scratch;
    Writer batch, frame;
    MessageBuilder request("ProduceRequest", 9);
    start_counting_allocations();
    records.begin({.codec = Codec::snappy});
    records.add({});
    if (const Error e = records.finish(scratch, batch)) return e.code == Code::noMemory;
    request.add("topicData").set("name", "a topic with a long name").add("partitionData").set("records", batch.view());
    return request.write_frame(frame, 1).code == BuildError::Code::noMemory;
  };
  EXPECT_GT(fail_each_allocation(produce), 5u);
}

}  // namespace
}  // namespace kparse::test
