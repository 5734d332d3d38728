// SPDX-License-Identifier: MIT
// The part of the model that follows the batches of idempotent producers through their retries, and checks sequence
// numbers as brokers do. Source: KIP-98, KIP-360; Kafka's ProducerStateManager and TransactionManager.
#pragma once

#include <array>
#include <optional>

#include "model/producers/producers.h"

namespace kparse::model {

class ProxyNotes;
class Sequences;

/// When a Produce request was on the wire.
struct Attempt {
  Stamp first, at;
  bool whole = true;
};

/// A batch with a producer id.
struct ProducerSent : BatchSent {
  using Source = Sequences;
  const Producer& producer;
  bool duplicate;  ///< The broker may already have a batch with these sequence numbers.
  bool skips;      ///< It leaves a gap in the sequence, and the capture lacks nothing since the previous batch.
};

/// Records that a broker has acknowledged for the first time, or that were sent with acks=0 and so are never retried.
struct Stored : Origin {
  using Source = Sequences;
  const Partition& partition;
  std::int64_t records;
  std::uint32_t bytes;  ///< Of their batches. Saved series lack it.
  bool acknowledged;
};

/// Every attempt to send the batch has been rejected, so it is not in the log.
struct BatchRejected : Appended {
  using Source = Sequences;
};

/// A batch that the broker will discard if it has the earlier one. `sequence` is `repeated` or `changed`.
struct BatchResent : BatchSent {
  using Source = Sequences;
  std::int16_t refusal;  ///< If the broker has certainly refused every earlier attempt, the newest error code. Else 0.
};

/// A batch on the current connection has a wrong sequence number, and nothing that the capture may lack explains it.
struct OutOfSequence {
  using Source = Sequences;
  Ref<Partition> partition;
  std::int64_t producer_id = -1;
  std::int16_t epoch = -1;
  std::int32_t sequence = 0, expected = 0;
  Stamp at;
};

class Sequences final : public Part, public Channels<ProducerSent, Stored, BatchRejected, BatchResent, OutOfSequence> {
 public:
  explicit Sequences(Model& model);

  /// For a resent batch that has not been acknowledged, the first attempt that the broker did not reject. Else null.
  [[nodiscard]] const Attempt* first_attempt(const Write& write) const noexcept { return first_attempts_.find(write); }

  /// Whether the current Appended record is for a batch that the broker has acknowledged before.
  [[nodiscard]] bool acknowledged_before() const noexcept { return acknowledged_before_; }

  void expire(std::int64_t before_ns) override;
  void end_request(const ConversationInfo& c, const Request& request, const Error& error) override;
  void on_gap(const ConversationInfo& /*c*/, const Gap& /*gap*/) override { count_loss(); }
  void on_resync(const ConversationInfo& /*c*/, Side /*from*/, std::uint64_t /*skipped*/) override { count_loss(); }
  void on_unanswered(const ConversationInfo& /*c*/, std::uint64_t /*serial*/) override {
    keep_doubts(traffic_.exchange);
  }
  void on_close(const ConversationInfo& c, Stamp at) override;

 private:
  /// Clients keep at most five batches in flight for a partition.
  static constexpr std::size_t remembered = 8;

  struct Range {
    std::int32_t base = -1, count = 0;
    friend bool operator==(const Range&, const Range&) = default;
  };
  struct Key {
    std::int16_t epoch = -1;
    Range range;
    friend bool operator==(const Key&, const Key&) = default;
  };
  struct Unacknowledged {
    Key key;
    std::uint32_t copies = 0;    ///< The attempts that have not been rejected.
    Attempt first = {};          ///< Of those.
    std::int32_t expected = -1;  ///< If its sequence seemed wrong.
    std::int16_t error = 0;      ///< Of the newest attempt.
    std::uint64_t order = 0;     ///< Likewise.
    bool written = false;        ///< A rejection was injected after the broker had handled the request.
    bool acknowledged = false;   ///< It was sent again although an earlier attempt had succeeded.
    bool damaged = false;        ///< The newest attempt had a wrong CRC, so its records are unknown.
  };
  /// What one client sends to one partition with one producer id. A proxy that forwards it is another client.
  struct Stream {
    std::int16_t epoch = -1;
    std::uint8_t next_place = 0;
    std::int32_t next = 0, after_acknowledged = -1;
    std::uint64_t batches = 0;
    /// After an error, what the client makes of the batches sent until then is not known. Their number, or 0.
    std::uint64_t unsettled = 0;
    std::array<Range, remembered> recent{};
    std::vector<Unacknowledged> unacknowledged;
    // As of the newest batch.
    std::uint64_t connection = 0, losses = 0;
    Ref<Server> server;
    std::int64_t at_ns = 0;
  };
  struct Sender {
    /// By partition number, a hash of the topic, and Client::number.
    std::map<std::tuple<std::int32_t, std::size_t, std::uint64_t>, Stream> streams;
    // As of the newest epoch that a coordinator granted.
    std::int16_t epoch = -1;
    std::uint64_t client = 0, losses = 0;
    std::int64_t at_ns = 0;
  };
  struct InFlight {
    Ref<Producer> producer;  ///< It owns the stream.
    Stream* stream = nullptr;
    Key key;
    std::uint64_t order = 0;
    bool duplicate = false;
    bool complete = false;  ///< No earlier batch can have been lost by the capture, or sent to another leader.
  };
  /// A sequence that is wrong unless the broker accepts it.
  struct Doubt {
    OutOfSequence wrong;
    std::optional<std::uint64_t> losses;  ///< Without it, only a rejection confirms the doubt.
  };

  void on_granted(const TxnResponded& response);
  void on_sent(const BatchSent& sent);
  void on_appended(const Appended& appended);
  void settle(const Appended& appended);
  Stream* stream_of(const Producer& producer, const BatchSent& sent);
  void add_attempt(InFlight& flight, const BatchSent& sent);
  void check(InFlight& flight, const BatchSent& sent, Unacknowledged& batch, bool acknowledged);
  /// These two return the sequence that the batch should have had, or -1 if it is plausible.
  std::int32_t begin_epoch(Stream& stream, const Sender& sender, const BatchSent& sent, bool complete);
  static std::int32_t advance(Stream& stream, const Range& range, bool known, bool complete);
  void keep_doubts(const Exchange* request);
  void count_loss();
  [[nodiscard]] std::uint64_t losses() const noexcept;

  const Connections& traffic_;
  const Partitions& partitions_;
  Producers& producers_;
  const ProxyNotes& notes_;
  Slot<Producer, Sender> senders_;
  PerWrite<InFlight> in_flight_;
  PerWrite<Attempt> first_attempts_;
  PerWrite<Doubt> doubts_;
  PerConnection<std::vector<Doubt>> unanswered_;
  Quota stream_quota_, doubt_quota_{2'000};
  std::vector<std::uint64_t> losses_;  ///< How often the capture has lacked bytes, by a hash of the client's host.
  bool acknowledged_before_ = false;
};

}  // namespace kparse::model
