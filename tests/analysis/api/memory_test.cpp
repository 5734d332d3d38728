// SPDX-License-Identifier: MIT
// Fails each allocation of a call in turn. The call must return out_of_memory or its usual result, and leak nothing.
//
// Most tests try an evenly spaced selection of the allocations. With KPARSE_EVERY_ALLOCATION=1 they try all.
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <functional>
#include <limits>
#include <optional>

#include "../../short_form.h"
#include "failing_new.h"
#include "support.h"

namespace api_test {
namespace {

/// Empty after out_of_memory.
using Result = std::optional<std::string>;
using Scenario = std::function<Result()>;

/// Allocations can fail only in here.
template <class Call>
Status exposed(const Call& call) {
  allocations.counting = true;
  Status status = call();
  allocations.counting = false;
  return status;
}

Result result_of(const Status& status, const std::function<std::string()>& text) {
  if (status.failure == Failure::out_of_memory) return std::nullopt;
  return status.ok() ? text() : "error: " + status.detail;
}

enum Outcome : int { passed, wrong_result = 10, leaked };
constexpr std::int64_t every_allocation = std::numeric_limits<std::int64_t>::max();

Outcome run_failing(const Scenario& scenario, const Result& expected, std::int64_t first, std::int64_t last) {
  allocations = {.first_failure = first, .last_failure = last};
  if (const Result result = scenario(); result && result != expected) return wrong_result;
  return allocations.live == 0 ? passed : leaked;
}

/// Runs `work` in a child process, so that a crash is reported with the allocation that caused it.
int wait_status_of(const std::function<int()>& work) {
  const pid_t child = fork();
  if (child == 0) _exit(work());
  int status = -1;
  waitpid(child, &status, 0);
  return status;
}

std::string explain(int wait_status) {
  if (WIFSIGNALED(wait_status)) return "signal " + std::to_string(WTERMSIG(wait_status));
  const int code = WEXITSTATUS(wait_status);
  return code == wrong_result ? "a wrong result" : code == leaked ? "a leak" : "exit status " + std::to_string(code);
}

/// The distance between the allocations that a test makes fail.
std::int64_t chosen_stride(std::int64_t usual) {
  if (std::getenv("KPARSE_EVERY_ALLOCATION") != nullptr) return 1;
  return kparse::test::short_form() ? 13 * usual : usual;
}

/// Each allocation fails once alone, and once together with all later ones.
void expect_survives(const Scenario& scenario, std::int64_t max_tries = 100) {
  const Result expected = scenario();  // This also initialises the library's statics.
  ASSERT_TRUE(expected && !expected->empty() && !expected->starts_with("error: ")) << expected.value_or("");
  allocations = {};
  ASSERT_TRUE(scenario() == expected);
  const std::int64_t total = allocations.counted;
  ASSERT_GT(total, 0);
  const std::int64_t stride = chosen_stride(total / max_tries + 1);

  void* const shared = mmap(nullptr, sizeof(std::int64_t), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  ASSERT_NE(shared, MAP_FAILED);
  std::int64_t& number = *static_cast<std::int64_t*>(shared);
  for (number = 1; number <= total; number += stride) {
    const int status = wait_status_of([&] {
      for (; number <= total; number += stride) {
        for (const std::int64_t last : {number, every_allocation})
          if (const Outcome outcome = run_failing(scenario, expected, number, last); outcome != passed) return outcome;
      }
      return passed;
    });
    EXPECT_EQ(status, 0) << "failing allocation " << number << " of " << total << " gives " << explain(status);
  }
  munmap(shared, sizeof(std::int64_t));
}

Scenario running(const std::vector<std::string>& files, const PipelineOptions& options = {},
                 const AnalyzerOptions& analyzers = all_analyzers()) {
  return [=] {
    Summary summary;
    const Status status = exposed([&] { return Pipeline(options, analyzers).run(files, summary); });
    if (!status.ok() && !summary.shards.empty()) return Result("the summary was changed");
    return result_of(status, [&] { return saved(summary); });
  };
}

Scenario writing(const std::function<Status(Output&)>& call) {
  return [=] {
    StringOutput out;
    return result_of(exposed([&] { return call(out); }), [&] { return out.text(); });
  };
}

std::string small_sample() { return sample("captures/kafka-0.10-logappendtime.pcap"); }

/// Two shards, with something in every view.
Summary merged_summary() {
  RequestSizes sizes;
  Summary summary = analyse({java_sample()}, {}, all_analyzers({&sizes}));
  EXPECT_OK(summary.merge(analyse({sample("tls/tls13.pcap")}, with_keys())));
  return summary;
}

// The statics that the library builds on first use allocate too. This reaches them only as the first test of a process,
// which is how CTest runs every test.
TEST(OutOfMemory, OnFirstUse) {
  const std::vector<std::string> files = {sample("captures/drafts/kip82-int32.pcap")};
  const AnalyzerOptions analyzers = all_analyzers();
  const std::vector<RenderOptions> renderings = all_renderings();
  const auto run_and_render = [&] {
    Summary summary;
    StringOutput out;
    Status status = Pipeline({}, analyzers).run(files, summary);
    for (const RenderOptions& options : renderings)
      if (status.ok()) status = render(summary, options, out);
    return status;
  };
  constexpr int all_tried = 20;
  const std::int64_t stride = chosen_stride(7);
  for (std::int64_t number = 1;; number += stride) {
    const int status = wait_status_of([&]() -> int {
      allocations = {.first_failure = number, .last_failure = number};
      const Status result = exposed(run_and_render);
      if (allocations.counted < number) return all_tried;
      return (result.ok() || result.failure == Failure::out_of_memory) && run_and_render().ok() ? passed : wrong_result;
    });
    if (WIFEXITED(status) && WEXITSTATUS(status) == all_tried) break;
    ASSERT_EQ(status, 0) << "failing allocation " << number << " gives " << explain(status);
  }
}

TEST(OutOfMemory, EveryAllocationOfARun) { expect_survives(running({small_sample()}), every_allocation); }

TEST(OutOfMemory, EachSample) {
  for (const std::string& file : all_samples()) {
    SCOPED_TRACE(file);
    expect_survives(running({file}, with_keys()), 50);
  }
}

// These reach tables and rules that the samples do not.
TEST(OutOfMemory, OtherCaptures) {
  const std::filesystem::path folder = kparse::test::data_folder() / "captures/cases";
  if (!std::filesystem::exists(folder)) GTEST_SKIP() << "there are no captures in " << folder;
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    if (!entry.path().extension().string().starts_with(".pcap")) continue;
    SCOPED_TRACE(entry.path());
    expect_survives(running({entry.path()}), 10);
  }
}

TEST(OutOfMemory, TheReportAlone) { expect_survives(running({java_sample()}, {}, {})); }

TEST(OutOfMemory, SeveralFilesWithFilters) {
  const PipelineOptions options{.filter = {.topics = {"orders.lz4"}, .hosts = {"10.66.2.1"}}, .packet_filter = "tcp"};
  expect_survives(running({java_sample(), java_sample(), small_sample()}, options, all_analyzers_for(options)));
}

TEST(OutOfMemory, CaptureFiles) {
  const std::vector<std::string> files = {sample("tls/tls12-embedded-secrets.pcapng"), small_sample()};
  expect_survives([&] {
    Summary summary;
    const Status status = exposed([&] {
      CaptureFiles source(files);
      return Pipeline().run(source, summary);
    });
    return result_of(status, [&] { return saved(summary); });
  });
}

TEST(OutOfMemory, FeedAndAdvance) {
  const Recording capture(sample("captures/lost-packets.pcap"));
  expect_survives([&] {
    RequestSizes sizes;
    Pipeline pipeline({.idle_timeout_ns = second_ns}, all_analyzers({&sizes}));
    Summary summary;
    // A failed Pipeline stays failed, so only the last status has to be looked at.
    const Status status = exposed([&] {
      for (const Packet& packet : capture.packets) {
        (void)pipeline.advance(packet.stamp.time_ns);
        (void)pipeline.feed(packet);
      }
      (void)pipeline.advance(capture.packets.back().stamp.time_ns + 10 * second_ns);
      return pipeline.finish(summary);
    });
    return result_of(status, [&] { return saved(summary); });
  });
}

TEST(OutOfMemory, ASnapshotFailsAlone) {
  for (const std::string& file : {java_sample(), sample("tls/tls13.pcap")}) {
    const Recording capture(file);
    const std::string expected = saved(analyse_packets(capture.packets, all_analyzers(), with_keys()));
    expect_survives([&] {
      Pipeline pipeline(with_keys(), all_analyzers());
      Summary snapshot, last;
      Status status;
      for (const Packet& packet : capture.packets) {
        (void)pipeline.feed(packet);
        if (packet.stamp.packet == 90) status = exposed([&] { return pipeline.snapshot(snapshot); });
      }
      if (!pipeline.finish(last).ok() || saved(last) != expected) return Result("error: the final result changed");
      return result_of(status, [&] { return saved(snapshot); });
    });
  }
}

TEST(OutOfMemory, Merge) {
  const Summary first = analyse({sample("captures/errors-unknown-topic.pcap")}), second = merged_summary();
  expect_survives([&] {
    Summary to = first, from = second;
    const Status status = exposed([&] { return to.merge(std::move(from)); });
    if (!status.ok() && !to.shards.empty()) return Result("a partial result was kept");
    return result_of(status, [&] { return saved(to); });
  });
}

TEST(OutOfMemory, SerializeAndDeserialize) {
  const Summary summary = merged_summary();
  expect_survives(writing([&](Output& out) { return summary.serialize(out); }));
  const std::string text = saved(summary);
  expect_survives([&] {
    Summary copy;
    return result_of(exposed([&] { return copy.deserialize(text); }), [&] { return saved(copy); });
  });
}

TEST(OutOfMemory, Render) {
  for (const Summary& summary : {analyse({sample("captures/lost-packets.pcap")}), merged_summary()}) {
    for (const RenderOptions& options : all_renderings())
      expect_survives(writing([&](Output& out) { return render(summary, options, out); }), 30);
    expect_survives(writing([&](Output& out) {
      Document document;
      const Status status = compose(summary, {}, document);
      return status.ok() ? render_text(document, true, out) : Status{status.failure};
    }));
  }
}

TEST(OutOfMemory, List) {
  const std::vector<std::string> files = {sample("captures/otel-traceparent.pcap")};
  for (const Listing listing : {Listing::frames, Listing::dump, Listing::records}) {
    for (const Format format : {Format::text, Format::ndjson, Format::csv}) {
      if (listing == Listing::dump && format == Format::csv) continue;
      const ListingOptions options{.listing = listing, .format = format, .recognise = true};
      expect_survives(writing([&](Output& out) { return list(files, {}, options, out); }), 30);
    }
  }
}

TEST(OutOfMemory, CompareFiles) {
  const TemporaryFile report(rendered(analyse({java_sample()}, {}, {}), {.format = Format::json}));
  const std::string capture = small_sample();
  for (const Format format : {Format::text, Format::json}) {
    expect_survives(writing([&](Output& out) {
      std::size_t differences = 0;
      return diff::compare_files(report.path, capture, {}, {.format = format}, out, differences);
    }));
  }
}

}  // namespace
}  // namespace api_test
