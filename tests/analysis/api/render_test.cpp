// SPDX-License-Identifier: MIT
// Documents, outputs and metrics.
#include <sstream>

#include "support.h"

namespace api_test {
namespace {

TEST(Render, ADocumentGivesTheSameText) {
  for (const std::string& file : all_samples()) {
    const Summary summary = analyse({file});
    for (const RenderOptions& options : all_renderings()) {
      if (options.format != Format::text) continue;
      Document document;
      ASSERT_OK(compose(summary, options, document));
      StringOutput out;
      ASSERT_OK(render_text(document, options.color, out));
      EXPECT_TRUE(same_text(out.text(), rendered(summary, options))) << file;
      for (const Document::Section& section : document.sections) EXPECT_NE(section.id, "") << file;
    }
  }
}

TEST(Render, ADocumentCanBeChanged) {
  Document document;
  ASSERT_OK(compose(analyse({java_sample()}), {}, document));
  std::erase_if(document.sections, [](const Document::Section& section) { return section.id != "topics"; });
  document.block(Line{{{"the end"}}});
  std::ostringstream stream;
  StreamOutput out(stream);
  ASSERT_OK(render_text(document, false, out));
  EXPECT_NE(stream.str().find("orders.lz4"), std::string::npos);
  EXPECT_EQ(stream.str().find("ApiVersions"), std::string::npos);
  EXPECT_TRUE(stream.str().ends_with("the end\n"));
}

TEST(Render, ShortTableRowsArePadded) {
  Document document;
  const Spans cell = {{"x"}};
  document.block(TableBlock{.columns = {{"a"}, {"b"}}, .rows = {{cell}, {cell, cell}}});
  StringOutput out;
  ASSERT_OK(render_text(document, false, out));
  EXPECT_EQ(out.text(), "a  b\nx\nx  x\n");
}

TEST(Render, TheReportShowsMetrics) {
  Summary summary;
  for (int value = 1; value <= 10; ++value) summary.metrics["depth"]["queue\x1b"].add(value);
  EXPECT_EQ(field_lines(summary, View::report),
            "metrics/depth//key = queue\x1b\nmetrics/depth//count = 10\nmetrics/depth//values/p50 = 5\n"
            "metrics/depth//values/p90 = 9\nmetrics/depth//values/p99 = 10\nmetrics/depth//values/max = 10\n"
            "metrics/depth//values/mean = 5.5\n");
  const std::string text = rendered(summary, {});
  EXPECT_NE(text.find("queue"), std::string::npos);
  EXPECT_EQ(text.find('\x1b'), std::string::npos);
}

TEST(Render, AFailedStreamIsNoLongerWanted) {
  std::ostream closed(nullptr);
  StreamOutput out(closed);
  EXPECT_OK(render(analyse({java_sample()}), {}, out));
  EXPECT_FALSE(out.wanted());
}

}  // namespace
}  // namespace api_test
