// SPDX-License-Identifier: MIT
#include "analysis/details/details_out.h"
#include "analysis/details/network_out.h"
#include "analysis/trace/trace_out.h"

#include <algorithm>

namespace kparse::details {
namespace {

using story::number;
using story::number_or_null;
using story::text_or_null;

struct Writer {
  JsonWriter& json;
  const Everything& all;

  void count(std::string_view name, std::uint64_t n) { number(json, name, static_cast<std::int64_t>(n)); }

  template <class Items, class F>
  void list(std::string_view name, const Items& items, F f) {
    json.key(name);
    json.begin_array();
    for (const auto& item : items) {
      json.begin_object();
      f(item);
      json.end_object();
    }
    json.end_array();
  }

  void partition(const story::TopicIndex& topics, const PartitionKey& key) {
    story::topic(json, topics.label(topics.same(key.topic)));
    number(json, "partition", key.partition);
  }

  /// Adds the id that Metadata gave for a topic that was only fetched by name.
  void topic(story::TopicLabel label) {
    if (label.id.empty()) label.id = all.details.topics.id_of(label.name);
    story::topic(json, label);
  }

  void groups() {
    list("groups", all.groups.groups, [this](const groups::Group& g) {
      story::text(json, "group", g.name);
      text_or_null(json, "type", g.kind_known ? kparse::name_of(g.kind) : std::string_view{});
      count("members", g.members.size());
      count("generations", g.generations);
      const auto events = [&g](groups::What w) {
        return static_cast<std::uint64_t>(
            std::count_if(g.events.begin(), g.events.end(), [w](const auto& e) { return e.what == w; }));
      };
      count("joins", events(groups::What::joined));
      count("leaves", events(groups::What::leave) + events(groups::What::static_leave) + events(groups::What::removed));
      count("fenced", events(groups::What::fenced));
      story::milliseconds(json, "standstillMs", g.standstill_ns);
      std::int64_t lag = -1;
      for (const groups::Lag& l : groups::lags(g, all.groups))
        if (l.lag() >= 0) lag = std::max<std::int64_t>(lag, 0) + l.lag();
      number_or_null(json, "lag", lag);
    });
  }

  void transactions() {
    std::uint64_t transactional = 0, committed = 0, aborted = 0, others = 0, open = 0, repeated = 0, gaps = 0;
    for (const txns::Producer& p : all.txns.producers) {
      transactional += p.transactional;
      committed += p.committed;
      aborted += p.aborted;
      others += p.others;
      repeated += p.repeated;
      gaps += p.gaps;
      open += static_cast<std::uint64_t>(std::count_if(p.transactions.begin(), p.transactions.end(),
                                                       [](const auto& t) { return t.outcome == txns::Outcome::open; }));
    }
    json.key("transactions");
    json.begin_object();
    count("producers", all.txns.producers.size());
    count("transactional", transactional);
    count("committed", committed);
    count("aborted", aborted);
    count("endedOtherwise", others);
    count("open", open);
    count("repeatedBatches", repeated);
    count("sequenceGaps", gaps);
    count("heldBack", all.txns.held.size());
    json.end_object();
  }

  void own() {
    const DetailsSeen& d = all.details;
    list("delays", measured_delays(all), [&](const trace::Delay* row) {
      topic(all.trace.names.label(row->topic));
      const trace::Actor& reader = all.trace.actors[row->actor];
      story::text(json, "client", reader.who.client_id);
      text_or_null(json, "host", reader.who.address);
      text_or_null(json, "group", reader.group);
      count("records", row->ns.count());
      trace::write_delay_ms(json, *row);
    });
    list("leaders", d.leaders, [&](const auto& row) {
      partition(d.topics, row.first);
      number_or_null(json, "leader", row.second.leader);
      number_or_null(json, "epoch", row.second.epoch);
      count("changes", row.second.changes);
      count("errors", row.second.errors);
    });
    list("throttled", d.throttled, [&](const auto& row) {
      const Api* api = find_api(row.first.first);
      story::text(json, "api", api ? api->name : std::string_view("?"));
      story::text(json, "client", row.first.second);
      count("answers", row.second.answers);
      number(json, "sumMs", row.second.sum_ms);
      number(json, "maxMs", row.second.most_ms);
    });
    list("fetchSessions", d.sessions, [&](const auto& row) {
      const Sessions& s = row.second;
      story::text(json, "client", row.first);
      count("full", s.full);
      count("incremental", s.incremental);
      count("sessionless", s.sessionless);
      count("opened", s.opened);
      count("refused", s.refused);
      count("lost", s.lost);
      count("broken", s.broken);
      count("closed", s.closed);
    });
    list("stuck", all.stuck, [&](const Stuck& row) {
      const StuckFetch& f = row.fetch;
      story::text(json, "client", f.client_id);
      story::text(json, "host", story::host_of(f.host));
      topic(row.topic);
      number(json, "partition", f.partition);
      number(json, "offset", f.offset);
      number(json, "behind", f.behind);
      count("answers", f.responses);
      story::milliseconds(json, "ms", f.last.time_ns - f.first.time_ns);
    });
  }
};

}  // namespace

void write_details(JsonWriter& json, const Everything& all) {
  json.key("details");
  json.begin_object();
  Writer w{json, all};
  w.groups();
  w.transactions();
  w.own();
  write_network(json, all);
  story::limits(json, limits_reached(all));
  json.end_object();
}

}  // namespace kparse::details
