// SPDX-License-Identifier: MIT
// Finds the earlier attempt of a record that a producer sends again, after the broker has refused it or has not
// confirmed it. The producer is a host and a client id, so the connection and the batch may differ.
//
// A client library keeps a record's timestamp and partition, and with those any equal key and value match. An
// application that retries gives a new timestamp, and may get another partition. Its record matches only if the key and
// value are distinctive, and the producer has not used them for another record.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "analysis/report/headers/copy_matcher.h"
#include "base/support/hash_table.h"

namespace kparse::analysis::report {

/// A record that lacks headers of its earlier attempt.
struct LossyResend {
  RecordVisit earlier, again;
  bool old_format = false;
  std::vector<std::pair<std::string_view, std::string_view>> losses = {};  ///< The name, and the new one or "".
};

class ResendMatcher {
 public:
  /// One partition of a Produce request.
  struct Write {
    std::uint64_t connection = 0, serial = 0;
    std::int32_t partition = -1;
    std::size_t topic = 0;  ///< A hash of its wire_form().

    auto operator<=>(const Write&) const = default;
  };
  struct Match {
    RecordVisit earlier;
    std::vector<HeaderDigest> headers;  ///< Those that every equal record among the earlier attempts has.
    std::uint64_t attempt = 0;
  };
  using Report = std::function<void(const LossyResend&)>;

  /// It forgets the oldest writes beyond `most_records`, and sooner if they have many headers.
  ResendMatcher(std::size_t most_records, Report report) : most_records_(most_records), report_(std::move(report)) {}

  /// Call it before the records of a write.
  void begin_write(const Write& write, const RecordVisit& visit);
  std::optional<Match> add_record(const Record& record, const WrittenContent& content,
                                  const std::vector<HeaderDigest>& headers);
  /// Reports it now, or once the earlier attempt is known to get no response.
  void add_loss(const Match& match, LossyResend resend);

  void add_response(const Write& write, std::int16_t error);
  /// Ends the writes of a request that have had no response. With `unconfirmed`, the capture would have shown one.
  void end_request(std::uint64_t connection, std::uint64_t serial, bool unconfirmed);

  [[nodiscard]] std::size_t most_records() const noexcept { return most_records_; }
  /// Records with headers that had to make room before they were acknowledged or sent again.
  [[nodiscard]] std::uint64_t forgotten() const noexcept { return forgotten_; }

 private:
  struct Sent {
    std::size_t content;
    std::int64_t timestamp;
    std::uint32_t headers_end;  ///< In Attempt::headers.
    bool unique;                ///< Its key and value identify it.
  };
  struct Attempt {
    Write write;
    RecordVisit visit;
    std::vector<Sent> records = {};
    std::vector<HeaderDigest> headers = {};
    std::size_t load = 0;
    std::uint64_t awaited = 0;  ///< Records with headers that have not been sent again.
    bool indexed = false, failed = false;
    std::vector<LossyResend> unproven = {};  ///< Seen while a response could still come.
  };
  /// The producer, the content, the timestamp and the partition. The last two are -1 to match by content alone.
  using Key = std::tuple<const CopyParty*, std::size_t, std::int64_t, std::int32_t>;
  struct Original {
    std::uint64_t attempt = 0;  ///< The first, if several have equal records.
    std::int64_t timestamp = -1;
    std::uint32_t count = 0;
    bool unique = false;
    std::vector<HeaderDigest> headers = {};
  };
  using Attempts = std::map<std::uint64_t, Attempt>;

  /// Finds the earlier attempt of the record, and uses it up. It changes `sent.unique` to that of the earlier one.
  std::optional<Match> take_original(const Attempt& current, Sent& sent);
  void index(std::uint64_t number, Attempt& attempt);
  void grow(Attempt& attempt, std::size_t load);
  void remove(Attempts::iterator attempt);

  std::size_t most_records_, load_ = 0;
  Report report_;
  Attempts attempts_;                       ///< By number, which is in the order of sending.
  std::map<Write, std::uint64_t> waiting_;  ///< The attempts that have no response so far.
  /// Of the attempts that have failed or are overdue, so that healthy traffic needs no search.
  capture::HashMap<Key, Original> originals_;
  std::uint64_t newest_ = 0, newest_overdue_ = 0, forgotten_ = 0;
};

}  // namespace kparse::analysis::report
