// SPDX-License-Identifier: MIT
#include "top/layout.h"

#include <algorithm>
#include <utility>

#include "analysis/render/human.h"
#include "analysis/render/reflow.h"
#include "base/support/format.h"

namespace kparse::top {
namespace {

constexpr std::size_t label_width = 13;
constexpr std::size_t column_gap = 2;
/// Columns of figures are left out before names and errors get less room than this.
constexpr std::size_t least_name_width = 16, least_error_width = 16;

std::string blanks(std::size_t count) { return std::string(count, ' '); }

std::string padding_for(std::string_view text, std::size_t width) {
  return blanks(width - std::min(width, width_of(text)));
}

std::string row_name(const Row& row, By by) {
  if (row.key.kind == RowKey::Kind::other) return "(other)";
  if (row.key.name.empty()) return by == By::client ? "(no client id)" : "(no name)";
  const std::string& name = row.with_cluster.empty() ? row.key.name : row.with_cluster;
  if (row.key.kind == RowKey::Kind::topic_id) return "id " + name;
  if (row.inferred) return printable(name) + " (inferred)";
  return printable(name) + (row.broker_id ? format_text(" #{}", *row.broker_id) : "");
}

std::string row_suffix(const Row& row) {
  return row.key.traffic == Traffic::application ? "" : format_text(" ({})", traffic_names[place(row.key.traffic)]);
}

/// A long name is cut in front of its suffix, so that replication never looks like an application.
std::string name_cell(const Row& row, By by, std::size_t width) {
  std::string name = row_name(row, by);
  std::string suffix = row_suffix(row);
  if (!suffix.empty() && width_of(name) + suffix.size() > width)
    suffix = row.key.traffic == Traffic::replication ? " (repl)" : " (ctrl)";
  // Of a broker, the id says more than the start of its address.
  if (const std::size_t id = row.broker_id ? name.rfind(" #") : std::string::npos; id != std::string::npos) {
    suffix.insert(0, name, id);
    name.resize(id);
  }
  return cut_to(name, width - std::min(width, suffix.size())) + suffix;
}

struct TableShape {
  std::size_t name = 0, error = 0;  ///< Widths. A table without errors has no column for them.
  std::vector<Figure> figures;

  [[nodiscard]] std::size_t width_of_figures() const noexcept {
    std::size_t sum = error > 0 ? column_gap : 0;
    for (const Figure& figure : figures) sum += column_gap + figure.width;
    return sum;
  }

  void fit(std::size_t width, Sort sort) {
    const std::size_t least_name = std::min(name, least_name_width), least_error = std::min(error, least_error_width);
    while (figures.size() > 1 && width_of_figures() + least_name + least_error > width) {
      const auto rank = [sort](const Figure& figure) { return figure.sort == sort ? -1 : figure.expendable; };
      const int worst = rank(*std::ranges::max_element(figures, {}, rank));
      std::erase_if(figures, [&](const Figure& figure) { return rank(figure) == worst; });
    }
    const std::size_t room = width - std::min(width, width_of_figures());
    error = std::min(error, room - std::min(room, least_name));
    name = std::max<std::size_t>(1, std::min(name, room - error));
  }
};

}  // namespace

std::string cut_to(std::string_view text, std::size_t width) {
  if (width_of(text) <= width) return std::string(text);
  if (width == 0) return "";
  std::size_t end = 0;
  bool painted = false;
  for (std::size_t used = 0; end < text.size();) {
    std::size_t next = end + 1;
    if (text[end] == '\x1b') {
      next = std::min(text.find('m', end), text.size() - 1) + 1;
      painted = true;
    }
    while (next < text.size() && (static_cast<unsigned char>(text[next]) & 0xc0) == 0x80) ++next;
    used += width_of(text.substr(end, next - end));
    if (used >= width) break;
    end = next;
  }
  return format_text("{}…{}", text.substr(0, end), painted ? "\x1b[0m" : "");
}

std::string Layout::heading() const {
  return format_text("{} UTC  last {}  {}", paint_(Style::bold, human_time(sample_.time_ns)),
                     human_duration(sample_.span_ns), plural(sample_.connections, "connection"));
}

void Layout::add_items(Lines& lines, std::string_view label, const std::vector<std::string>& items) const {
  std::string line = paint_(Style::bold, label) + padding_for(label, label_width) + items.front();
  for (std::size_t i = 1; i < items.size(); ++i) {
    if (width_ > 0 && width_of(line) + column_gap + width_of(items[i]) > width_) {
      lines.push_back(std::exchange(line, blanks(label_width) + items[i]));
    } else {
      line += blanks(column_gap) + items[i];
    }
  }
  lines.push_back(std::move(line));
}

Lines Layout::totals() const {
  constexpr std::array<std::string_view, traffic_names.size()> labels = {"Applications", "Replication", "Controllers"};
  const auto flow = [this](std::string_view verb, std::uint64_t bytes, std::uint64_t records) {
    return format_text("{} {}/s, {} rec/s", verb, byte_rate_text(sample_.rate(bytes)),
                       rate_text(sample_.rate(records)));
  };
  Lines lines;
  for (const Row& total : sample_.totals) {
    const bool application = total.key.traffic == Traffic::application;
    if (!application && !total.active) continue;
    const Counts& counts = total.counts;
    std::vector<std::string> items = {
        rate_text(sample_.rate(counts.requests)) + " req/s",
        paint_(counts.errors > 0 ? Style::red : Style::plain, rate_text(sample_.rate(counts.errors)) + " err/s")};
    if (application || counts.produced_bytes > 0)
      items.push_back(flow("produced", counts.produced_bytes, counts.produced_records));
    if (application || counts.fetched_bytes > 0)
      items.push_back(flow("fetched", counts.fetched_bytes, counts.fetched_records));
    if (application && total.p50_ns && total.p99_ns)
      items.push_back(format_text("p50 {}, p99 {}", human_interval(*total.p50_ns), human_interval(*total.p99_ns)));
    add_items(lines, labels[place(total.key.traffic)], items);
  }
  return lines;
}

Lines Layout::wrap_entries(const Lines& entries, std::size_t limit) const {
  if (width_ <= label_width || entries.empty() || limit == 0) return limit == 0 ? Lines() : entries;
  const std::size_t shown = std::min(entries.size(), entries.size() > limit && limit > 1 ? limit - 1 : limit);
  const std::size_t lines_each = std::max<std::size_t>(1, limit / entries.size());
  Lines lines;
  for (std::size_t i = 0; i < shown; ++i) {
    const Lines parts = reflow(entries[i], width_, width_ - label_width);
    for (std::size_t part = 0; part < parts.size(); ++part) {
      if (part < lines_each) {
        lines.push_back(blanks(part == 0 ? 0 : label_width) + parts[part]);
      } else {
        lines.back() += " " + parts[part];  // The screen cuts the line, and shows that it did.
      }
    }
  }
  if (shown < entries.size() && lines.size() < limit)
    lines.push_back(format_text("{}and {} more", blanks(label_width), entries.size() - shown));
  return lines;
}

Lines Layout::not_seen(std::size_t limit) const {
  Lines entries;
  for (const NotSeen& entry : sample_.not_seen)
    entries.push_back(paint_(Style::yellow, "Not seen") + padding_for("Not seen", label_width) + entry.message);
  return wrap_entries(entries, limit);
}

Lines Layout::incidents(std::size_t limit) const {
  Lines entries;
  for (const Incident& incident : sample_.incidents.list) {
    const std::string_view label = incident.ongoing ? "Incident" : "Recent";
    const auto clock = [](std::int64_t ns) { return human_time(ns).substr(11, 8); };
    const std::string period = incident.ongoing
                                   ? "since " + clock(incident.start_ns)
                                   : format_text("{}–{}", clock(incident.start_ns), clock(incident.end_ns));
    entries.push_back(format_text("{}{}{} {}: {}", paint_(incident.ongoing ? Style::red : Style::yellow, label),
                                  padding_for(label, label_width), paint_(Style::bold, incident.cause), period,
                                  printable(incident.summary)));
  }
  if (!entries.empty() && !sample_.inferred.names.empty()) entries.push_back(printable(sample_.inferred.note()));
  return wrap_entries(entries, limit);
}

Lines Layout::table(const Arrangement& how, std::span<const Row* const> rows) const {
  const auto title = [&how](std::string_view text, std::optional<Sort> sort) {
    const bool rising = (how.sort == Sort::name) != how.reverse;
    return format_text("{}{}", text, sort != how.sort ? "" : (rising ? "↑" : "↓"));
  };
  constexpr std::string_view error_title = "last error";
  const std::string name_title = title(by_names[place(how.by)], Sort::name);
  TableShape shape{.name = width_of(name_title), .figures = figures_of(how.by)};
  for (const Row* row : rows) {
    shape.name = std::max(shape.name, width_of(row_name(*row, how.by) + row_suffix(*row)));
    if (row->counts.last_error != 0)
      shape.error = std::max({shape.error, error_title.size(), error_text(row->counts.last_error).size()});
    for (Figure& figure : shape.figures) figure.width = std::max(figure.width, width_of(figure.text(sample_, *row)));
  }
  if (width_ > 0) shape.fit(width_, how.sort);

  const auto line = [&shape](const std::string& name, const auto& cell, const std::string& error) {
    std::string text = name + padding_for(name, shape.name);
    for (const Figure& figure : shape.figures) {
      const std::string value = cell(figure);
      text += padding_for(value, column_gap + figure.width) + value;
    }
    return shape.error == 0 || error.empty() ? text : text + blanks(column_gap) + cut_to(error, shape.error);
  };
  const auto figure_title = [&](const Figure& figure) { return title(figure.title, figure.sort); };
  Lines lines = {paint_(Style::bold, line(name_title, figure_title, std::string(error_title)))};
  for (const Row* row : rows) {
    const auto cell = [&](const Figure& figure) { return figure.text(sample_, *row); };
    const bool quiet = !row->active || row->key.traffic != Traffic::application;
    const Style style = row->counts.errors > 0 ? Style::red : (quiet ? Style::dim : Style::plain);
    lines.push_back(paint_(style, line(name_cell(*row, how.by, shape.name), cell, error_text(row->counts.last_error))));
  }
  return lines;
}

}  // namespace kparse::top
