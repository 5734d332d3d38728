// SPDX-License-Identifier: MIT
// Opens the records fields of a capture, in the order in which their exchanges are complete.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "kparse/analysis/output.h"
#include "kparse/cluster.h"
#include "stream/frame/connection_map.h"
#include "kparse/events.h"
#include "analysis/records/client_ids.h"
#include "analysis/records/produce_hold.h"
#include "analysis/records/record_out.h"
#include "protocol/decode/cut_records.h"
#include "protocol/decode/read_fields.h"
#include "model/consumers/aborted_batches.h"
#include "model/consumers/acquired_records.h"

namespace kparse::analysis {

/// Fetched records are given at once, produced ones when their answer tells their offsets: or without, when there is none,
/// or when more than ProduceHold's limit waits. Memory: what waits, and the client ids of open conversations.
class RecordObserver final : public Observer, RoutineObserver {
 public:
  RecordObserver(const Cluster&, const RecordOptions&, RecordOut&,
                 std::uint64_t hold_limit = ProduceHold::default_limit, capture::MemoryHook = nullptr);

  /// What could not be read or trusted, and where it was first.
  struct Unread {
    std::uint64_t batches = 0;
    std::uint64_t snapshot_bytes = 0;
    std::uint64_t redacted = 0;  ///< batches whose compressed data is filler
    Error error;
    Stamp at;
    std::uint64_t wrong_crcs = 0;  ///< batches; their records were given all the same
    Stamp wrong_crc_at;
    std::uint64_t cut_batches = 0;
    std::uint64_t cut_records = 0;  ///< the whole ones in those batches
    std::uint64_t cut_and_compressed = 0;  ///< those batches of which compression hides all records
    Stamp cut_at;
    std::uint64_t unmatched = 0;  ///< responses that may have records, but cannot be decoded without their request
    Stamp unmatched_at;
    bool unmatched_has_batches = false;  ///< include_unmatched() would give some of their records.
    std::uint64_t undecoded = 0;  ///< whole messages that may have records, but are malformed or of an unknown version
    Error undecoded_error;
    Stamp undecoded_at;
  };
  /// Also gives the whole records of batches that the capture has cut.
  void include_unverified() noexcept { unverified_ = true; }
  /// Also gives the batches that prove themselves in responses without a request.
  void include_unmatched() noexcept { unmatched_ = true; }
  /// A stop cuts the messages in flight, so nothing counts as cut or unmatched once `output` is no longer wanted.
  void stop_with(const Output& output) noexcept { output_ = &output; }
  /// Opens only the fields for which `selects` is true.
  void select(std::function<bool(const RecordsPlace&)> selects) { selects_ = std::move(selects); }
  using ResponseTest = std::function<bool(const ConversationInfo&, const Response&)>;
  /// Takes only the responses without a request for which `selects` is true.
  void select_unmatched(ResponseTest selects) { selects_unmatched_ = std::move(selects); }
  using MessageTest = std::function<bool(const ConversationInfo&, const Stamp&, int api_key)>;
  /// Likewise for the messages that cannot be decoded.
  void select_undecoded(MessageTest selects) { selects_undecoded_ = std::move(selects); }
  [[nodiscard]] const Unread& unread() const noexcept { return unread_; }
  [[nodiscard]] std::uint64_t records() const noexcept { return records_; }

  void begin_request(const ConversationInfo&, const Request&) override;
  void end_request(const ConversationInfo&, const Request&, const Error&) override;
  void begin_response(const ConversationInfo&, const Response&) override;
  void end_response(const ConversationInfo&, const Response&, const Error&) override;
  void on_records(const RecordsSeen&) override;
  void on_produce_answered(const ProduceAnswered&) override;
  void on_unanswered(const ConversationInfo&, std::uint64_t serial) override;
  void on_close(const ConversationInfo&, Stamp) override;
  RoutineObserver* routine_observer() noexcept override { return this; }
  void prefetch(const ConversationInfo&, int step) const noexcept override;

 private:
  struct Answer {
    std::int32_t partition;
    std::uint32_t topic_size;
    std::size_t topic_at;      ///< in answer_topics_
    std::int64_t base_offset;  ///< -1: not written
    std::size_t place;         ///< in the response: of two for a partition the first counts
    std::int16_t error;
  };
  struct Conversation {
    explicit Conversation(const ConversationInfo& c) : waiting(c) {}
    ProduceHold::Queue waiting;
    ClientIds clients;
  };
  struct Sink;
  struct CutSink;

  void on_produce_request(const ConversationInfo&, const Request&, std::span<const PartitionData>) override;
  void on_produce_response(const ConversationInfo&, const Response&, std::span<const PartitionData>) override;
  void on_fetch_partitions(std::span<const PartitionData>) override;

  Conversation& state_of(const ConversationInfo& c) { return conversations_.get(c, c); }
  [[gnu::cold, gnu::noinline]] void take_unmatched(const ConversationInfo&, const Response&);
  [[gnu::cold, gnu::noinline]] void end_undecoded(const ConversationInfo&, const Frame&, int key, const Error&);
  /// A count that is too low leaves records among the bytes after the last field, which no event reports.
  [[gnu::noinline]] void check_surplus(const ConversationInfo&, const Frame&, const Message&, int version, Bytes body);
  [[nodiscard]] bool has_stopped() const noexcept { return output_ != nullptr && !output_->wanted(); }
  /// Of the request at hand.
  void hold(const TopicRef&, std::int32_t partition, Bytes records);
  [[nodiscard]] TopicRef named(const TopicRef& t) const { return {t.id ? cluster_.topic_name(t.id) : t.name, t.id}; }
  /// Of the current message.
  [[nodiscard]] RecordsPlace place_of(const RecordsSeen&) const;
  void take_field(const RecordsSeen&);
  /// Takes the field if the current message, which is not whole, ends in it with a CutBatch.
  [[gnu::cold, gnu::noinline]] bool take_cut_field(const RecordsSeen&);
  [[gnu::noinline]] void give(const RecordsPlace&, Bytes records, std::int64_t base_offset);
  /// The same for records that end in a CutBatch.
  [[gnu::cold, gnu::noinline]] void give_cut(const RecordsPlace&, Bytes records, std::int64_t base_offset);
  [[gnu::noinline]] void give_shared(const Batch&, const Record&, Bytes records);
  /// Gives a held request with the offsets in `answers_`, and lets go of it.
  void give_held(ProduceHold::Queue&, std::uint64_t serial);
  [[gnu::noinline]] void sort_answers();
  [[nodiscard]] std::pair<std::int64_t, std::int16_t> answer_for(const HeldField&) const;

  const Cluster& cluster_;
  const RecordOptions options_;
  RecordOut& out_;
  std::function<bool(const RecordsPlace&)> selects_;
  ResponseTest selects_unmatched_;
  MessageTest selects_undecoded_;
  Scratch scratch_;
  AbortedBatches aborted_;
  AcquiredRecords acquired_;
  ProduceHold hold_;
  ConnectionMap<Conversation> conversations_;
  std::vector<Answer> answers_;          ///< of the response at hand
  std::string answer_topics_;            ///< their ids or names; once for those of a topic
  const HeldField* sole_ = nullptr;          ///< all that waits for that response: then no answers are kept,
  std::int16_t sole_error_ = 0;
  std::optional<std::int64_t> sole_offset_;  ///< but for this of the first that fits

  Conversation* conversation_ = nullptr;
  const Request* request_ = nullptr;     ///< at hand
  const Response* response_ = nullptr;
  ProgramSet programs_{interest_in_records()};
  std::optional<CutRecords> cut_;        ///< of the current message, once it has been searched
  const Output* output_ = nullptr;
  const std::uint8_t* first_field_ = nullptr;  ///< of the current response, among those with any bytes
  bool fits_ = false;                          ///< a fast path has read the current response to its end
  bool unverified_ = false, unmatched_ = false;
  Unread unread_;
  std::uint64_t records_ = 0;
};

}  // namespace kparse::analysis
