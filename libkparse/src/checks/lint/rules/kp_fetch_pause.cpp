// SPDX-License-Identifier: MIT
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/consumers/readers.h"

namespace kparse::lint::kp_fetch_pause {
namespace {

// In a capture from the broker, a pause includes a round trip. The default is above that between continents.
constexpr RuleOption options[] = {{"pause-ms", 400, "ms", "shortest pause that counts"}};
constexpr std::string_view instead[] = {"KP-THROTTLE"};
constexpr std::uint64_t min_pauses = 3;
constexpr double min_seconds = 5, min_share = 0.8;

class FetchPause final : public Rule {
 public:
  FetchPause(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&FetchPause::on_served>(this);
  }

  void on_served(const model::ReaderServed& served) {
    if (served.next < served.reader.end && served.next > served.position && !served.reader.follower) follow(served);
  }

 private:
  /// Consecutive responses that each left records behind.
  struct Run {
    Stamp first;
    std::uint64_t connection = 0, pauses = 0;
    std::int64_t next = -1, served_ns = 0;
    double paused_seconds = 0;
  };

  [[gnu::noinline]] void follow(const model::ReaderServed& served) {
    Run& run = runs_[served.reader];
    // The pause ends when the consumer asks for the next offset, even if only a later response has room for it.
    const double pause = static_cast<double>(served.reader.moved_ns - run.served_ns) / 1e9;
    if (run.next != served.position || run.connection != served.connection.number) {
      run = {.first = served.at, .connection = served.connection.number};
    } else if (pause * 1000 >= option(0)) {
      ++run.pauses;
      run.paused_seconds += pause;
      judge(run, served);
    }
    run.next = desk_.traffic().whole ? served.next : -1;
    run.served_ns = served.at.time_ns;
  }

  void judge(Run& run, const model::ReaderServed& served) {
    const double seconds = seconds_between(run.first, served.at);
    // A fast start must not hide the pauses that follow it.
    if (run.paused_seconds < min_share * seconds) run = {.first = served.at, .connection = run.connection};
    if (run.pauses < min_pauses || run.paused_seconds < min_seconds) return;
    const model::Partition& partition = *served.reader.partition;
    const std::string name = topic(partition.topic->ref());
    hit({.topic = name, .partition = partition.number, .at = &run.first, .peak = run.paused_seconds}, [&](Text& t) {
      t << who(served.connection) << " is "
        << Counted{static_cast<std::uint64_t>(served.reader.end - served.next), "offset", "offsets"} << " behind in "
        << Partition{name, partition.number} << ", but spent " << Decimal{run.paused_seconds} << " of "
        << Decimal{seconds} << " s between a response and its next fetch of that partition (" << run.pauses
        << " pauses of " << Decimal{run.paused_seconds / static_cast<double>(run.pauses), 2} << " s on average).";
    });
  }

  model::Slot<model::Reader, Run> runs_{model()};
};

}  // namespace

KPARSE_RULE(
    FetchPause, Needs::traffic, .id = "KP-FETCH-PAUSE", .severity = Severity::notice, .scope = RuleScope::client,
    .condition =
        "Consecutive Fetch responses leave a consumer behind in a partition, and at least three times it takes "
        "pause-ms or more to ask for the next offset. These pauses add up to at least 5 s and 80 % of the time.",
    .why = "The consumer sets the pace, so a faster broker would not reduce the backlog.",
    .fix =
        "If the application is busy, speed up its processing or add consumers. If it is idle, look for a sleep "
        "or a paused partition. Pauses of 1 s suggest a full local queue: lower fetch.queue.backoff.ms "
        "(librdkafka), or raise queued.max.messages.kbytes (librdkafka) and queued.min.messages (librdkafka).",
    .example =
        "10.0.0.1:50000 (\"t1\") is 896 offsets behind in orders-0, but spent 6 of 6 s between a response and "
        "its next fetch of that partition (3 pauses of 2 s on average).",
    .sources = "librdkafka#2879", .healthy = true, .options = options, .instead = instead);

}  // namespace kparse::lint::kp_fetch_pause
