// SPDX-License-Identifier: MIT
#include "analysis/html/overview_page.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "analysis/html/axis.h"
#include "analysis/html/html_report.h"
#include "analysis/html/sections.h"
#include "analysis/render/html.h"
#include "analysis/render/human.h"
#include "analysis/render/shell.h"
#include "base/support/format.h"
#include "base/support/saturate.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::html {
namespace {

using overview::Capture;
using overview::Listed;
using overview::Rank;

/// No rank is green, because a capture cannot show that all is well.
std::string_view colour_of(Rank rank) {
  if (rank == Rank::failure) return "red";
  return rank < Rank::unchecked ? "yellow" : "dim";
}

std::optional<double> number_in(const sheets::FieldTree& cell) {
  if (cell.is_null()) return std::nullopt;
  return cell.as<double>() + static_cast<double>(cell.as<std::uint64_t>());
}

std::string paragraph(std::string_view label, const std::string& text) {
  return text.empty() ? "" : format_text("<p>{}{}</p>", label, html_text(text));
}

struct NumberColumn {
  std::string_view name, title;
};
constexpr std::array<NumberColumn, 5> number_columns = {{{"packets", "packets"},
                                                         {"errorResponses", "error responses"},
                                                         {"produceLatencyP99Ms", "Produce p99"},
                                                         {"longestWaitMs", "longest wait"},
                                                         {"producedRecords", "records produced"}}};

std::string details_of(const Capture& capture, const RenderOptions& options) {
  if (capture.rank == Rank::unreadable) return paragraph("", capture.remark);
  std::string html;
  for (const overview::FailureLine& line : capture.failures)
    html += format_text(R"(<li class="failure"><div class="line">{}</div></li>)",
                        event_heading(true, line.period, line.kind, line.sentence));
  if (!html.empty()) html = R"(<ol class="events">)" + html + "</ol>";
  if (const std::size_t more = capture.failure_count - capture.failures.size(); more > 0)
    html += paragraph("", format_text("Its report has {}.", plural(more, "more failure")));
  for (const std::string& caveat : capture.caveats) html += paragraph("", caveat);
  html += paragraph("", capture.row["notJudged"].text());
  for (const auto& [column, name] : {std::pair("errorFindings", "error"), {"warningFindings", "warning"}})
    if (const auto count = capture.row[column].as<std::uint64_t>(); count > 0)
      html += paragraph("", "Lint found " + plural(count, name) + '.');
  return html +
         format_text("<p>Its whole report: <code>kparse report{}</code></p>",
                     html_text(shell_words(options.lint_words) + capture_words({capture.row["capture"].text()})));
}

/// Each capture is a <tbody>. The style sheet shows its second row while the <details> in its first is open.
void write_table(const std::vector<Listed>& listed, const RenderOptions& options, Output& out) {
  out.write(R"(<table class="captures"><thead><tr><th>Capture</th><th aria-sort="ascending">result</th>)"
            "<th>what happened</th><th>start</th>");
  for (const NumberColumn& column : number_columns) out.write(format_text(R"(<th class="n">{}</th>)", column.title));
  out.write("</tr></thead>\n");
  for (const auto& [capture, name, number] : listed) {
    out.write(format_text(R"(<tbody id="capture-{0}"><tr><td><details><summary>{1}</summary></details></td>)"
                          R"(<td data-sort="{0}" class="bold {2}">{3}</td><td class="remark">{4}</td><td>{5}</td>)",
                          number, html_text(name), colour_of(capture->rank), overview::name_of(capture->rank),
                          html_text(capture->remark), capture->start_text()));
    for (const NumberColumn& column : number_columns)
      out.write(format_text(R"(<td class="n" data-title="{}">{}</td>)", column.title, capture->figure(column.name)));
    out.write(format_text("</tr><tr class=\"more\"><td colspan=\"{}\">{}</td></tr></tbody>\n",
                          4 + number_columns.size(), details_of(*capture, options)));
  }
  out.write("</table>\n");
}

/// A bar for each capture. With `rate`, the column has counts, and otherwise milliseconds.
std::string bar_chart(const std::vector<Listed>& in_time_order, std::string_view title, std::string_view column,
                      bool rate) {
  // One burst would be the rate of a shorter capture, and dwarf all other bars.
  constexpr double least_seconds = 1;
  constexpr std::size_t least_slots = 24;
  std::vector<std::optional<double>> values;
  double top = 0;
  for (const Listed& item : in_time_order) {
    const sheets::FieldTree& row = item.capture->row;
    const double seconds =
        static_cast<double>(saturated_difference(row["judgedEnd"].as<std::int64_t>(), item.capture->start_ns())) / 1e9;
    std::optional<double> value = number_in(row[column]);
    if (rate) value = value && seconds >= least_seconds ? std::optional(*value / seconds) : std::nullopt;
    top = std::max(top, values.emplace_back(value).value_or(0));
  }
  if (std::ranges::none_of(values, [](const auto& value) { return value.has_value(); })) return {};
  top = top > 0 ? round_up(top) : 1;
  const double slot = 100.0 / static_cast<double>(values.size());
  const double width = std::min(slot * (values.size() > 200 ? 1 : 0.8), 100.0 / least_slots);
  std::string svg = y_axis(top, !rate);
  std::vector<AxisLabel> labels;
  for (std::size_t i = 0; i < values.size(); ++i) {
    const auto& [capture, name, number] = in_time_order[i];
    const std::optional<double>& value = values[i];
    const double middle = slot * (static_cast<double>(i) + 0.5);
    const double height = value ? std::max(*value / top * plot_height, *value > 0 ? 2.0 : 0.5) : 4;
    const std::string_view colour = capture->rank < Rank::unchecked ? colour_of(capture->rank) : "c0";
    // The table has the same figures, so the keyboard skips the bars.
    svg += format_text(
        R"(<a href="#capture-{}" tabindex="-1"><rect class="{}" x="{:.2f}%" y="{:.1f}" width="{:.2f}%" height="{:.1f}"><title>{}: {}</title></rect></a>)",
        number, value ? colour : "c7", middle - width / 2, value ? plot_height - height : plot_height + 1, width,
        height, html_text(name),
        !value ? "not measured"
        : rate ? format_text("{:.{}f} a second", *value, *value < 10 ? 3 : 0)
               : format_text("{:.1f} ms", *value));
    labels.push_back({middle, capture->start_text().substr(5, 11)});
  }
  svg += x_axis(labels, plot_height + 17);
  return format_text(
      R"(<figure><figcaption><b>{0}</b></figcaption><svg class="plot" height="{1}" role="group" aria-label="{0}">{2}</svg></figure>)"
      "\n",
      title, plot_height + 20, svg);
}

void write_charts(std::vector<Listed> listed, Output& out) {
  std::erase_if(listed, [](const Listed& item) { return item.capture->row["judgedStart"].is_null(); });
  sort_rows(listed, {}, [](const Listed& item) { return item.capture->start_ns(); });
  const std::string charts =
      bar_chart(listed, "Produce latency, p99", "produceLatencyP99Ms", false) +
      bar_chart(listed, "Longest wait for a response, without long polls", "longestWaitMs", false) +
      bar_chart(listed, "Error responses per second", "errorResponses", true) +
      bar_chart(listed, "Records produced per second", "producedRecords", true) +
      bar_chart(listed, "Records consumed per second", "consumedRecords", true);
  if (charts.empty()) return;
  out.write(
      "<section id=\"timeline\"><h2>In time order</h2>\n<p class=\"unseen\">Each bar leads to its capture, and is red "
      "if that has a failure. A grey mark below the axis means that the figure was not measured, or that the capture "
      "is too short for a rate.</p>\n" +
      charts + "</section>\n");
}

}  // namespace

void write_overview(const overview::Overview& all, Output& out) {
  const RenderOptions& options = all.options();
  const std::string title = html_text(all.title());
  out.write(page_head(title) + "<body><header><h1>Kafka traffic in " + title + "</h1>\n");
  if (!options.selection.empty()) out.write(paragraph("Only the traffic selected by", shell_words(options.selection)));
  out.write(paragraph("", std::string(options.without_findings)) + "</header>\n<main>\n<section id=\"captures\">");
  out.write("<p class=\"summary\">" + all.tally() + "</p>\n");
  for (const std::string& sentence : all.not_read())
    out.write(paragraph(R"(<b class="yellow">Not read:</b> )", sentence));
  out.write("<p class=\"unseen\">The worst comes first. Click a name for its details, or a heading to sort.</p>\n");
  std::vector<Listed> listed = all.worst_first();
  write_table(listed, options, out);
  out.write("</section>\n");
  write_charts(std::move(listed), out);
  out.write(page_end());
}

}  // namespace kparse::analysis::html
