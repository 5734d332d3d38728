// SPDX-License-Identifier: MIT
// Follows refused batches until a retry or a split stores them, which excuses their errors. It finds no incident.
#include "analysis/incidents/writers/stored_batches.h"

#include "analysis/incidents/detector.h"
#include "kparse/lint.h"
#include "model/error_code.h"
#include "model/partition_map.h"

namespace kparse::analysis::incidents::stored_batches {
namespace {

constexpr std::int64_t longest_retry = 5 * second;  ///< A write that takes longer has done harm, even if it succeeds.
constexpr std::size_t most_pending = 64;  ///< More than are in flight, since each part of a split may be refused.

/// Subject: client_id, host, and the error code as number.
struct Batches {
  std::uint64_t refused = 0;
  std::int64_t stored = 0;
  void map(auto as) { as.counter(refused).sum(stored); }
};
constexpr SignalType<Batches> refused{"refused-batches", INT64_MAX};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen(this, &Watcher::on_appended); }

 private:
  struct Refusal {
    std::int64_t time_ns, timestamp, records;
    std::uint32_t crc;
    std::int16_t code;
    std::int64_t stored = 0;  ///< Records, from the first part of a split on.
  };

  Edit<Batches> count(const model::Appended& a, std::int16_t code) {
    return log_.extend(refused, {.client_id = a.client->id, .host = a.client->host, .number = code}, a.at, a.at);
  }

  void on_appended(const model::Appended& a) {
    if (a.client == nullptr || (a.error == 0 && pending_.empty())) return;
    if (a.error != 0) return on_refused(a);
    std::vector<Refusal>* const waiting = a.write != nullptr ? pending_.find(a.partition, a.client->number) : nullptr;
    if (waiting == nullptr) return;
    for (Refusal& batch : *waiting) {
      const bool splits = batch.code == error_code::message_too_large && a.records < batch.records;
      if (batch.stored > 0 || (a.write->timestamp == batch.timestamp && (a.write->crc == batch.crc || splits)))
        batch.stored += a.records;
    }
    std::erase_if(*waiting, [&](const Refusal& batch) {
      if (a.at.time_ns - batch.time_ns > longest_retry) return true;
      const bool stored = batch.stored >= batch.records;
      if (stored) ++count(a, batch.code)->stored;
      return stored;
    });
    if (waiting->empty()) pending_.erase(a.partition, a.client->number);
  }

  void on_refused(const model::Appended& a) {
    // Skip the errors that a retry usually cures: they count only if they persist.
    if (severity_of_error(a.error, "Produce") <= Severity::notice) return;
    ++count(a, a.error)->refused;
    if (a.write == nullptr || a.write->timestamp <= 0) return;
    std::vector<Refusal>* const waiting = pending_.get(a.partition, a.client->number);
    if (waiting != nullptr && waiting->size() < most_pending)
      waiting->push_back({a.at.time_ns, a.write->timestamp, a.records, a.write->crc, a.error});
  }

  model::PartitionMap<std::vector<Refusal>> pending_{model_, "partitions with refused batches"};
};

}  // namespace

std::set<Subject> all_stored(Facts& facts) {
  std::set<Subject> stored;
  for (const auto* row : facts.rows(refused))
    if (static_cast<std::uint64_t>(row->stored) == row->refused) stored.insert(*row->subject);
  return stored;
}

const Detector detector{start<Watcher>, nullptr};

}  // namespace kparse::analysis::incidents::stored_batches
