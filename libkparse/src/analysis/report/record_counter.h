// SPDX-License-Identifier: MIT
// Opens record batches and counts what is in them.
#pragma once

#include <map>
#include <optional>

#include "protocol/dump/record_match.h"
#include "kparse/compress.h"
#include "kparse/events.h"
#include "kparse/record_listener.h"
#include "kparse/records.h"
#include "analysis/report/headers/headers.h"
#include "kparse/analysis/totals.h"
#include "analysis/report/topic_clients.h"
#include "analysis/report/topics.h"

namespace kparse::analysis::report {

/// Who sent or got the records that are being counted, and in which message.
struct RecordsSource {
  LiveTopicClient* client = nullptr;  ///< Null if its row was left out.
  const Stamp* at = nullptr;
  std::int16_t old_version = -1;  ///< The message's version, if that cannot carry headers.
  std::uint8_t acks = 0;          ///< An index into TopicClientRow::acks.
  std::uint32_t cluster = 0;
};

/// Allocates nothing per record: a header name that was not in the record before costs a table lookup.
class RecordCounter {
 public:
  /// `names`: what header names mean; must outlive the tables. Without `short_cuts`, for tests, neither a lone
  /// record nor the usual headers have a way of their own.
  RecordCounter(const RecordOptions& options, const HeaderRegister& names, bool short_cuts)
      : options_(options),
        names_(names),
        short_cuts_(short_cuts),
        lone_(short_cuts && options.open && options.verify_crc) {}

  /// `row`: of the topic; nullptr: only the totals count (snapshots, and topics that were left out). `also`: hears of
  /// batches and records, too; mostly nullptr.
  void count(const RecordsSeen&, LiveTopic* row, HeaderTables&, Seen&, RecordListener* also = nullptr);
  /// count() of produced or fetched records that nobody else hears of. False: see read_lone_record(); count() is next.
  template <bool produced>
  [[nodiscard]] bool count_lone(Bytes records, const TopicRef&, LiveTopic&, HeaderTables&, Seen&);

  /// Counts nothing, and only passes the batches and records to their listeners.
  void pass_on(const RecordsSeen&, HeaderTables&, RecordListener* also);

  /// Before the first count: fills TopicClientRow::header_matches for these.
  void match_headers(const std::vector<std::string>& forms);

  RecordsSource source;  ///< Set it before each count.

 private:
  template <bool shared>
  struct Sink;
  [[gnu::noinline]] HeaderSums count_headers(Via, const TopicRef&, LiveTopic*, HeaderTables&, bool of_draft,
                                             const Record&);

  [[gnu::cold, gnu::noinline]] void count_matches(const Batch&, const Record&);

  RecordOptions options_;
  const HeaderRegister& names_;
  bool short_cuts_;
  bool lone_;  ///< read_lone_record() may be tried
  std::map<std::string, std::optional<RecordMatcher>> matchers_;  ///< Each refers to its key.
  Scratch scratch_;
  KeyBuilder key_;
  std::uint64_t record_ = 0;  ///< of the newest with headers
};

}  // namespace kparse::analysis::report
