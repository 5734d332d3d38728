// SPDX-License-Identifier: MIT
#include <algorithm>

#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/records/batch_times.h"
#include "checks/lint/text/telling.h"
#include "model/cluster/partitions.h"

namespace kparse::lint::kp_produce_linger {
namespace {

constexpr std::uint64_t min_records = 5;
constexpr double min_wait_ms = 4;  // Just below the default of linger.ms.
constexpr double min_total_ms = 3000, min_share = 0.6;

class ProduceLinger final : public Rule {
 public:
  ProduceLinger(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&ProduceLinger::on_sent>(this);
  }

  void on_sent(const model::BatchSent& sent) {
    if (sent.records == 1 && sent.batch.magic == 2 && sent.client != nullptr) follow(sent);
  }

 private:
  struct Run {
    Stamp first;
    std::uint64_t records = 0;
    double waited_ms = 0;
    std::uint64_t connection = 0;  ///< Of the previous record, which may have gone to another broker.
    std::int64_t sent_ns = 0;
  };

  [[gnu::noinline]] void follow(const model::BatchSent& sent) {
    const Stamp& now = sent.exchange.first;
    const double wait_ms = ms_between(sent.batch.base_timestamp, now.time_ns / 1'000'000);
    if (wait_ms < min_wait_ms) return;
    Run& run = runs_[*sent.client];
    const bool serial = follows_response(run, sent, wait_ms);
    if (serial) {
      ++run.records;
      run.waited_ms += wait_ms;
    }
    const double seconds = seconds_between(run.first, now);
    if (run.sent_ns == now.time_ns || run.waited_ms < min_share * seconds * 1000) run = {.first = now};
    run.connection = sent.connection.number;
    run.sent_ns = now.time_ns;
    if (!serial || run.records < min_records || run.waited_ms < min_total_ms) return;
    hit({.at = &run.first}, [&](Text& t) {
      t << who(sent.connection) << " sends one record at a time: by their timestamps, " << run.records << " records in "
        << Decimal{seconds} << " s were each created right after the previous response, and then waited "
        << Decimal{run.waited_ms / static_cast<double>(run.records), 0} << " ms on average in the producer.";
    });
  }

  /// Age alone proves nothing, since the application may set timestamps and its clock may differ from the capture's.
  [[nodiscard]] bool follows_response(const Run& run, const model::BatchSent& sent, double wait_ms) const {
    const Conn* const previous = run.sent_ns != 0 ? desk_.conn(run.connection) : nullptr;
    if (previous == nullptr || previous->last_response_ns <= run.sent_ns) return false;
    const double after_ms = ms_between(previous->last_response_ns / 1'000'000, sent.batch.base_timestamp);
    return after_ms >= -wait_ms / 100 && after_ms <= std::max(1.0, wait_ms / 10);
  }

  model::Slot<model::Client, Run> runs_{model()};
};

}  // namespace

KPARSE_RULE(ProduceLinger, Needs::traffic, .id = "KP-PRODUCE-LINGER", .severity = Severity::notice,
            .scope = RuleScope::client,
            .condition =
                "A client sends at least five batches (magic 2) of one record, each dated right after the response to "
                "the previous one and sent 4 ms or more later. These waits add up to at least 3 s and 60 % of the "
                "time. The clocks of the producer and the capture must agree.",
            .why =
                "If the application waits for each delivery while the producer waits for more records, every record "
                "takes the whole linger.ms and no batch fills.",
            .fix = "Send many records before waiting for their results, or set linger.ms to 0.",
            .example =
                "10.0.0.1:50000 (\"t1\") sends one record at a time: by their timestamps, 5 records in 5 s were each "
                "created right after the previous response, and then waited 990 ms on average in the producer.",
            .sources = "confluent-kafka-dotnet#1334; KafkaProducer", .healthy = true);

}  // namespace kparse::lint::kp_produce_linger
