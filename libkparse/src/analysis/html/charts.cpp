// SPDX-License-Identifier: MIT
#include "analysis/html/charts.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <numeric>
#include <vector>

#include "analysis/common/most_important.h"
#include "analysis/common/phrases.h"
#include "analysis/html/axis.h"
#include "analysis/html/steps.h"
#include "analysis/render/html.h"
#include "analysis/render/human.h"
#include "analysis/render/sparkline.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"

namespace kparse::analysis::html {
namespace {

using timeline::Counts;
using timeline::Timeline;
using timeline::Values;

/// The style sheet has as many colours.
constexpr std::size_t max_lines = 8;

struct ChartLine {
  std::string name;
  Values values;
  std::vector<Point> points = {};
};

double sum_of_values(const Values& values) {
  return std::accumulate(values.begin(), values.end(), 0.0,
                         [](double sum, const auto& v) { return sum + v.value_or(0); });
}

class Charts {
 public:
  Charts(const timeline::View& view, const std::vector<incidents::TimelineEntry>& events)
      : view_(view), events_(events), step_(static_cast<double>(view.timeline.step_ns()) / 1e9) {
    // Ticks fall on round times of day.
    constexpr std::array<double, 21> steps = {0.125, 0.25, 0.5, 1,     2,     5,     10,     15,     30,     60,    120,
                                              300,   600,  900, 1'800, 3'600, 7'200, 10'800, 21'600, 43'200, 86'400};
    const auto* const fitting = std::ranges::find_if(steps, [this](double step) { return length() / step <= 7; });
    const double tick = fitting != steps.end() ? *fitting : 86'400 * std::ceil(length() / 7 / 86'400);
    for (double n = std::ceil(start() / tick); n * tick < start() + length() && ticks_.size() < 8; ++n)
      ticks_.push_back(n * tick);
    tenths_ = tick < 1;
  }

  std::string take() { return std::move(out_); }

  /// A lane for each kind of event, for rebalances and for leader changes.
  void events() {
    const Timeline& t = view_.timeline;
    if (events_.empty() && t.rebalances.values.empty() && t.leader_changes.values.empty()) return;
    std::string svg;
    int height = 0;
    const auto add_lane = [&](std::string_view name) {
      svg += format_text(R"(<rect class="track" y="{}" width="100%" height="8"/><text class="lane" y="{}">{}</text>)",
                         height + 13, height + 10, html_text(name));
      return (height += 28) - 15;
    };
    std::map<std::string_view, int> lanes;
    std::string failures;  // They are drawn last, so that no other event covers them.
    for (std::size_t i = 0; i < events_.size(); ++i) {
      const auto& [event, failure] = events_[i];
      const auto [lane, added] = lanes.try_emplace(event->cause);
      if (added) lane->second = add_lane(event->cause);
      // The list above has the same events, so the keyboard skips the bars.
      (failure ? failures : svg) += format_text(
          R"(<a href="#event-{}" tabindex="-1"><rect class="{}" {} y="{}" height="8"><title>{}</title></rect></a>)",
          i + 1, failure ? "red" : "c7", extent_of(*event), lane->second,
          incidents::period_text(*event, view_.summary.run));
    }
    if (!t.rebalances.values.empty()) svg += marks(t.rebalances, "rebalance", add_lane("rebalances") + 4);
    if (!t.leader_changes.values.empty())
      svg += marks(t.leader_changes, "leader change", add_lane("leader changes") + 4);
    out_ += R"(<figure><figcaption><b>Events</b>)";
    if (!failures.empty())
      out_ += R"(<span><i class="red"></i>failure</span><span><i class="c7"></i>other event</span>)";
    begin_plot("Events over time", height);
    out_ += svg + failures;
    end_plot(height);
  }

  /// `rate`: the values are counts for each bucket, and are shown for each second. `durations`: they are milliseconds.
  void lines(std::string_view title, std::vector<ChartLine> all, bool rate, bool durations) {
    const auto is_zero = [](const ChartLine& line) { return highest(line.values) <= 0; };
    // With few lines, each keeps its colour in all charts.
    if (all.size() > max_lines) std::erase_if(all, is_zero);
    if (std::ranges::all_of(all, is_zero)) return;
    const std::vector<std::size_t> shown = most_important(all, max_lines, [rate](const ChartLine& line) {
      return rate ? sum_of_values(line.values) : highest(line.values);
    });
    std::vector<const Values*> series;
    series.reserve(shown.size());
    for (const std::size_t i : shown) series.push_back(&all[i].values);
    const Steps steps = rate ? Steps(view_.timeline).steady_for(series) : Steps(view_.timeline);
    double top = 0;
    for (const std::size_t i : shown) {
      all[i].points = rate ? steps.rates(all[i].values) : steps.maxima(all[i].values);
      for (const Point& point : all[i].points) top = std::max(top, point.value.value_or(0));
    }
    top = round_up(top);
    out_ += format_text("<figure><figcaption><b>{}</b>", title);
    for (std::size_t n = 0; n < shown.size(); ++n)
      if (!is_zero(all[shown[n]]))
        out_ +=
            format_text(R"(<span><i class="c{}"></i>{}</span>)", n, html_text(report::shown(all[shown[n]].name, 40)));
    if (all.size() > shown.size())
      out_ += format_text(R"(<span class="dim">{} smaller ones are not shown</span>)", all.size() - shown.size());
    out_ += format_text(R"(<span class="dim">steps of {}</span>)",
                        steps.seconds() < 100 ? short_duration(steps.seconds() * 1000)
                                              : human_duration(std::llround(steps.seconds() * 1e9)));
    begin_plot(title, plot_height);
    bands();
    out_ += y_axis(top, durations);
    out_ += format_text(R"(<svg height="{0}" viewBox="0 0 {1} {0}" preserveAspectRatio="none">)", plot_height,
                        view_.size());
    for (std::size_t n = 0; n < shown.size(); ++n)
      if (!is_zero(all[shown[n]])) path(all[shown[n]], n, plot_height / top);
    out_ += "</svg>";
    end_plot(plot_height);
  }

  void heat_map() {
    const auto& classes = view_.timeline.heat_map;
    std::size_t low = classes.size(), high = 0;
    double top = 0;
    for (std::size_t i = 0; i < classes.size(); ++i) {
      const double most = highest(view_.counts(classes[i]));
      if (most <= 0) continue;
      low = std::min(low, i);
      high = i;
      top = std::max(top, most);
    }
    if (top <= 0) return;
    constexpr int row_height = 15;
    const int height = static_cast<int>(high - low + 1) * row_height;
    out_ += R"(<figure><figcaption><b>Latency heat map</b><span class="dim">stronger colour: more requests</span>)";
    begin_plot("Latency heat map", height);
    for (std::size_t i = low; i <= high; ++i) {
      const int y = static_cast<int>(high - i) * row_height;
      const bool bounded = i < Timeline::latency_bounds.size();
      const std::string label =
          (bounded ? "≤ " : "&gt; ") +
          short_duration(static_cast<double>(Timeline::latency_bounds[bounded ? i : i - 1]) / 1e6);
      out_ += format_text(R"(<text class="y" x="-6" y="{}">{}</text>)", y + 11, label);
      const Values counts = view_.counts(classes[i]);
      for (std::size_t x = 0; x < counts.size(); ++x) {
        const double count = counts[x].value_or(0);
        if (count <= 0) continue;
        out_ += format_text(
            R"(<rect class="heat" x="{:.3f}%" y="{}" width="{:.3f}%" height="{}" opacity="{:.2f}"><title>{}: {:.0f} {}</title></rect>)",
            percent_of_bucket(static_cast<double>(x)), y, percent_of_bucket(1), row_height - 1,
            0.2 + 0.8 * std::log1p(count) / std::log1p(top), bucket_time(x), count, label);
      }
    }
    end_plot(height);
  }

 private:
  [[nodiscard]] double start() const { return static_cast<double>(view_.timeline.first) * step_; }
  [[nodiscard]] double length() const { return static_cast<double>(view_.size()) * step_; }
  [[nodiscard]] double percent(double time) const { return std::clamp(100 * (time - start()) / length(), 0.0, 100.0); }
  [[nodiscard]] double percent_of_bucket(double buckets) const {
    return 100 * buckets / static_cast<double>(view_.size());
  }
  [[nodiscard]] std::string clock(double time) const {
    // Half a millisecond keeps rounding from turning a whole second into the one before.
    return time_of_day(static_cast<std::int64_t>(std::clamp(time + 0.0005, -4e9, 4e9) * 1e9), view_.summary.run);
  }
  [[nodiscard]] std::string bucket_time(std::size_t index) const {
    return clock(start() + static_cast<double>(index) * step_);
  }

  void begin_plot(std::string_view title, int height) {
    out_ +=
        format_text(R"(</figcaption><svg class="plot" height="{}" role="img" aria-label="{}">)", height + 20, title);
    for (const double tick : ticks_)
      out_ += format_text(R"(<line class="grid" x1="{0:.2f}%" x2="{0:.2f}%" y2="{1}"/>)", percent(tick), height + 4);
  }
  void end_plot(int height) {
    std::vector<AxisLabel> labels;
    for (const double tick : ticks_) {
      std::string label = clock(tick);
      if (!tenths_) label.resize(label.size() - 2);
      labels.push_back({percent(tick), std::move(label)});
    }
    out_ += x_axis(labels, height + 16) + "</svg></figure>\n";
  }

  /// The attributes x and width.
  [[nodiscard]] std::string extent_of(const Incident& event) const {
    const double from = percent(static_cast<double>(event.start_ns) / 1e9);
    const double to = event.ongoing ? 100 : percent(static_cast<double>(event.end_ns) / 1e9);
    return format_text(R"(x="{:.2f}%" width="{:.2f}%")", from, std::max(to - from, 0.6));
  }

  /// Shades the failures. The group has one opacity, so that overlapping bands do not hide the lines.
  void bands() {
    std::string rectangles;
    for (const auto& [event, failure] : events_)
      if (failure)
        rectangles += format_text(R"(<rect class="red" {} height="{}"><title>{}</title></rect>)", extent_of(*event),
                                  plot_height, html_text(event->cause));
    if (!rectangles.empty()) out_ += R"(<g class="bands">)" + rectangles + "</g>";
  }

  [[nodiscard]] std::string marks(const timeline::Buckets<timeline::Sample>& buckets, std::string_view what,
                                  int y) const {
    const Values counts = view_.counts(buckets);
    std::string svg;
    for (std::size_t x = 0; x < counts.size(); ++x) {
      if (counts[x].value_or(0) <= 0) continue;
      svg += format_text(R"(<circle class="c7" cx="{:.2f}%" cy="{}" r="4"><title>{}: {}</title></circle>)",
                         percent_of_bucket(static_cast<double>(x) + 0.5), y, bucket_time(x),
                         plural(static_cast<std::uint64_t>(std::min(counts[x].value_or(0), 1e18)), what));
    }
    return svg;
  }

  /// Where nothing was measured, the line has a gap. A value between two gaps is a dot, thanks to the round line caps.
  void path(const ChartLine& line, std::size_t colour, double pixels_per_unit) {
    std::string lines, dots;
    const auto measured = [&line](std::size_t i) { return i < line.points.size() && line.points[i].value; };
    for (std::size_t i = 0; i < line.points.size(); ++i) {
      const auto& [x, value] = line.points[i];
      if (!value) continue;
      const std::string place = format_text("{} {:.1f}", x, plot_height - *value * pixels_per_unit);
      const bool continues = i > 0 && measured(i - 1);
      lines += (continues ? "L" : "M") + place;
      if (!continues && !measured(i + 1)) dots += format_text("M{}h0", place);
    }
    for (const auto& [style, data] : {std::pair("", &lines), std::pair(" dot", &dots)})
      if (!data->empty())
        out_ += format_text(R"(<path class="c{}{}" d="{}"><title>{}</title></path>)", colour, style, *data,
                            html_text(report::shown(line.name, 80)));
  }

  const timeline::View& view_;
  const std::vector<incidents::TimelineEntry>& events_;
  double step_;  ///< Times are in seconds here.
  std::vector<double> ticks_;
  bool tenths_ = false;
  std::string out_;
};

/// A group's lag stays as it is until the next commit or write.
Values held_until_next(Values values) {
  for (std::size_t i = 1; i < values.size(); ++i)
    if (!values[i]) values[i] = values[i - 1];
  return values;
}

}  // namespace

std::string charts(const timeline::View& view, const std::vector<incidents::TimelineEntry>& events) {
  if (view.size() < 2) return {};
  const auto by_broker = [&view](const auto& values_of) {
    std::vector<ChartLine> lines;
    lines.reserve(view.nodes.size());
    for (const timeline::BrokerRow& broker : view.nodes) lines.push_back({broker.name(), values_of(*broker.row)});
    return lines;
  };
  const auto counts_by_broker = [&](std::uint64_t Counts::* member) {
    return by_broker([&](const timeline::Row& row) { return view.counts(row, member); });
  };
  std::vector<ChartLine> topics, groups, bytes;
  for (const timeline::TopicRow& topic : view.topics)
    topics.push_back(
        {topic.label.shown().empty() ? "(others)" : topic.label.shown(), view.counts(topic.row, &Counts::produced)});
  for (const timeline::GroupRow& group : view.groups)
    groups.push_back({std::string(group.name), held_until_next(view.lag(*group.lag))});
  for (const auto& [role, row] : view.timeline.roles) {
    bytes.push_back({std::string(name_of(role)), view.values(row.buckets, [](const Counts& c) {
                       return std::optional(static_cast<double>(c.request_bytes + c.response_bytes));
                     })});
  }
  Charts page(view, events);
  page.events();
  page.lines("Responses per second", counts_by_broker(&Counts::responses), true, false);
  page.lines("Highest latency, or age of the oldest waiting request",
             by_broker([&](const timeline::Row& row) { return view.longest_wait_ms(row); }), false, true);
  page.heat_map();
  page.lines("Records produced per second", std::move(topics), true, false);
  page.lines("Consumer lag, in records", std::move(groups), false, false);
  page.lines("Error responses per second", counts_by_broker(&Counts::errors), true, false);
  page.lines("Throttle time per second", counts_by_broker(&Counts::throttle_ms), true, true);
  page.lines("Bytes per second", std::move(bytes), true, false);
  return page.take();
}

}  // namespace kparse::analysis::html
