// SPDX-License-Identifier: MIT
// What rules about batches and records share.
#pragma once

#include <string>
#include <string_view>

#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/engine/tallies.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint {

/// "12.5 %"
struct Percent {
  double part, of;
};
inline Text& operator<<(Text& t, const Percent& p) {
  const double share = p.of > 0 ? 100 * p.part / p.of : 0;
  return t << Decimal{share > 99.9 && share < 100 ? 99.9 : share} << " %";  // nearly all isn't all
}

/// Its fields and records are what somebody wrote: RecordPass shows a batch with a wrong CRC as unreadable.
[[nodiscard]] inline bool sound(const Batch& b) noexcept {
  return b.readable && !b.draft;
}

class BatchRule : public Rule {
 public:
  using Rule::Rule;

 protected:
  [[nodiscard]] static bool produced(const RecordsSeen& r) noexcept { return r.via == Via::produce; }
  [[nodiscard]] static bool fetched(const RecordsSeen& r) noexcept {
    return r.via == Via::fetch || r.via == Via::share_fetch;
  }
  [[nodiscard]] const Frame& frame() const noexcept {
    return frames().request ? frames().request->frame : frames().response->frame;
  }
  /// Of the API, also in its answer.
  [[nodiscard]] std::int16_t version() const noexcept {
    return frames().request ? frames().request->version : frames().response->request_version;
  }
  [[nodiscard]] std::string topic_of(const Usage& usage) const { return topic(usage.topic->ref()); }

  /// Found in a records field. `message`: a function of Text& and const Partition&.
  template <class F>
  [[gnu::cold, gnu::noinline]] void found(const RecordsSeen& r, F&& message, std::uint64_t count = 1,
                                          std::string_view cause = {}) {
    std::string made;
    std::string_view name = r.topic.name;
    if (name.empty()) name = made = topic(r.topic);
    hit({.topic = name, .partition = r.partition, .cause = cause, .count = count}, [&](Text& t) {
      message(t, Partition{name, r.partition});
    });
  }
  /// Found in the whole of a topic: `message` is a function of Text& and the topic's name.
  template <class F>
  void found_in_topic(const Usage& it, F&& message, std::uint64_t count, std::string_view cause = {}) {
    const std::string name = topic_of(it);
    hit({.topic = name, .cause = cause, .witness = &it.first, .count = count, .any_client = true},
        [&](Text& t) { message(t, Quoted{name}); });
  }
  /// Found in all that a client did with a topic. `at`: the first packet.
  template <class F>
  void found_of_pair(const Usage& it, const Stamp& at, F&& message, std::uint64_t count) {
    const std::string name = topic_of(it);
    hit({.topic = name, .at = &at, .witness = &it.first, .count = count},
        [&](Text& t) { message(t, who(it.first), Quoted{name}); });
  }
};

/// For a mistake of a producer that also shows in what consumers fetch.
class ContentRule : public BatchRule {
 public:
  using BatchRule::BatchRule;

 protected:
  /// True if this field was fetched and a producer of its topic has been reported. Call it for each finding.
  bool has_known_producer(const RecordsSeen& r) {
    Blame* const blame = topics_.of_topic(r);
    if (blame && produced(r)) blame->producer = true;
    return blame && !produced(r) && blame->producer;
  }
  /// Found in records, whoever brings them: of what was produced it is the client's, of what was fetched the topic's,
  /// and that only where no client was seen producing it.
  template <class F>
  void found_in_records(const RecordsSeen& r, F&& message, std::uint64_t count = 1) {
    if (has_known_producer(r)) return;
    if (produced(r)) return found(r, message, count);
    std::string made;
    std::string_view name = r.topic.name;
    if (name.empty()) name = made = topic(r.topic);
    hit({.topic = name, .partition = r.partition, .cause = "fetched", .count = count, .any_client = true},
        [&](Text& t) {
          message(t, Partition{name, r.partition});
        });
  }

 private:
  struct Blame {
    bool producer = false;
    void merge(const Blame& other) noexcept { producer = producer || other.producer; }
  };
  Tallies<Blame> topics_{*this};
};

/// A thing that is counted, and where it was seen first.
struct Tally {
  std::uint64_t count = 0;
  Stamp first;
  void add(const Stamp& at, std::uint64_t n = 1) noexcept {
    if (count == 0) first = at;
    count += n;
  }
  [[nodiscard]] bool precedes(const Tally& other) const noexcept {
    return count > 0 && (other.count == 0 || first.time_ns < other.first.time_ns);
  }
  void merge(const Tally& other) noexcept {
    if (other.precedes(*this)) first = other.first;
    count += other.count;
  }
};

}  // namespace kparse::lint
