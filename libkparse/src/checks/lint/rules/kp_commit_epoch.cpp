// SPDX-License-Identifier: MIT
#include <algorithm>

#include "base/support/computed_once.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "kparse/api_key.h"
#include "model/consumers/offsets.h"
#include "model/consumers/readers.h"
#include "protocol/decode/read_fields.h"

namespace kparse::lint::kp_commit_epoch {
namespace {

class CommitEpoch final : public Rule {
 public:
  CommitEpoch(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&CommitEpoch::on_leader_seen>(this);
    model().listen<&CommitEpoch::on_committed>(this);
  }

  [[nodiscard]] Hooks skips(Routine /*routine*/) const noexcept override { return all_hooks; }

  void on_gap(const Conn& /*c*/, const Gap& /*gap*/) override { any_gap_ = true; }

  void on_leader_seen(const model::LeaderSeen& seen) {
    std::int32_t& highest = in_metadata_[seen.partition];
    highest = std::max(highest, seen.epoch);
  }

  void end_response(const Conn& c, const Response& r, const Error& error) override {
    if (c.from == nullptr) return;
    Client& client = clients_[*c.from];
    client.incomplete = client.incomplete || !is_from_start(c) || error || !r.matched || !r.known;
    const bool is_lookup = r.api_key == api_key::list_offsets || r.api_key == api_key::offset_fetch ||
                           r.api_key == api_key::offset_for_leader_epoch;
    if (client.incomplete || !is_lookup) return;
    (void)read_fields(epochs_.require(*r.api->response, r.version), r.body,
                      [&](const FieldValue& epoch) { client.looked_up = std::max(client.looked_up, epoch.number); });
  }

  void on_committed(const model::Committed& c) {
    const OffsetCommit& commit = c.commit;
    const model::Partition& partition = *c.progress.partition;
    if (partition.leader_epoch < 0 || commit.leader_epoch <= partition.leader_epoch) return;
    if (any_gap_ || c.consumer == nullptr || !is_from_start(c.connection) || c.connection.info->proxy_leg) return;
    const Client& client = clients_[*c.consumer];
    std::int32_t highest = std::max(partition.leader_epoch, in_metadata_[partition]);
    bool was_sent = false;  // Otherwise it may read from a leader that is not in the capture.
    readers_.each_of(partition, [&](const model::Reader& reader) {
      highest = std::max(highest, reader.batch_epoch);
      was_sent = was_sent || (reader.client == c.consumer && reader.next >= commit.offset);
    });
    if (client.incomplete || !was_sent || commit.leader_epoch <= std::max<std::int64_t>(highest, client.looked_up))
      return;
    const std::string name = topic(commit.topic);
    hit({.topic = name,
         .partition = commit.partition,
         .group = commit.group,
         .conn = &c.connection,
         .at = &commit.first},
        [&](Text& t) {
          t << Quoted{commit.group} << ": " << who(c.connection) << " sent a commit for "
            << Partition{name, commit.partition} << " with leader epoch " << commit.leader_epoch
            << ", but the highest one in the captured metadata and batches is " << highest << ".";
          if (commit.leader_epoch == commit.generation) t << " It equals the commit's generation or member epoch.";
        });
  }

 private:
  struct Client {
    std::int64_t looked_up = -1;  ///< The highest leader epoch that came with an offset, for any partition.
    bool incomplete = false;
  };

  static bool is_from_start(const Conn& c) noexcept { return c.info->syn_seen && !c.info->selected; }

  static Interest epoch_fields() {
    Interest interest = Interest::nothing();
    for (std::size_t n = 0; n < fields().size(); ++n)
      if (fields()[n].name == "leaderEpoch" || fields()[n].name == "committedLeaderEpoch")
        interest.add(static_cast<NodeId>(n));
    return interest;
  }

  model::Readers& readers_ = model().part<model::Readers>();
  model::Slot<model::Client, Client> clients_{model()};
  model::Slot<model::Partition, std::int32_t> in_metadata_{model()};
  ProgramSet epochs_{computed_once<epoch_fields>()};
  bool any_gap_ = false;
};

}  // namespace

KPARSE_RULE(CommitEpoch, Needs::packets, .id = "KP-COMMIT-EPOCH", .severity = Severity::notice,
            .scope = RuleScope::group,
            .condition =
                "A client commits an offset that it has fetched up to, with a leader epoch above all those in the "
                "partition's metadata and batches and in its own offset lookups. The capture has no gap, and has the "
                "client's connections from their start. The epoch may still come from a broker that is not captured.",
            .why = "A Java consumer that resumes from this commit waits for metadata with that epoch.",
            .fix = "Commit the partitionLeaderEpoch of the last processed batch, or -1.",
            .example =
                "g: 10.0.0.1:50000 (\"t1\") sent a commit for orders-0 with leader epoch 4, but the highest one in "
                "the captured metadata and batches is 2. It equals the commit's generation or member epoch.",
            .sources = "KIP-320; kafka#8376");

}  // namespace kparse::lint::kp_commit_epoch
