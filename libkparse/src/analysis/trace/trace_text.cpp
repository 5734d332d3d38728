// SPDX-License-Identifier: MIT
#include <algorithm>

#include <fmt/format.h>

#include "analysis/common/phrases.h"
#include "render/human.h"
#include "analysis/trace/ways.h"
#include "analysis/trace/trace_out.h"

namespace kparse::analysis::trace {
namespace {

std::string name(const Actor& a) {
  std::string text = a.who.client_id_null ? "(no client id)" : printable(a.who.client_id);
  return fmt::format("{} at {}", text, printable(a.who.address));
}

std::string duration(const Histogram& h, unsigned percent) {
  if (h.count() == 0) return "–";
  const std::int64_t ns = h.percentile(percent);
  return ns < 0 ? "-" + human_duration(-ns) : human_interval(ns);
}

void print_delays(Page& page, const TraceSeen& seen) {
  if (seen.delays.empty()) return;
  page.heading(styled(Style::bold, "Delay from Produce request to Fetch response"));
  std::vector<const Delay*> rows;
  for (const Delay& d : seen.delays) rows.push_back(&d);
  compose_delay_table(page, seen, rows);
}

void print_topics(Page& page, const TraceSeen& seen) {
  if (seen.topics.empty()) {
    page.line(0, "No records were found.");
    return;
  }
  page.title("Trace context in headers");
  Table table({{"topic"},
                    {"produced", Align::right},
                    {"fetched", Align::right},
                    {"with context", Align::right},
                    {"valid", Align::right}});
  for (const auto& [n, t] : seen.topics) {
    const TopicShare::Side& s = t.written.records > 0 ? t.written : t.read;
    table.row({printable(seen.names.label(n).shown()), t.written.records ? human_count(t.written.records) : "–",
               t.read.records ? human_count(t.read.records) : "–", human_share(s.with_context, s.records),
               human_share(s.valid, s.records)});
  }
  page.table(table, 2);
}

void print_list(Page& page, const TraceSeen& seen, const Selection& show) {
  std::int64_t last = -1;
  bool first = true;
  const std::uint64_t left_out = each_listed(seen, show, [&](const Way& w, std::int64_t mark) {
    if (seen.grouped && (first || mark != last)) {
      if (!first) page.blank();
      page.heading(styled(Style::bold, printable(seen.marks[static_cast<std::size_t>(mark)])));
    }
    first = false;
    last = mark;
    page.line(seen.grouped ? 2 : 0, "{}-{} offset {}", printable(seen.names.label(w.partition.topic).shown()),
              w.partition.partition, w.offset);
    const std::size_t indent = seen.grouped ? 4 : 2;
    if (w.written) {
      page.line(indent, "produced {} by {}, packet {}", human_time(w.written->at.time_ns),
                name(seen.actors[w.written->actor]), w.written->first.packet);
    } else {
      page.line(indent, Style::dim, "produced: not in the capture");
    }
    for (const Read* r : w.read) {
      const Actor& a = seen.actors[r->actor];
      const std::int64_t ns = w.written && w.written->whole && r->whole ? r->at.time_ns - w.written->at.time_ns : -1;
      page.line(indent, "fetched  {} by {}{}, packet {}{}", human_time(r->at.time_ns), name(a),
                a.group.empty() ? "" : ", group " + printable(a.group), r->first.packet,
                ns >= 0 ? ", delay " + human_interval(ns) : "");
    }
  });
  if (left_out > 0)
    page.line(0, Style::dim, fmt::format("… {} more records (raise --limit)", human_count(left_out)));
  if (first) page.line(0, "No matching record was found.");
  page.blank();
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
  if (list || seen.grouped || show.offset >= 0) print_list(page, seen, show);
  print_delays(page, seen);
  print_topics(page, seen);
  if (seen.failed > 0) {
    page.blank();
    page.line(0, "Brokers rejected {}.", plural(seen.failed, "record"));
  }
  if (seen.without_offset > 0) {
    page.blank();
    page.line(0, "{} without an offset: the response is not in the capture, or acks=0 was used.",
              plural(seen.without_offset, "produced record"));
  }
  compose_limits(page, seen.limits);
}

}  // namespace kparse::analysis::trace
