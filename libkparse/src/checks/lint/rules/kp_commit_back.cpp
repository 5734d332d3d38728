// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/consumers/offsets.h"

namespace kparse::lint::kp_commit_back {
namespace {

class CommitBack final : public Rule {
 public:
  CommitBack(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&CommitBack::on_committed>(this);
  }

  void on_committed(const model::Committed& c) {
    const OffsetCommit& commit = c.commit;
    if (commit.error != 0 || !commit.answered || c.connection.info->proxy_leg) return;
    // A transaction's offsets are void if it aborts.
    if (commit.transactional || commit.offset < 0) return committed_.erase(c.progress);
    Committed* const last = &committed_[c.progress];
    const bool same_connection = last->connection == conn().number;
    // Commits on two connections that overlap in time may have been applied in either order.
    const bool later = same_connection || commit.first.time_ns >= last->answered_ns;
    // Tools that reset offsets are not members, and open their own connection.
    const bool by_tool = commit.generation < 0 && !same_connection;
    // Without Metadata, another server may belong to another cluster.
    if (commit.offset < last->offset && last->server == c.server && later && !by_tool)
      report(commit, *last, same_connection);
    *last = {.offset = commit.offset,
             .server = c.server,
             .connection = conn().number,
             .answered_ns = frames().response != nullptr ? frames().response->frame.last.time_ns : commit.at.time_ns};
  }

 private:
  struct Committed {
    std::int64_t offset = -1;
    model::Ref<model::Server> server;
    std::uint64_t connection = 0;
    std::int64_t answered_ns = 0;
  };

  void report(const OffsetCommit& commit, const Committed& last, bool same_connection) {
    const std::string name = topic(commit.topic);
    hit({.topic = name, .partition = commit.partition, .group = commit.group, .at = &commit.first}, [&](Text& t) {
      t << Quoted{commit.group} << ": " << who(conn()) << " moved the committed offset of "
        << Partition{name, commit.partition} << " back from " << last.offset
        << (same_connection ? "" : " (committed on another connection)") << " to " << commit.offset << ".";
    });
  }

  model::Slot<model::Progress, Committed> committed_{model()};
};

}  // namespace

KPARSE_RULE(
    CommitBack, Needs::traffic, .id = "KP-COMMIT-BACK", .severity = Severity::notice, .scope = RuleScope::group,
    .condition =
        "The coordinator accepts an OffsetCommit with a lower offset than the last captured one of that group and "
        "partition. Transactional commits, and a first commit from outside the group (a tool that resets offsets), do "
        "not count.",
    .why =
        "Unless the application seeks back on purpose, the records in between are processed again after the next "
        "restart or rebalance.",
    .fix =
        "Look for an asynchronous commit that is retried late, threads that commit out of order, or a position kept "
        "from before a rebalance.",
    .example = "g: 10.0.0.1:50000 (\"t1\") moved the committed offset of orders-0 back from 29243 to 4100.",
    .sources = "KafkaConsumer.commitAsync", .healthy = true);

}  // namespace kparse::lint::kp_commit_back
