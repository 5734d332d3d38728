// SPDX-License-Identifier: MIT
#include <algorithm>

#include "analysis/trace/trace_out.h"
#include "analysis/trace/ways.h"

namespace kparse::analysis::trace {
namespace {

void describe_host(Fields& f, const Actor& actor) {
  f.client_id("client", actor.who);
  f.text_or_null("host", actor.who.address);
}

void describe_reader(Fields& f, const Actor& actor) {
  f.text_or_null("group", actor.group);
  describe_host(f, actor);
}

// JSON (trace, trace): `mark` is the record's key or trace id. `produced` is null if the Produce request was not
// captured, and its `complete` is false if only a part of the request was captured. Each copy has its
// [`fate`](../record-headers.md#fates). Those that were refused, produced again, or fetched
// before the fetch offset are left out.
void describe_way(Fields& f, const TraceSeen& seen, const Way& way, std::int64_t mark) {
  f.partition(way.partition, seen.names);
  f.integer("offset", way.offset);
  if (mark >= 0) f.text("mark", seen.marks[static_cast<std::size_t>(mark)]);
  const Written* const written = way.written;
  if (written == nullptr) {
    f.text_or_null("produced", {});
  } else {
    f.object("produced", [&] {
      describe_host(f, seen.actors[written->actor]);
      f.place(written->first, written->at);
      f.text("fate", name_of(written->fate));
      f.duration("answeredMs", std::max(written->answered_ns, written->at.time_ns) - written->at.time_ns,
                 written->answered_ns >= 0);
      if (!written->whole) f.flag("complete", false);
    });
  }
  f.rows("fetched", way.read, [&](const Read* read) {
    describe_reader(f, seen.actors[read->actor]);
    f.place(read->first, read->at);
    const bool timed = written != nullptr && written->whole && read->whole && read->delivered();
    f.duration("delayMs", timed ? read->at.time_ns - written->at.time_ns : 0, timed);
    f.text("fate", name_of(read->fate));
    if (read->shared) f.add("acquired", FieldType::boolean, read->acquired == true, read->acquired.has_value());
  });
}

void describe_share(Fields& f, const TopicShare& share, bool redacted) {
  const auto side = [&](std::string_view name, const TopicShare::Side& s) {
    f.object(name, [&] {
      f.count("records", s.records);
      f.count("withTraceContext", s.with_context);
      f.count("validTraceContext", s.valid, !redacted);
    });
  };
  side("produced", share.written);
  side("fetched", share.read);
  const TopicShare::Side& s = share.written.records > 0 ? share.written : share.read;
  f.add("validShare", FieldType::number,
        static_cast<double>(s.valid) / static_cast<double>(std::max<std::uint64_t>(s.records, 1)),
        s.records > 0 && !redacted);
}

}  // namespace

void describe_delay(Fields& f, const Delay& delay) {
  f.percentiles("delayMs", delay.ns, [](double ns) { return ns / 1e6; });
}

// JSON (trace): `withoutOffset` and `refused` count produced records that cannot be followed, because their offset is
// unknown or the broker refused them.
// JSON (trace, delays): `matched` counts fetched records whose Produce request was also captured.
void describe(Fields& f, const TraceSeen& seen, const Selection& selection) {
  std::vector<TableLimit> limits = seen.limits;
  f.nest("trace", Nesting::stream, [&] {
    const std::uint64_t left_out = each_listed(seen, selection, [&](const Way& way, std::int64_t mark) {
      f.object({}, [&] { describe_way(f, seen, way, mark); });
    });
    limits.push_back({"records listed", selection.most, left_out});
  });
  f.rows("delays", seen.delays, [&](const Delay& delay) {
    f.topic(seen.names.label(delay.topic));
    describe_reader(f, seen.actors[delay.actor]);
    f.count("records", delay.records);
    f.count("matched", delay.matched);
    describe_delay(f, delay);
  });
  f.rows("topics", seen.topics, [&](const auto& entry) {
    f.topic(seen.names.label(entry.first));
    describe_share(f, entry.second, seen.redacted);
  });
  f.count("withoutOffset", seen.without_offset);
  f.count("refused", seen.failed);
  f.limits(limits);
}

}  // namespace kparse::analysis::trace
