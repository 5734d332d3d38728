// SPDX-License-Identifier: MIT
#include "analysis/html/overview.h"

#include <algorithm>
#include <array>
#include <optional>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/html/axis.h"
#include "analysis/html/html_report.h"
#include "analysis/html/sections.h"
#include "analysis/incidents/incidents_out.h"
#include "analysis/render/html.h"
#include "analysis/render/human.h"
#include "analysis/render/shell.h"
#include "analysis/render/sort_rows.h"
#include "analysis/timeline/buckets.h"
#include "base/support/saturate.h"

namespace kparse::analysis::html {
namespace {

using Capture = Overview::Capture;
using Rank = Overview::Rank;

struct RankName {
  std::string_view verdict, colour, counted;
};
constexpr std::array<RankName, 6> rank_names = {{{"incident", "red", "with an incident"},
                                                 {"unreadable", "c3", "unreadable"},
                                                 {"inconclusive", "c6", "inconclusive"},
                                                 {"no incident*", "c0", "with lint errors (*)"},
                                                 {"not judged", "c7", "not judged"},
                                                 {"no incident", "green", "without an incident"}}};

const RankName& name_of(Rank rank) { return rank_names.at(static_cast<std::size_t>(rank)); }

std::optional<double> number_in(const sheets::FieldTree& cell) {
  if (cell.is_null()) return std::nullopt;
  return cell.as<double>() + static_cast<double>(cell.as<std::uint64_t>());
}

std::int64_t start_of(const Capture& capture) { return capture.row["judgedStart"].as<std::int64_t>(); }

/// "2024-05-01 12:00:00"
std::string date_and_time(std::int64_t ns) { return human_time(ns).substr(0, 19); }

std::string paragraph(std::string_view label, const std::string& text) {
  return text.empty() ? "" : fmt::format("<p>{}{}</p>", label, html_text(text));
}

void add_incidents(Capture& capture, const incidents::Verdict& found, const RunStats& run) {
  const Incident& first = found.list.front();
  capture.rank = Rank::incident;
  capture.affected = first.affected.size();
  capture.incident_ns = saturated_difference(first.end_ns, first.start_ns);
  capture.headline =
      fmt::format("<p><b>{}</b> <time>{}</time>{}</p>", html_text(first.cause), incidents::period_text(first, run),
                  found.list.size() > 1 ? fmt::format(", and {} more", found.list.size() - 1) : "");
  capture.details = incident_list(found, run);
}

/// The percentiles of the summary's row lack the requests that got no response, and so a stall that has not ended.
void add_longest_wait(sheets::FieldTree& row, const Summary& summary) {
  if (!summary.timeline) return;
  std::int64_t longest_ns = 0;
  for (const auto& [address, broker] : summary.timeline->brokers)
    longest_ns =
        std::max({longest_ns, timeline::sum_of(broker.buckets).latency_max, timeline::sum_of(broker.waiting).max});
  if (longest_ns > 0) row.add("longestWaitMs", FieldType::milliseconds, static_cast<double>(longest_ns) / 1e6);
}

/// The folder that all names begin with, including its last separator.
std::string common_folder(const std::vector<Capture>& captures) {
  std::string common = captures.empty() ? "" : captures.front().row["capture"].text();
  for (const Capture& capture : captures) {
    const std::string name = capture.row["capture"].text();
    // The name of a folder may end in a separator, and something must remain of it.
    common.erase(std::ranges::mismatch(common, name.substr(0, name.size() - 1)).in1, common.end());
  }
  return common.substr(0, common.find_last_of("/\\") + 1);
}

struct NumberColumn {
  std::string_view name, title;
};
constexpr std::array<NumberColumn, 4> number_columns = {{{"errorResponses", "error responses"},
                                                         {"produceLatencyP99Ms", "Produce p99"},
                                                         {"longestWaitMs", "longest wait"},
                                                         {"producedRecords", "records produced"}}};

std::string number_cell(const sheets::FieldTree& cell) {
  if (cell.is_null()) return R"(<td class="n">-</td>)";
  const bool is_duration = cell.type == FieldType::milliseconds;
  return fmt::format(R"(<td class="n">{}</td>)",
                     is_duration ? human_interval(static_cast<std::int64_t>(std::min(cell.as<double>() * 1e6, 9e18)))
                                 : human_count(cell.as<std::uint64_t>()));
}

/// A capture as the page shows it.
struct Listed {
  const Capture* capture;
  std::string name;    ///< HTML.
  std::size_t number;  ///< Its row, from 1.
};

void write_table(const std::vector<Listed>& listed, Output& out) {
  out.write(R"(<div class="scroll captures"><table><thead><tr><th>Capture</th><th aria-sort="ascending">verdict</th>)"
            "<th>what happened</th><th>start</th>");
  for (const NumberColumn& column : number_columns) out.write(fmt::format(R"(<th class="n">{}</th>)", column.title));
  out.write("</tr></thead><tbody>\n");
  for (const auto& [capture, name, number] : listed) {
    const RankName& rank = name_of(capture->rank);
    out.write(
        fmt::format(R"(<tr id="capture-{0}"><td><details><summary>{1}</summary><div>{2}</div></details></td>)"
                    R"(<td data-sort="{0}" class="bold {3}">{4}</td><td><div class="cut">{5}</div></td><td>{6}</td>)",
                    number, name, capture->details, rank.colour, rank.verdict, capture->headline,
                    capture->row["judgedStart"].is_null() ? "-" : date_and_time(start_of(*capture))));
    for (const NumberColumn& column : number_columns) out.write(number_cell(capture->row[column.name]));
    out.write("</tr>\n");
  }
  out.write("</tbody></table></div>\n");
}

/// A bar for each capture. With `rate`, the column has counts, and otherwise milliseconds.
std::string bar_chart(const std::vector<Listed>& in_time_order, std::string_view title, std::string_view column,
                      bool rate) {
  // One burst would be the rate of a shorter capture, and dwarf all other bars.
  constexpr double least_seconds = 1;
  constexpr std::size_t most_labels = 6, least_slots = 24;
  std::vector<std::optional<double>> values;
  double top = 0;
  for (const Listed& item : in_time_order) {
    const sheets::FieldTree& row = item.capture->row;
    const double seconds =
        static_cast<double>(saturated_difference(row["judgedEnd"].as<std::int64_t>(), start_of(*item.capture))) / 1e9;
    std::optional<double> value = number_in(row[column]);
    if (rate) value = value && seconds >= least_seconds ? std::optional(*value / seconds) : std::nullopt;
    top = std::max(top, values.emplace_back(value).value_or(0));
  }
  if (std::ranges::none_of(values, [](const auto& value) { return value.has_value(); })) return {};
  top = top > 0 ? round_up(top) : 1;
  const double slot = 100.0 / static_cast<double>(values.size());
  const double width = std::min(slot * (values.size() > 200 ? 1 : 0.8), 100.0 / least_slots);
  std::string svg = y_axis(top, !rate);
  for (std::size_t i = 0; i < values.size(); ++i) {
    const auto& [capture, name, number] = in_time_order[i];
    const std::optional<double>& value = values[i];
    const double middle = slot * (static_cast<double>(i) + 0.5);
    const double height = value ? std::max(*value / top * plot_height, *value > 0 ? 2.0 : 0.5) : 4;
    svg += fmt::format(
        R"(<a href="#capture-{}"><rect class="{}" x="{:.2f}%" y="{:.1f}" width="{:.2f}%" height="{:.1f}"><title>{}: {}</title></rect></a>)",
        number, value ? name_of(capture->rank).colour : "c7", middle - width / 2,
        value ? plot_height - height : plot_height + 1, width, height, name,
        !value ? "not measured"
        : rate ? fmt::format("{:.{}f} a second", *value, *value < 10 ? 3 : 0)
               : fmt::format("{:.1f} ms", *value));
    const std::size_t apart = (values.size() + most_labels - 1) / most_labels;
    if (i % apart == apart / 2)
      svg += fmt::format(R"(<text class="x" x="{:.2f}%" y="{}">{}</text>)", middle, plot_height + 17,
                         date_and_time(start_of(*capture)));
  }
  return fmt::format(
      R"(<figure><figcaption><b>{0}</b></figcaption><svg class="plot" height="{1}" role="group" aria-label="{0}">{2}</svg></figure>)"
      "\n",
      title, plot_height + 20, svg);
}

void write_charts(std::vector<Listed> listed, Output& out) {
  std::erase_if(listed, [](const Listed& item) { return item.capture->row["judgedStart"].is_null(); });
  sort_rows(listed, {}, [](const Listed& item) { return start_of(*item.capture); });
  const std::string charts =
      bar_chart(listed, "Produce latency, p99", "produceLatencyP99Ms", false) +
      bar_chart(listed, "Longest wait for a response, without long polls", "longestWaitMs", false) +
      bar_chart(listed, "Error responses per second", "errorResponses", true) +
      bar_chart(listed, "Records produced per second", "producedRecords", true) +
      bar_chart(listed, "Records consumed per second", "consumedRecords", true);
  if (charts.empty()) return;
  out.write(
      "<section id=\"timeline\"><h2>In time order</h2>\n<p class=\"unseen\">Each bar is a capture, in the colour of "
      "its "
      "verdict. A grey mark below the axis means that the figure was not measured, or that the capture is too short "
      "for a rate.</p>\n" +
      charts + "</section>\n");
}

/// "2 with an incident, 12 without an incident"
std::string tally(const std::vector<Capture>& captures) {
  std::vector<std::string> parts;
  for (const RankName& rank : rank_names)
    if (const auto count = std::ranges::count_if(captures, [&](const Capture& c) { return &name_of(c.rank) == &rank; }))
      parts.push_back(fmt::format(R"(<b class="{}">{}</b> {})", rank.colour,
                                  human_count(static_cast<std::uint64_t>(count)), rank.counted));
  return fmt::format("{}", fmt::join(parts, ", "));
}

}  // namespace

Overview::Overview(RenderOptions options)
    : options_(std::move(options)), table_(*sheets::find_table(View::report, "summary"), *this, true) {}

void Overview::field(const ResultField& field) {
  std::visit(
      [&]<class T>(const T& value) {
        using Held = std::conditional_t<std::is_same_v<T, std::string_view>, std::string, T>;
        row_.add(field.name, field.type, Held(value));
      },
      field.value);
}

Status Overview::add(const Summary& summary) {
  std::vector<std::string> warnings;  // The row has them too.
  if (Status status = table_.add(summary, warnings); !status.ok()) return status;
  Capture& capture = captures_.emplace_back();
  capture.row = std::move(row_);
  add_longest_wait(capture.row, summary);
  const sheets::FieldTree& row = capture.row;
  const std::string doubt = row["doubt"].text();
  std::string not_seen = row["notSeen"].text();
  if (row["coverage"].text() != "unreadable") capture.rank = doubt.empty() ? Rank::unjudged : Rank::inconclusive;
  // The first sentence that says something is the headline.
  const auto say = [&capture](const std::string& sentence) {
    if (capture.headline.empty()) capture.headline = html_text(sentence);
    capture.details += paragraph("", sentence);
  };
  if (capture.rank != Rank::unreadable && summary.observations) {
    const incidents::Verdict found = incidents::list_events(summary);
    if (doubt.empty()) capture.rank = incidents::has_lint_errors(summary) ? Rank::lint_errors : Rank::calm;
    if (!found.list.empty()) add_incidents(capture, found, summary.run);
    say(incidents::unselected_text(found));
  }
  if (const std::string prefix = row["capture"].text() + ": "; not_seen.starts_with(prefix))
    not_seen.erase(0, prefix.size());
  if (capture.rank == Rank::unreadable) {
    say(not_seen);
    return {};
  }
  if (!doubt.empty()) say("Inconclusive: " + doubt + '.');
  for (const auto& [column, name] : {std::pair("errorFindings", "error"), {"warningFindings", "warning"}})
    if (const auto count = row[column].as<std::uint64_t>(); count > 0) say("Lint found " + plural(count, name) + '.');
  say(row["notJudged"].text());
  if (!not_seen.empty()) say("Not seen: " + not_seen);
  capture.details += fmt::format("<p>Its whole report: <code>kparse report{}</code></p>",
                                 html_text(shell_words(options_.lint_words) + capture_words({row["capture"].text()})));
  return {};
}

void Overview::add_unreadable(const std::string& name, const std::string& why) {
  table_.add_unreadable(name, why);
  captures_.push_back({.row = std::move(row_), .headline = html_text(why), .details = paragraph("", why)});
}

void Overview::write(Output& out, const std::vector<std::string>& not_read) const {
  const std::string folder = common_folder(captures_);
  std::vector<Listed> listed;
  listed.reserve(captures_.size());
  for (const Capture& capture : captures_)
    listed.push_back({&capture, html_text(capture.row["capture"].text().substr(folder.size())), 0});
  sort_rows(listed, {}, [](const Listed& item) {
    const Capture& capture = *item.capture;
    return std::tuple(capture.rank, -static_cast<std::int64_t>(capture.affected), -capture.incident_ns,
                      start_of(capture));
  });
  for (std::size_t i = 0; i < listed.size(); ++i) listed[i].number = i + 1;

  const std::string title = plural(captures_.size(), "capture") + (folder.empty() ? "" : " in " + html_text(folder));
  out.write(page_head(title) + "<body><header><h1>Kafka traffic in " + title + "</h1>\n");
  if (!options_.selection.empty())
    out.write(paragraph("Only the traffic selected by", shell_words(options_.selection)));
  out.write(paragraph("", std::string(options_.without_findings)) + "</header>\n<main>\n<section id=\"captures\">");
  out.write("<p class=\"summary\">" + tally(captures_) + "</p>\n");
  for (const std::string& sentence : not_read)
    out.write(paragraph(R"(<b class="yellow">Not read:</b> )", sentence + '.'));
  out.write(
      "<p class=\"unseen\">The worst comes first: by verdict, and then by how many clients its first incident "
      "affected. "
      "Click a name for its details, or a heading to sort.</p>\n");
  write_table(listed, out);
  out.write("</section>\n");
  write_charts(std::move(listed), out);
  out.write(page_end());
}

}  // namespace kparse::analysis::html
