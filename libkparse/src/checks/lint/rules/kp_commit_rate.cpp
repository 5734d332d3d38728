// SPDX-License-Identifier: MIT
#include <algorithm>
#include <list>

#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "model/consumers/offsets.h"

namespace kparse::lint::kp_commit_rate {
namespace {

constexpr RuleOption options[] = {
    {"commit-rate", 10, "commits per second", "highest acceptable rate over 10 s"},
    {"commit-same-share", 50, "%", "highest acceptable share of commits that change nothing, out of at least 20"}};
constexpr std::int64_t window = 10'000'000'000;
constexpr std::uint64_t least = 20;
constexpr std::size_t most_kept = 100'000;

class CommitRate final : public Rule {
 public:
  CommitRate(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&CommitRate::on_committed>(this);
  }

  void on_committed(const model::Committed& c) {
    const OffsetCommit& o = c.commit;
    if (o.transactional) return;
    Member* const m = members_[conn()].get(std::uint64_t{c.progress.group->index} << 32 | (c.member ? c.member->index + 1 : 0),
                                           room_for_members_);
    if (!m) return;
    if (m->commits == 0 || m->serial != o.serial) begin(*m, o);
    m->changes = m->changes || o.offset != c.previous;
  }

  void on_close(const Conn& c, const Stamp&) override {
    Members* const members = members_.find(c);
    if (!members) return;
    for (auto& [key, m] : *members) {
      m.same += !m.changes;
      const double share = 100 * static_cast<double>(m.same) / static_cast<double>(m.commits);
      if (m.commits < least || share <= option(1)) continue;
      const double seconds = seconds_between(m.first, m.last);
      say(c, m, static_cast<double>(m.commits - 1) / std::max(seconds, 1.0), m.first);
    }
  }

 private:
  struct Member {
    std::string group;
    std::uint64_t serial = 0, commits = 0, same = 0;
    bool changes = true;
    Stamp first, last;
    std::list<std::int64_t> times;
  };
  using Members = Bounded<std::uint64_t, Member>;

  void begin(Member& m, const OffsetCommit& o) {
    if (m.commits == 0) {
      m.group = o.group;
      m.first = o.first;
    } else {
      m.same += !m.changes;
    }
    m.changes = false;
    ++m.commits;
    m.serial = o.serial;
    m.last = o.first;
    m.times.push_back(o.first.time_ns);
    while (m.times.size() > most_kept || m.times.back() - m.times.front() > window) m.times.pop_front();
    const double rate = static_cast<double>(m.times.size()) / 10;
    if (rate > option(0)) say(conn(), m, rate, o.first);
  }

  void say(const Conn& c, const Member& m, double rate, const Stamp& at) {
    hit({.group = m.group, .api = "OffsetCommit", .conn = &c, .at = &at, .peak = rate}, [&](Text& t) {
      t << Quoted{m.group} << ": " << c.client() << " commits " << Decimal{rate} << " times per second (" << m.same
        << " of " << m.commits << " unchanged).";
    });
  }

  Room room_for_members_{*this, "a connection's group members"};
  PerConnection<Members> members_{model()};
};

}  // namespace

KPARSE_RULE(CommitRate, Needs::traffic, .id = "KP-COMMIT-RATE", .severity = Severity::notice, .scope = RuleScope::group,
            .condition =
                "A group member sends more than commit-rate OffsetCommit requests per second over 10 s; or it sends "
                "at least 20 on a connection, and more than commit-same-share of them repeat offsets that are already "
                "committed.",
            .why = "Each commit is a replicated write.", .fix = "Commit once per batch or at an interval.",
            .example = "g: 10.0.0.1:50000 commits 2 times per second (19 of 20 unchanged).",
            .sources = "OffsetCommit's cost", .healthy = true, .options = options);

}  // namespace kparse::lint::kp_commit_rate
