// SPDX-License-Identifier: MIT
// Which records were written and read, when, and by whom: plain data.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "kparse/analysis/histogram.h"
#include "kparse/analysis/client.h"
#include "kparse/analysis/number_range.h"
#include "kparse/analysis/table_limit.h"
#include "kparse/analysis/topics.h"
#include "kparse/events.h"
#include "kparse/fate.h"
#include "kparse/records.h"
#include "kparse/stamp.h"

namespace kparse::analysis::trace {

struct DelayLimits {
  std::size_t window = 600'000;      ///< Produced batches and fetched ranges together.
  std::size_t partitions = 200'000;  ///< Also the limit for pairs of a partition and a consumer.
  std::size_t rows = 10'000;         ///< Pairs of a topic and a consumer.
};

struct Options {
  RecordOptions records = {};
  enum class By : std::uint8_t { offset, key, trace_id };
  By by = By::offset;               ///< what records are marked by
  std::string only = {};                 ///< this key or trace id; "" all
  std::vector<std::string> topics = {};  ///< these only, as in FilterOptions; empty: all
  std::size_t max_written = 500'000, max_read = 500'000, max_marked = 200'000, max_actors = 50'000;
  DelayLimits delays = {};
  /// Computes the same delays without the lists of records, mostly from batch headers alone. It is how
  /// AnalyzerOptions::details fills Shard::delays, and is refused in AnalyzerOptions::trace.
  bool delays_only = false;
  std::vector<std::string> keys = {};  ///< With By::key, only these keys and `only`: see RecordFilter::keys.
  /// The delays and totals count only these records; empty: any. Selection chooses those that are listed.
  std::vector<NumberRange> partitions = {}, offsets = {};
  bool tombstones = false;  ///< `keys` and `only` match only records whose value is null.
  /// If set, it decides whether a transactional batch, in a message of that time, is left out. It may be called on
  /// one of the Pipeline's threads.
  std::function<bool(const ConversationInfo&, const Stamp&, const RecordsSeen&, const Batch&)> is_aborted = {};
};

/// Which records are listed.
struct Selection {
  std::int64_t offset = -1;      ///< -1: any
  std::int32_t partition = -1;   ///< -1: any
  std::uint64_t most = 100'000;  ///< records
  std::vector<NumberRange> partitions = {}, offsets = {};  ///< Empty: any.
};

/// A client as it writes or reads. Its group is what connections of the same client id and host say that were members
/// while it read: a program that was gone before is another one.
struct Actor {
  Person who;            ///< the address is the host only
  std::string group;            ///< "" not known, or none
  bool several_groups = false;  ///< the host and client id are those of members of several
};

/// Records that one Produce request wrote to one partition.
struct Written {
  PartitionKey partition;
  std::int64_t base = -1;  ///< -1: the answer told no offset
  std::uint32_t count = 0;
  std::uint32_t actor = 0;
  std::uint32_t broker = 0;  ///< as in Sighting
  Stamp first, at;  ///< the request: where it begins, when it was complete
  std::int64_t answered_ns = -1;
  std::int64_t timestamp = -1;  ///< of the first record, ms
  bool whole = true;  ///< false: the capture lacks part of the request, `at` is when the last of the rest came
  Fate fate = Fate::unknown;  ///< stored, aborted, damaged or unknown
};

/// Records that one answer gave to a reader, without a hole.
struct Read {
  PartitionKey partition;
  std::int64_t from = -1, to = -1;  ///< both included
  std::uint32_t actor = 0;          ///< a reader of Clients until TraceObserver::finish()
  std::uint32_t broker = 0;         ///< as in Sighting
  Stamp first, at;    ///< the answer
  bool whole = true;  ///< as above
  bool shared = false;  ///< From a ShareFetch response.
  std::optional<bool> acquired = {};  ///< With `shared`: whether the consumer acquired them, if the capture shows it.
  Fate fate = Fate::unknown;

  /// False for copies that do not count, and for those that a share consumer is not known to have acquired.
  [[nodiscard]] bool delivered() const noexcept { return counts(fate) && acquired.value_or(!shared); }
};

struct TopicShare {
  /// Records; read ones count each time.
  struct Side {
    std::uint64_t records = 0;
    std::uint64_t with_context = 0, valid = 0;  ///< with a trace header; with one that is valid
  };
  Side written, read;
};

/// End to end, of one topic and reader.
struct Delay {
  TopicNumber topic = no_topic;
  std::uint32_t actor = 0;
  std::uint64_t records = 0;  ///< read
  std::uint64_t matched = 0;  ///< whose production was seen
  Histogram ns;
};

struct TraceSeen {
  std::vector<Actor> actors;
  std::vector<Written> written;  ///< by partition and base offset
  std::vector<Read> read;        ///< by partition, from, time
  bool grouped = false;          ///< by key or trace id: only marked records are listed, those of one mark together
  std::vector<std::string> marks;
  std::map<std::pair<PartitionKey, std::int64_t>, std::uint32_t> marked;
  std::map<TopicNumber, TopicShare> topics;
  std::vector<Delay> delays;         ///< by topic, client id, host and group
  std::uint64_t without_offset = 0;  ///< records that were written, but no answer said where
  std::uint64_t failed = 0;          ///< records that were refused
  TopicLabels names;
  std::vector<TableLimit> limits;
  bool redacted = false;  ///< Header values are filler, so TopicShare::Side::valid means nothing.
};

}  // namespace kparse::analysis::trace
