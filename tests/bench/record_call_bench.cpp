// SPDX-License-Identifier: MIT
// Times for_each_record_in_request() against hand-written sinks that do the same, and prints a Markdown table. The two
// take turns, and the ratio is the median of those of neighbouring turns.
#include <algorithm>
#include <chrono>
#include <cstdio>

#include "../analysis/api/record_frames.h"
#include "kparse/decode.h"
#include "kparse/for_each_record.h"
#include "kparse/node.h"

namespace {

using namespace kparse;

struct Records : RecordSink {
  std::string_view topic;
  std::size_t partition = 0, sum = 0;
  bool failed = false;

  void record(const Batch& /*batch*/, const Record& record) noexcept {
    sum += topic.size() + partition + record.key.size() + record.value.size();
    HeaderReader headers(record);
    for (RecordHeader header; headers.next(header);) sum += header.name.size() + header.value.size();
  }
  void end_batch(const Batch& batch, const Error& error) noexcept { failed = failed || error || !batch.crc_valid; }
};

struct Body : Sink {
  Scratch& scratch;
  Records found = {};

  void string(NodeId /*node*/, std::string_view name, Bytes /*span*/) noexcept { found.topic = name; }
  void integer(NodeId /*node*/, std::int64_t value, Bytes /*span*/) noexcept {
    found.partition = static_cast<std::size_t>(value);
  }
  void records(NodeId /*node*/, Bytes set, Bytes /*span*/) { read_records(set, {}, scratch, found); }
};

[[gnu::noinline]] std::size_t with_sinks(Bytes frame, Scratch& scratch) {
  static ProgramSet programs([] {
    Interest interest = Interest::nothing();
    interest.add(Mark::topic);
    interest.add(Mark::partition);
    interest.add(node::produce_request::topic_data::partition_data::records);
    return interest;
  }());
  const RequestHeader header = decode_request_header(frame.subspan(4));
  if (header.error || header.api_key != api_key::produce) return 0;
  Body body{{}, scratch};
  const Error error = walk(programs.get(*header.api->request, header.version), frame.subspan(4 + header.size), body);
  return error || body.found.failed ? 0 : body.found.sum;
}

[[gnu::noinline]] std::size_t with_call(Bytes frame, Scratch& scratch) {
  std::size_t sum = 0;
  const auto add = [&sum](const RecordView& record) {
    sum += record.topic.size() + static_cast<std::size_t>(record.partition) + record.key.size() + record.value.size();
    for (const auto& [name, value] : record.headers) sum += name.size() + value.size();
  };
  return for_each_record_in_request(frame, add, {}, &scratch).ok() ? sum : 0;
}

bool compare(std::size_t count, Codec codec) {
  const std::string frame =
      api_test::frame_with("ProduceRequest", 9, {api_test::batch_with(std::string(count, 'k'), codec)});
  const Bytes bytes = api_test::as_bytes(frame);
  const std::size_t rounds = 20'000 / count;
  Scratch scratch;
  const std::size_t expected = with_sinks(bytes, scratch);
  bool agree = expected > 0;
  const auto time_ns = [&](auto read) {
    const auto start = std::chrono::steady_clock::now();
    for (std::size_t round = 0; round < rounds; ++round) agree = read(bytes, scratch) == expected && agree;
    return std::chrono::duration<double, std::nano>(std::chrono::steady_clock::now() - start).count();
  };
  std::vector<double> ratios(301);
  for (double& ratio : ratios) ratio = time_ns(with_call) / time_ns(with_sinks);
  std::ranges::sort(ratios);
  std::printf("| %zu | %s | %.2f |\n", count, std::string(name_of(codec)).c_str(), ratios[ratios.size() / 2]);
  return agree;
}

}  // namespace

int main() try {
  std::puts("| records in a request | codec | call / sinks |\n|---|---|---|");
  return compare(1, Codec::none) && compare(20, Codec::none) && compare(500, Codec::none) && compare(20, Codec::lz4)
             ? 0
             : 1;
} catch (const std::exception& error) {
  std::puts(error.what());
  return 1;
}
