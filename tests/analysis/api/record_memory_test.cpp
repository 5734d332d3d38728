// SPDX-License-Identifier: MIT
// What the for_each_record functions allocate.
#include "failing_new.h"
#include "record_frames.h"
#include "support.h"

namespace api_test {
namespace {

TEST(RecordMemory, AReusedScratchIsEnough) {
  using kparse::Codec;
  std::vector<std::string> sets = {batch_with("ab", Codec::gzip, 1)};
  for (const Codec codec : {Codec::none, Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd})
    sets.push_back(batch_with("ab", codec));
  const std::string request = frame_with("ProduceRequest", 9, sets), response = frame_with("FetchResponse", 12, sets);
  kparse::Scratch scratch;
  int tenants = 0;
  const auto count = [&tenants](const kparse::RecordView& record) {
    tenants += record.headers.last_header("tenant") ? 1 : 0;
  };
  const auto read = [&] {
    return kparse::for_each_record_in_request(request, count, {}, &scratch).ok() &&
           kparse::for_each_record_in_response(response, kparse::api_key::fetch, 12, count, {}, &scratch).ok();
  };
  ASSERT_TRUE(read());
  allocations = {.live = allocations.live, .counting = true};
  const bool ok = read();
  allocations.counting = false;
  EXPECT_TRUE(ok);
  EXPECT_EQ(allocations.counted, 0);
  EXPECT_EQ(tenants, 40);
}

TEST(RecordMemory, AFailedAllocationIsInTheResult) {
  const std::vector<std::string> paths = {java_sample()};
  for (std::int64_t failing = 1;; failing += 1 + failing / 10) {
    int count = 0;
    allocations = {.live = allocations.live, .counting = true, .first_failure = failing, .last_failure = failing};
    const auto result = for_each_record_in_captures(paths, [&count](const auto&) { ++count; });
    allocations.counting = false;
    EXPECT_TRUE(result.ok() ? count == 240 : result.status.failure == Failure::out_of_memory) << failing << result;
    if (allocations.counted < failing) break;
  }
}

}  // namespace
}  // namespace api_test
