// SPDX-License-Identifier: MIT
// Wrong options and calls in the wrong order are errors.
#include <limits>

#include "support.h"

namespace api_test {
namespace {

testing::AssertionResult refused(const Status& status, std::string_view part_of_message) {
  return failed(status, Failure::bad_argument, part_of_message);
}

TEST(Misuse, CallsAfterTheEnd) {
  Pipeline finished, ran;
  Summary summary;
  ASSERT_OK(finished.finish(summary));
  ASSERT_OK(ran.run({java_sample()}, summary));
  PacketList source({});
  for (Pipeline* pipeline : {&finished, &ran}) {
    EXPECT_TRUE(refused(pipeline->feed({}), "finished"));
    EXPECT_TRUE(refused(pipeline->advance(0), "finished"));
    EXPECT_TRUE(refused(pipeline->snapshot(summary), "finished"));
    EXPECT_TRUE(refused(pipeline->finish(summary), "finished"));
    EXPECT_TRUE(refused(pipeline->run({java_sample()}, summary), "finished"));
    EXPECT_TRUE(refused(pipeline->run(source, summary), "finished"));
  }
  EXPECT_EQ(summary.traffic.value().seen.requests, 23);
}

TEST(Misuse, ARefusedCallLeavesThePipelineUsable) {
  const Recording capture(java_sample());
  Pipeline pipeline;
  Summary summary;
  PacketList source({});
  for (const Packet& packet : capture.packets) {
    ASSERT_OK(pipeline.feed(packet));
    ASSERT_TRUE(refused(pipeline.run({java_sample()}, summary), "cannot follow"));
    ASSERT_TRUE(refused(pipeline.run(source, summary), "cannot follow"));
    ASSERT_TRUE(refused(pipeline.feed({.stamp = {.file = 1 << 16}}), "stamp.file"));
    ASSERT_TRUE(refused(pipeline.feed({.stamp = {.time_ns = std::numeric_limits<std::int64_t>::min()}}), "time"));
    ASSERT_TRUE(refused(pipeline.advance(std::numeric_limits<std::int64_t>::max()), "time"));
  }
  Pipeline moved = std::move(pipeline);
  ASSERT_OK(moved.finish(summary));
  EXPECT_TRUE(same_text(saved(summary), saved(analyse_packets(capture.packets, {}))));
}

TEST(Misuse, WrongAnalyzerOptions) {
  const std::vector<std::pair<AnalyzerOptions, std::string>> cases = {
      {{.custom = {nullptr}}, "null"},
      {{.observers = {nullptr}}, "null"},
      {{.lint = kparse::LintOptions{.select = {"KP-NO-SUCH-RULE"}}}, "KP-NO-SUCH-RULE"}};
  for (const auto& [analyzers, message] : cases) {
    Summary summary;
    PacketList source({});
    Pipeline pipeline({}, analyzers);
    EXPECT_TRUE(refused(pipeline.snapshot(summary), message));
    EXPECT_TRUE(refused(pipeline.feed({}), message));
    EXPECT_TRUE(refused(pipeline.advance(0), message));
    EXPECT_TRUE(refused(pipeline.run({java_sample()}, summary), message));
    EXPECT_TRUE(refused(pipeline.run(source, summary), message));
    EXPECT_TRUE(refused(pipeline.finish(summary), message));
  }
}

TEST(Misuse, FiltersThatWouldHideWhatAnAnalyzerNeeds) {
  Summary summary;
  const auto run = [&](const FilterOptions& filter, const AnalyzerOptions& analyzers) {
    return Pipeline({.filter = filter}, analyzers).run({java_sample()}, summary);
  };
  EXPECT_TRUE(failed(run({.groups = {"g"}}, {.groups = true}), Failure::bad_argument, "only analyzer"));
  EXPECT_TRUE(failed(run({.topics = {"t"}}, {.trace = trace::Options()}), Failure::bad_argument, "only analyzer"));
  EXPECT_TRUE(failed(run({}, {.trace = trace::Options{.delays_only = true}}), Failure::bad_argument, "delays_only"));
  EXPECT_OK(run({.groups = {"g"}}, {.report = false, .groups = true}));
}

TEST(Misuse, CallsFromWithinAnEvent) {
  struct Reentrant final : kparse::Observer {
    void on_records(const kparse::RecordsSeen& /*records*/) override {
      Summary summary;
      for (const Status& status : {pipeline->feed({}), pipeline->advance(0), pipeline->finish(summary),
                                   pipeline->run({java_sample()}, summary), pipeline->snapshot(summary)})
        EXPECT_TRUE(refused(status, "callback"));
      ++calls;
    }
    Pipeline* pipeline = nullptr;
    int calls = 0;
  } observer;
  Pipeline pipeline({}, {.observers = {&observer}});
  observer.pipeline = &pipeline;
  Summary summary;
  ASSERT_OK(pipeline.run({java_sample()}, summary));
  EXPECT_GT(observer.calls, 0);
  EXPECT_EQ(summary.traffic.value().seen.records, 240);
}

TEST(Misuse, EmptyInputIsNotAnError) {
  Pipeline pipeline({}, all_analyzers());
  ASSERT_OK(pipeline.feed({}));
  Summary summary;
  ASSERT_OK(pipeline.finish(summary));
  for (const Summary& empty : {summary, analyse({}), analyse_packets({})}) {
    EXPECT_TRUE(empty.run.analysed_nothing());
    EXPECT_FALSE(rendered_in_all_ways(restored(saved(empty))).empty());
  }
}

TEST(Misuse, ViewsThatTheSummaryLacks) {
  for (const Summary& summary : {Summary(), analyse({java_sample()}, {}, {.report = false})}) {
    StringOutput out;
    Document document;
    for (const RenderOptions& options : all_renderings()) {
      EXPECT_TRUE(refused(render(summary, options, out), "made without"));
      EXPECT_TRUE(refused(compose(summary, options, document), "made without"));
    }
    EXPECT_EQ(out.text(), "");
  }
}

TEST(Misuse, FormatsThatDoNotExist) {
  const Summary summary = analyse({java_sample()});
  StringOutput out;
  std::size_t differences = 0;
  EXPECT_TRUE(refused(render(summary, {.format = Format::sarif}, out), "format"));
  EXPECT_TRUE(refused(render(summary, {.view = View::audit, .audit_target = 100'000}, out), "target"));
  EXPECT_TRUE(refused(list({java_sample()}, {}, {.listing = Listing::dump, .format = Format::csv}, out), "format"));
  EXPECT_TRUE(refused(diff::compare_files(java_sample(), java_sample(), {}, {.format = Format::csv}, out, differences),
                      "text or JSON"));
  EXPECT_EQ(out.text(), "");
}

}  // namespace
}  // namespace api_test
