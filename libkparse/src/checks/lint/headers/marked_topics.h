// SPDX-License-Identifier: MIT
// Rules that say of a topic: its records have headers of a family, and what the first of them tells.
#pragma once

#include <string>
#include <utility>

#include "checks/lint/records/batch_rule.h"
#include "protocol/decode/message_secrets.h"

namespace kparse::lint {

/// Counts the records that have a header that wants_header() knows.
template <class First>
class MarkedTopics : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_header(const RecordsSeen&, const Batch&, const HeaderSeen&) override { here_ = true; }
  void end_record(const RecordsSeen& r, const Batch&, const Record& record) override {
    if (!std::exchange(here_, false) || records_++ > 0) return;
    if (Topic* const t = topics_.of_topic(r); t && t->records.count == 0) remember(t->first, record);
  }
  bool counts_alike(const RecordsSeen&) const noexcept override { return true; }
  void on_alike(const RecordsSeen&, std::uint64_t records) override { records_ += records; }
  void end_batch(const RecordsSeen& r, const BatchFacts&, const Error&) override {
    const std::uint64_t records = std::exchange(records_, 0);
    if (records == 0) return;
    if (Topic* const t = topics_.of_topic(r)) t->records.add(frame().first, records);
  }
  void on_finish(const Stamp&) override {
    topics_.each([&](const Usage& n, const Topic& it) {
      if (it.records.count == 0) return;
      found_in_topic(n, [&](Text& t, const Quoted& topic) { tell(t, topic, it.first); }, it.records.count);
    });
  }

 protected:
  /// The start of a header's value. Credentials go first, because a cut one may not be recognised.
  static std::string kept(const RecordHeader& header) { return without_secrets(text(header.value), {}, 200); }

  virtual void remember(First&, const Record&) const = 0;   ///< the topic's first record of the kind
  virtual void tell(Text&, const Quoted& topic, const First&) const = 0;

 private:
  struct Topic {
    Tally records;
    First first;
    void merge(const Topic& other) {
      if (other.records.precedes(records)) first = other.first;
      records.merge(other.records);
    }
  };
  bool here_ = false;
  std::uint64_t records_ = 0;
  Tallies<Topic> topics_{*this};
};

}  // namespace kparse::lint
