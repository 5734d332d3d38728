// SPDX-License-Identifier: MIT
#include <algorithm>
#include <functional>
#include <limits>

#include "analysis/common/most_important.h"
#include "analysis/common/phrases.h"
#include "analysis/render/human.h"
#include "analysis/trace/ways.h"
#include "analysis/trace/trace_out.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::trace {
namespace {

constexpr std::size_t ranked_rows_shown = 20, records_shown_of_mark = 10;

std::string name(const Actor& a) {
  std::string text = a.who.client_id_null ? "(no client id)" : printable(a.who.client_id);
  return a.who.address.empty() ? text : format_text("{} at {}", text, printable(a.who.address));
}

std::string duration(const Histogram& h, unsigned percent) {
  if (h.count() == 0) return "–";
  const std::int64_t ns = h.percentile(percent);
  return ns < 0 ? "-" + human_duration(-ns) : human_interval(ns);
}

void print_cut(Page& page, std::size_t more, std::string_view how_to_see) {
  if (more > 0) page.line(2, Style::dim, format_text("… {} more ({})", human_count(more), how_to_see));
}

constexpr std::string_view how_to_see_rows = "--topic selects; --list --limit 0 shows every row";

void print_delays(Page& page, const TraceSeen& seen, bool all) {
  if (seen.delays.empty()) return;
  page.heading(styled(Style::bold, "Delay from Produce request to Fetch response") +
               (seen.delays.size() > 1 ? ", longest first" : ""));
  std::vector<const Delay*> rows;
  for (const Delay& d : seen.delays) rows.push_back(&d);
  sort_rows(rows, std::greater(), [](const Delay* d) {
    return std::pair(d->ns.count() == 0 ? std::numeric_limits<std::int64_t>::min() : d->ns.max(), d->records);
  });
  if (!all) rows.resize(std::min(rows.size(), ranked_rows_shown));
  compose_delay_table(page, seen, rows);
  print_cut(page, seen.delays.size() - rows.size(), how_to_see_rows);
  page.blank();
}

void print_topics(Page& page, const TraceSeen& seen, bool all) {
  if (seen.topics.empty()) {
    page.line(0, "No records were found.");
    return;
  }
  page.heading(styled(Style::bold, "Trace context in headers"));
  Table table({{"topic"},
                    {"produced", Align::right},
                    {"fetched", Align::right},
                    {"with context", Align::right},
                    {"valid", Align::right}});
  const auto side_of = [](const TopicShare& t) { return t.written.records > 0 ? t.written : t.read; };
  std::vector<std::pair<TopicNumber, TopicShare>> rows(seen.topics.begin(), seen.topics.end());
  sort_rows(rows, std::greater(), [&](const auto& row) {
    const TopicShare::Side s = side_of(row.second);
    return std::pair(s.with_context - s.valid, s.records);
  });
  if (!all) rows.resize(std::min(rows.size(), ranked_rows_shown));
  for (const auto& [n, t] : rows) {
    const TopicShare::Side s = side_of(t);
    table.row({printable(seen.names.label(n).shown()), t.written.records ? human_count(t.written.records) : "–",
               t.read.records ? human_count(t.read.records) : "–", human_share(s.with_context, s.records),
               seen.redacted ? "redacted" : human_share(s.valid, s.records)});
  }
  page.table(table, 2);
  print_cut(page, seen.topics.size() - rows.size(), how_to_see_rows);
}

/// Negative if it cannot be measured.
std::int64_t delay_of_read(const Way& w, const Read& r) {
  return w.written && w.written->whole && r.whole && r.delivered() ? r.at.time_ns - w.written->at.time_ns : -1;
}

std::int64_t longest_delay(const Way& w) {
  std::int64_t ns = -1;
  for (const Read* r : w.read) ns = std::max(ns, delay_of_read(w, *r));
  return ns;
}

void print_record(Page& page, const TraceSeen& seen, const Way& w, std::size_t indent) {
  page.line(indent, "{}-{} offset {}", printable(seen.names.label(w.partition.topic).shown()), w.partition.partition,
            w.offset);
  if (w.written) {
    page.line(indent + 2, "produced {} by {}, packet {}, {}", human_time(w.written->at.time_ns),
              name(seen.actors[w.written->actor]), w.written->first.packet, name_of(w.written->fate));
  } else {
    page.line(indent + 2, Style::dim, "produced: not in the capture");
  }
  for (const Read* r : w.read) {
    const Actor& a = seen.actors[r->actor];
    const std::int64_t ns = delay_of_read(w, *r);
    page.line(indent + 2, "fetched  {} by {}{}, packet {}, {}{}", human_time(r->at.time_ns), name(a),
              a.group.empty() ? "" : ", group " + printable(a.group), r->first.packet, name_of(r->fate),
              ns >= 0 ? ", delay " + human_interval(ns) : "");
  }
}

void print_end_of_list(Page& page, const TraceSeen& seen, bool any_listed, std::uint64_t left_out) {
  if (left_out > 0) {
    page.line(0, Style::dim, format_text("… {} more records (raise --limit)", human_count(left_out)));
  } else if (!any_listed) {
    page.line(0, "No matching record {}.", seen.failed + seen.without_offset > 0 ? "has an offset" : "was found");
  }
}

void print_list(Page& page, const TraceSeen& seen, const Selection& show) {
  bool any = false;
  const std::uint64_t left_out = each_listed(seen, show, [&](const Way& w, std::int64_t /*mark*/) {
    any = true;
    print_record(page, seen, w, 0);
  });
  print_end_of_list(page, seen, any, left_out);
}

/// The records of one key or trace id.
struct MarkedRecords {
  std::size_t mark = 0;
  std::vector<Way> records;
  std::uint64_t fetched = 0;
  std::int64_t longest_ns = -1;
};

/// Longest delay first. --limit applies only after the ranking, so that it cannot hide the slowest.
std::vector<MarkedRecords> ranked_marks(const TraceSeen& seen, Selection show) {
  show.most = std::numeric_limits<std::uint64_t>::max();
  std::vector<MarkedRecords> marks;
  each_listed(seen, show, [&](Way w, std::int64_t mark) {
    const auto number = static_cast<std::size_t>(mark);
    if (marks.empty() || marks.back().mark != number) marks.emplace_back().mark = number;
    MarkedRecords& m = marks.back();
    m.fetched += std::ranges::any_of(w.read, &Read::delivered) ? 1 : 0;
    m.longest_ns = std::max(m.longest_ns, longest_delay(w));
    m.records.push_back(std::move(w));
  });
  sort_rows(marks, std::greater(), &MarkedRecords::longest_ns);
  return marks;
}

void print_mark_overview(Page& page, const TraceSeen& seen, const std::vector<MarkedRecords>& marks, std::size_t total) {
  page.heading(styled(Style::bold, format_text("{} keys or trace ids, longest delay first", human_count(total))));
  Table table({{"key or trace id", Align::left, 60},
               {"records", Align::right},
               {"fetched", Align::right},
               {"longest delay", Align::right}});
  for (const MarkedRecords& m : marks)
    table.row({printable(seen.marks[m.mark]), human_count(m.records.size()), human_count(m.fetched),
               m.longest_ns < 0 ? "–" : human_interval(m.longest_ns)});
  page.table(table, 2);
  print_cut(page, total - marks.size(), "--key or --trace-id selects one; --list shows all");
  page.blank();
}

void print_marks(Page& page, const TraceSeen& seen, const Selection& show, bool all) {
  std::vector<MarkedRecords> marks = ranked_marks(seen, show);
  const std::size_t total = marks.size();
  if (!all) marks.resize(std::min(total, ranked_rows_shown));
  if (total > 1) print_mark_overview(page, seen, marks, total);
  std::uint64_t listed = 0, left_out = 0;
  for (const MarkedRecords& m : marks) {
    const std::size_t wanted = all || total == 1 ? m.records.size() : std::min(m.records.size(), records_shown_of_mark);
    const std::size_t shown = std::min<std::uint64_t>(wanted, show.most - listed);
    if (shown < wanted) left_out += m.records.size() - shown;
    if (shown == 0) continue;
    if (listed > 0) page.blank();
    listed += shown;
    page.heading(styled(Style::bold, printable(seen.marks[m.mark])));
    for (const std::size_t i : most_important(m.records, shown, longest_delay)) print_record(page, seen, m.records[i], 2);
    if (shown == wanted) print_cut(page, m.records.size() - shown, "see --list");
  }
  print_end_of_list(page, seen, listed > 0, left_out);
}

}  // namespace

void compose_delay_table(Page& page, const TraceSeen& seen,
                       const std::vector<const Delay*>& rows) {
  Table table({{"topic"},
                    {"group"},
                    key_column("consumer"),
                    {"fetched", Align::right},
                    {"measured", Align::right},
                    {"p50", Align::right},
                    related_column("p90"),
                    related_column("p99"),
                    related_column("max")});
  for (const Delay* row : rows) {
    const Delay& d = *row;
    const Actor& a = seen.actors[d.actor];
    table.row({printable(seen.names.label(d.topic).shown()),
               a.group.empty() ? (a.several_groups ? "several" : "–") : printable(a.group), name(a),
               human_count(d.records), d.matched ? human_count(d.matched) : "–", duration(d.ns, 50), duration(d.ns, 90),
               duration(d.ns, 99), d.ns.count() == 0 ? "–" : human_interval(std::max<std::int64_t>(0, d.ns.max()))});
  }
  page.table(table, 2);
}

void compose(Page& page, const TraceSeen& seen, const Selection& show, bool list) {
  page.section("trace");
  // Records that were asked for by key, trace id or offset come before the tables.
  const bool records_first = seen.grouped || show.offset >= 0 || !show.offsets.empty();
  if (records_first) {
    seen.grouped ? print_marks(page, seen, show, list) : print_list(page, seen, show);
    if (!seen.topics.empty()) page.blank();
  }
  print_delays(page, seen, list);
  if (!records_first || !seen.topics.empty()) print_topics(page, seen, list);
  if (list && !records_first) {
    page.blank();
    print_list(page, seen, show);
  }
  if (seen.failed > 0) {
    page.blank();
    page.line(0, "Brokers responded with an error to {}; kparse records shows the errors.", plural(seen.failed, "record"));
  }
  if (seen.without_offset > 0) {
    page.blank();
    page.line(0, "{} without an offset: {}the response is not in the capture, or acks=0 was used.",
              plural(seen.without_offset, "produced record"),
              beyond_budget(seen.limits).empty() ? "" : "a table was full, ");
  }
  compose_limits(page, seen.limits);
}

}  // namespace kparse::analysis::trace
