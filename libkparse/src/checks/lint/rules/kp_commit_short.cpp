// SPDX-License-Identifier: MIT
#include <array>
#include <utility>

#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/consumers/offsets.h"
#include "model/consumers/readers.h"

namespace kparse::lint::kp_commit_short {
namespace {

constexpr std::uint64_t min_commits = 3;
/// If each response has one new record, a correct consumer that is still processing it commits the same offset.
/// Its commits do not keep following the response at once, though.
constexpr std::uint64_t min_prompt_commits = 10;
constexpr std::int64_t prompt_ns = 100'000'000;
constexpr std::uint64_t min_percent = 80;

class CommitShort final : public Rule {
 public:
  CommitShort(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&CommitShort::on_served>(this);
    model().listen<&CommitShort::on_committed>(this);
  }

  void on_served(const model::ReaderServed& served) {
    const bool at_end = served.next == served.result.high_watermark, several = served.delivery.records > 1;
    // A correct consumer that fetches single records ahead of its commits always commits the last one that it was sent.
    if (served.reader.follower || !(at_end || several)) return;
    // A correct commit is also one below the end if the last offset is a transaction marker.
    if (served.delivery.records <= 0 || served.delivery.records != served.next - served.position) return;
    Tails& tails = tails_[served.reader];
    tails = {Tail{served.next, served.at.time_ns, several, !at_end}, tails.front()};
  }

  void on_committed(const model::Committed& c) {
    const OffsetCommit& commit = c.commit;
    const std::int64_t high_watermark = c.progress.partition->high_watermark.offset;
    if (commit.error != 0 || !commit.answered || high_watermark <= 0 || c.connection.info->proxy_leg) return;
    Evidence& group = groups_[*c.progress.group];
    group.reaches_end = group.reaches_end || commit.offset >= high_watermark;
    if (group.reaches_end) return;
    const auto [tail, in_backlog] = tail_of(c);
    const std::int64_t end = in_backlog ? commit.offset + 1 : high_watermark;
    Position& position = positions_[c.progress];
    const bool new_end = std::exchange(position.end, end) != end;
    if (new_end) ++group.ends;
    if (tail == nullptr || tail->end != end) return;
    if (std::exchange(position.counted_ns, tail->served_ns) == tail->served_ns) return;
    ++group.short_commits;
    if (commit.offset - 1 == c.previous && commit.first.time_ns - tail->served_ns <= prompt_ns) ++group.prompt_commits;
    group.unambiguous = group.unambiguous || tail->several || (!new_end && commit.offset == c.previous);
    samples_[c.connection] = {c.progress.group,    std::string(commit.group),
                              topic(commit.topic), commit.partition,
                              commit.offset,       commit.first};
  }

  // Until then, the commit of the last record may still follow.
  void on_close(const Conn& c, const Stamp& /*at*/) override {
    const Sample* const sample = samples_.find(c);
    if (sample == nullptr) return;
    const Evidence& group = groups_[*sample->group];
    if (group.reaches_end || group.short_commits * 100 < group.ends * min_percent) return;
    if (group.short_commits < min_commits || (!group.unambiguous && group.prompt_commits < min_prompt_commits)) return;
    hit({.group = sample->group_name, .api = "OffsetCommit", .conn = &c, .at = &sample->at, .renewed = true},
        [&](Text& t) {
          t << Quoted{sample->group_name} << ": the group committed the offset of the last fetched record "
            << group.short_commits << " times, and never the one after it: " << who(c) << " committed "
            << sample->offset << " for " << Partition{sample->topic, sample->partition}
            << ", where the next offset was " << sample->offset + 1 << ".";
        });
  }

 private:
  /// A response with a record at every offset.
  struct Tail {
    std::int64_t end = -1, served_ns = 0;
    bool several = false, in_backlog = false;
  };
  /// The newest two, because a consumer may fetch again before it commits.
  using Tails = std::array<Tail, 2>;
  struct Evidence {
    std::uint64_t ends = 0;  ///< The distinct high watermarks at its commits. In a backlog, the distinct commits.
    std::uint64_t short_commits = 0, prompt_commits = 0;
    bool reaches_end = false, unambiguous = false;
  };
  struct Position {
    std::int64_t end = -1;
    std::int64_t counted_ns = -1;  ///< Of a Tail, which counts once however often the commit is repeated.
  };
  struct Sample {
    model::Ref<model::Group> group;
    std::string group_name, topic;
    std::int32_t partition = -1;
    std::int64_t offset = -1;
    Stamp at;
  };

  /// The response to the committing client that ends with the committed offset, or null.
  /// Also whether one of the client's newest responses ended below the high watermark.
  std::pair<const Tail*, bool> tail_of(const model::Committed& c) {
    const Tail* newest = nullptr;
    bool in_backlog = false;
    readers_.each_of(*c.progress.partition, [&](const model::Reader& reader) {
      const Tails* const tails = c.consumer != nullptr && reader.client == c.consumer ? tails_.find(reader) : nullptr;
      if (tails == nullptr) return;
      for (const Tail& tail : *tails) {
        in_backlog = in_backlog || tail.in_backlog;
        if (tail.end <= 0 || tail.end - 1 != c.commit.offset || tail.served_ns > c.commit.first.time_ns) continue;
        if (newest == nullptr || tail.served_ns > newest->served_ns) newest = &tail;
      }
    });
    return {newest, in_backlog};
  }

  model::Readers& readers_ = model().part<model::Readers>();
  model::Slot<model::Reader, Tails> tails_{model()};
  model::Slot<model::Group, Evidence> groups_{model()};
  model::Slot<model::Progress, Position> positions_{model()};
  PerConnection<Sample> samples_{model()};
};

}  // namespace

KPARSE_RULE(CommitShort, Needs::traffic, .id = "KP-COMMIT-SHORT", .severity = Severity::notice,
            .scope = RuleScope::group,
            .condition =
                "A group never commits a high watermark, and for at least 80 % of them commits the offset of the last "
                "record, which it was sent. In a backlog, 80 % of its commits are the last offset of a response with "
                "several records. This happens after three Fetch responses, or ten if each has only one new "
                "record and is committed within 100 ms. Responses with transaction markers do not count. Reported when "
                "the connection or the capture ends.",
            .why =
                "A committed offset names the next record to read. The last record is read again after each restart "
                "or rebalance, and the lag never reaches 0.",
            .fix =
                "Commit the offset of the last processed record plus one. If the application does, check why it does "
                "not finish that record.",
            .example =
                "g: the group committed the offset of the last fetched record 3 times, and never the one after it: "
                "10.0.0.1:50000 (\"t1\") committed 5 for orders-0, where the next offset was 6.",
            .sources = "KafkaConsumer.commitSync; flink#2579", .healthy = true);

}  // namespace kparse::lint::kp_commit_short
