// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "lint/fetched_batches.h"
#include "lint/flat_table.h"
#include "lint/per_client.h"
#include "lint/subject.h"
#include "lint/telling.h"
#include "session/cluster_state.h"

namespace kparse::lint::kp_fetch_stuck {
namespace {

constexpr RuleOption options[] = {
    {"fetch-stuck-min", 3, "times", "consecutive fetches at one offset that return records"}};

class FetchStuck final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::produce); }

  // Who looks for an offset anew on a new connection begins anew.
  void end_request(const Conn& c, const Request& r, const Error&) override {
    if (r.api_key == api_key::list_offsets && !partitions_.find(c)) partitions_[c] = {};
  }

  // A client that seeks back has asked for what comes next in between.
  void on_fetch_asked(const FetchAsked& f) override {
    Partitions* const partitions = partitions_.find(conn());
    if (!partitions) return;
    for (const FetchTarget& t : f.named) {
      const PartitionKey key = partition_key(t.topic, t.partition);
      if (const State* const s = partitions->find(key); s && s->offset != t.offset) partitions->erase(key);
    }
    for (const PartitionRef& p : f.forgotten) partitions->erase(partition_key(p.topic, p.partition));
  }

  void begin_response(const Conn&, const Response&) override { batches_.clear(); }
  void on_batch(const BatchSeen& b) override { batches_.add(b); }
  void on_fetch_answered(const FetchAnswered& f) override { read_committed_ = f.isolation == 1; }

  void on_partition_fetched(const PartitionFetched& p) override {
    const FetchedBatches::Range* const range = batches_.of(p);
    const Response& r = *frames().response;
    Partitions& partitions = partitions_[conn()];
    const PartitionKey key = partition_key(p.topic, p.partition);
    if (p.error != 0 || p.asked_offset < 0 || !range || range->last_ends < p.asked_offset) {
      partitions.erase(key);
      return;
    }
    State* const s = partitions.get(key, room_);
    if (!s) return;
    // Requests that were sent before the answer ask for the same and mean nothing.
    const bool same = s->conn == conn().number || p.asked_offset > 0;  // many a program begins at 0
    const bool again =
        s->times > 0 && s->offset == p.asked_offset && same && r.request_first.time_ns >= s->answered.time_ns;
    s->offset = p.asked_offset;
    s->times = again ? s->times + 1 : 1;
    s->answered = r.frame.last;
    s->conn = conn().number;
    if (!again) {
      s->spoke = s->first = false;
      s->since = r.frame.last;
    }
    if (static_cast<double>(s->times) < option(0)) return;
    keep_longest_run(p, *s);
    if (!s->spoke) {
      Text t;
      t << who(conn());
      s->who = std::move(t).take();
    }
    const std::string name = topic(p.topic);
    const Place place{.topic = name,
                      .partition = p.partition,
                      .count = s->spoke ? 1 : s->times,
                      .renewed = s->first};
    const bool told = hit(place, [&](Text& t) {
      t << s->who << " fetched " << Partition{name, p.partition} << " at offset " << p.asked_offset << " repeatedly ("
        << s->times << " times), although each response had records.";
    });
    s->first = told;
    s->spoke = true;
  }

  void on_close(const Conn& c, const Stamp&) override { partitions_.close(c); }

 private:
  struct State {
    std::int64_t offset = -1;
    std::uint64_t times = 0;
    Stamp since, answered;
    std::uint64_t conn = 0;
    bool spoke = false;
    bool first = false;  ///< the finding's message is about this
    std::string who;     ///< who fetched it when it was told first
  };

  void keep_longest_run(const PartitionFetched& p, const State& s) {
    // The row's place in the list, plus one.
    std::size_t* const number =
        rows_.get(joined({client_key(conn()), wire_form(p.topic), std::to_string(p.partition)}), room_for_rows_);
    if (!number) return;
    std::vector<StuckFetch>& rows = desk_.stuck_fetches();
    if (*number == 0) {
      StuckFetch& added = rows.emplace_back();
      added.client_id = conn().client_id;
      added.host = conn().client_host();
      added.topic = kept(p.topic);
      added.partition = p.partition;
      *number = rows.size();
    }
    StuckFetch& row = rows[*number - 1];
    if (s.times < row.responses) return;
    const std::int64_t end = read_committed_ && p.last_stable_offset >= 0 ? p.last_stable_offset : p.high_watermark;
    row.offset = s.offset;
    row.behind = end > s.offset ? end - s.offset : 0;
    row.responses = s.times;
    row.first = s.since;
    row.last = s.answered;
  }

  using Partitions = FlatTable<PartitionKey, State, KeyHash>;
  Room room_{*this, "a connection's partitions"};
  PerClient<Partitions> partitions_{*this, "clients"};
  FetchedBatches batches_;
  bool read_committed_ = false;  ///< The isolation level of the current response.
  Room room_for_rows_{*this, "stuck partitions"};
  Bounded<std::string, std::size_t> rows_;
};

}  // namespace

KPARSE_RULE(FetchStuck, .id = "KP-FETCH-STUCK", .severity = Severity::error, .scope = RuleScope::client,
            .condition =
                "A client fetches a partition at the same offset at least fetch-stuck-min times in a row, each time "
                "after the previous response, and every response has a complete batch at or after that offset. The "
                "fetches may be on consecutive connections, except at offset 0 or after a ListOffsets request. A "
                "fetch at another offset in between (a seek back) resets the count.",
            .why = "The client cannot read what it receives, so it repeats the fetch forever.",
            .fix = "Look for KP-CRC, KP-COMPACTED and compression findings about that batch, and update the client.",
            .example = "10.0.0.1:50000 (\"t1\") fetched orders-0 at offset 5 repeatedly (3 times), although each "
                       "response had records.",
            .sources = "Dekaf#1717; Dekaf#1727", .options = options);

}  // namespace kparse::lint::kp_fetch_stuck
