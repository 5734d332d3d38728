// SPDX-License-Identifier: MIT
// Finds the records fields of a capture and the evidence of their fates, in the order in which their exchanges end.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "kparse/analysis/output.h"
#include "kparse/cluster.h"
#include "stream/frame/connection_map.h"
#include "kparse/events.h"
#include "analysis/records/client_ids.h"
#include "analysis/records/field_queue.h"
#include "analysis/records/produce_hold.h"
#include "protocol/decode/cut_records.h"
#include "protocol/decode/read_fields.h"
#include "model/fate/fetch_evidence.h"

namespace kparse::analysis {

/// Fetched records are given at once, and produced ones when their response assigns their offsets. They go without
/// if there is none, or if more than ProduceHold's limit waits. Some then wait in the FieldQueue, so call its finish()
/// after the last event.
class RecordObserver final : public Observer, RoutineObserver {
 public:
  RecordObserver(Cluster&, const RecordOptions&, RecordOut&, std::uint64_t hold_limit = ProduceHold::default_limit,
                 capture::MemoryHook = nullptr, std::size_t most_streams = model::Resends::default_streams);

  /// The messages that could not be read, and where the first was.
  struct Unread {
    std::uint64_t snapshot_bytes = 0;
    std::uint64_t unmatched = 0;  ///< responses that may have records, but cannot be decoded without their request
    Stamp unmatched_at;
    bool unmatched_has_batches = false;  ///< include_unmatched() would give some of their records.
    std::uint64_t undecoded = 0;  ///< whole messages that may have records, but are malformed or of an unknown version
    Error undecoded_error;
    Stamp undecoded_at;
  };
  [[nodiscard]] FieldReader& reader() noexcept { return reader_; }
  [[nodiscard]] FieldQueue& queue() noexcept { return queue_; }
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

  [[nodiscard]] Wants wants() const noexcept override { return Wants::fetches; }
  void begin_request(const ConversationInfo&, const Request&) override;
  void end_request(const ConversationInfo&, const Request&, const Error&) override;
  void begin_response(const ConversationInfo&, const Response&) override;
  void end_response(const ConversationInfo&, const Response&, const Error&) override;
  void on_records(const RecordsSeen&) override;
  void on_produce_answered(const ProduceAnswered&) override;
  void on_fetch_asked(const FetchAsked& asked) override { conversation_->fetches.on_request(asked); }
  void on_fetch_answered(const FetchAnswered& answered) override { conversation_->fetches.on_response(answered); }
  void on_partition_fetched(const PartitionFetched&) override;
  void on_gap(const ConversationInfo& c, const Gap& gap) override { state_of(c).fetches.on_loss(gap.from); }
  void on_unanswered(const ConversationInfo&, std::uint64_t serial) override;
  void on_close(const ConversationInfo&, Stamp) override;
  RoutineObserver* routine_observer() noexcept override { return this; }
  void prefetch(const ConversationInfo&, int step) const noexcept override;

 private:
  struct Answer {
    std::int32_t partition;
    std::uint32_t topic_size;
    std::size_t topic_at;      ///< in answer_topics_
    std::int64_t base_offset;  ///< -1: none
    std::size_t place;         ///< in the response: of two for a partition the first counts
    std::int16_t error;
  };
  struct Conversation {
    explicit Conversation(const ConversationInfo& c) : waiting(c) {}
    ProduceHold::Queue waiting;
    ClientIds clients;
    model::FetchEvidence fetches;
    std::optional<model::IdempotentBatch::Route> route;  ///< Of its newest client id.
  };
  /// A field of the current Fetch response. Its fetch offset comes after all fields.
  struct Fetched {
    TopicRef topic;
    std::int32_t partition;
    Bytes records;
    bool cut;
  };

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
  [[gnu::noinline]] void give_surplus();
  [[nodiscard]] TopicRef named(const TopicRef& t) const { return {t.id ? cluster_.topic_name(t.id) : t.name, t.id}; }
  /// Of the current message.
  [[nodiscard]] RecordField field_of(Via, const TopicRef&, std::int32_t partition, Bytes records, bool cut) const;
  void take_field(const RecordsSeen&, bool cut = false);
  /// Takes the field if the current message, which is not whole, ends in it with a CutBatch.
  [[gnu::cold, gnu::noinline]] bool take_cut_field(const RecordsSeen&);
  /// Gives the next of `fetched_`. `fetched` is null if the response is malformed.
  void give_fetched(const PartitionFetched* fetched);
  /// Completes the field, and says whether it is to be read.
  [[nodiscard]] bool admit(RecordField&);
  [[gnu::noinline]] void give(RecordField&&);
  [[gnu::noinline]] bool is_inferred(const std::uint8_t* topic_id);
  /// Gives a held request with the offsets in `answers_`, and lets go of it.
  void give_held(Conversation&, std::uint64_t serial);
  [[gnu::noinline]] void sort_answers();
  [[nodiscard]] const Answer* answer_for(const HeldField&) const;

  Cluster& cluster_;
  FieldReader reader_;
  FieldQueue queue_;
  std::function<bool(const RecordsPlace&)> selects_;
  ResponseTest selects_unmatched_;
  MessageTest selects_undecoded_;
  std::set<std::string, std::less<>> inferred_;  ///< Topic ids.
  std::vector<Fetched> fetched_;
  std::size_t next_fetched_ = 0;
  AcquiredRecords acquired_;
  ProduceHold hold_;
  ConnectionMap<Conversation> conversations_;
  std::vector<Answer> answers_;          ///< of the response at hand
  std::string answer_topics_;            ///< their ids or names; once for those of a topic
  const HeldField* sole_ = nullptr;          ///< all that waits for that response: then no answers are kept,
  std::optional<Answer> sole_answer_;        ///< but for the first that fits

  Conversation* conversation_ = nullptr;
  const Request* request_ = nullptr;     ///< at hand
  const Response* response_ = nullptr;
  ProgramSet programs_{interest_in_records()};
  std::optional<CutRecords> cut_;        ///< of the current message, once it has been searched
  const Output* output_ = nullptr;
  bool fits_ = false;                          ///< a fast path has read the current response to its end
  bool unmatched_ = false;
  Unread unread_;
};

}  // namespace kparse::analysis
