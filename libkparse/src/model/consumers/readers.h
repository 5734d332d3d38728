// SPDX-License-Identifier: MIT
// The part of the model that knows where each consumer and follower reads.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "model/consumers/deliveries.h"
#include "model/core/instances.h"
#include "model/core/partition_map.h"

namespace kparse::model {

class Readers;

/// One instance of a client that fetches a partition from one server, also on consecutive connections.
/// Like a Connection, it is removed whatever refers to it: attach state with a Slot.
struct Reader : Entity {
  static Registry& registry(Model& model);

  Ref<Partition> partition;
  Ref<Client> client;  ///< Null beyond the limit.
  Ref<Server> server;  ///< Likewise.
  bool follower = false;
  bool held = false;  ///< In the newest response, an open transaction kept `end` below the high watermark.

  // From its requests.
  std::int32_t max_bytes = -1;
  std::int64_t position = -1;
  std::int64_t moved_ns = 0;                 ///< Since when it has had this position.
  std::uint64_t connection = 0, serial = 0;  ///< Of the newest request that named the partition.

  /// From the newest response: the high watermark, or the last stable offset for read_committed. -1 if unknown.
  std::int64_t end = -1;
  std::int64_t next = -1;         ///< See ReaderServed.
  std::uint64_t session = 0;      ///< Identifies the unbroken series of responses that `next` comes from, or 0.
  std::int32_t batch_epoch = -1;  ///< The highest leader epoch in the batches that it was sent.

  /// The offsets that it could read and has not asked beyond.
  [[nodiscard]] std::int64_t behind() const noexcept { return position >= 0 && end > position ? end - position : 0; }
};

/// A response has a reader's partition, without an error.
struct ReaderServed : Origin {
  using Source = Readers;
  const Reader& reader;
  const PartitionFetched& result;
  std::int64_t position;      ///< The offset that it asked for. At most that, if no captured message shows it.
  std::int64_t next;          ///< The first offset that it has not been sent.
  std::int64_t previous_end;  ///< Reader::end before this response.
  std::int64_t timestamp;     ///< The newest one of the first batch, in ms, or -1.
  std::int64_t pause_ns;      ///< From the last response that left it at the end until this request. -1 if unknown.
  std::int64_t repeated;      ///< How many of these offsets it was sent before.
  bool rewound;               ///< It has just gone back to them.
  bool named;                 ///< The request named the partition, and did not leave that to its session.
  Delivery delivery;          ///< For a follower, it counts offsets.
};

/// A reader was sent records, and has then fetched the same offset and was sent records again.
struct FetchRepeated : Origin {
  using Source = Readers;
  const Reader& reader;
  const PartitionFetched& result;
  std::int64_t end;     ///< See Reader::end.
  std::uint64_t times;  ///< Consecutive responses, from 2.
  Stamp first, last;
  std::span<const FetchedBatch> batches;  ///< The complete ones of this response. Empty for a follower.
};

/// A consumer asks for an offset beyond the records that it was sent, and has not looked up an offset in between.
struct OffsetsSkipped : Origin {
  using Source = Readers;
  const Reader& reader;
  std::int64_t from, to, high_watermark;
  std::int64_t pause_ns;  ///< Since the previous response.
};

/// A consumer got OFFSET_OUT_OF_RANGE and continues at another offset, perhaps at another server.
struct PositionReset : Origin {
  using Source = Readers;
  const Reader& reader;
  std::int64_t from, to;
  std::int64_t pause_ns;  ///< Since the error.
};

/// A response starts with a batch that ends before the requested offset.
struct EarlierBatchFetched : Origin {
  using Source = Readers;
  const PartitionFetched& result;
  std::int64_t last_offset;
};

/// A request waits for more bytes than the limits of all its partitions allow.
struct MinBytesUnreachable : Origin {
  using Source = Readers;
  std::int64_t min_bytes, allowed;
};

/// A consumer got a response without records, error or throttle time.
struct NothingFetched : Origin {
  using Source = Readers;
  std::uint64_t times;  ///< Consecutive responses on the connection, from 1.
  std::int32_t min_bytes, max_wait_ms;
  Stamp requested;
  std::int64_t latency_ns;
};

/// A response has opened a fetch session, or has an error for the whole request.
struct FetchSessionChanged : Origin {
  using Source = Readers;
  const FetchAnswered& result;
  std::uint64_t opened;  ///< Consecutive fetches on the connection that each opened one without closing another.
};

class Readers final : public Part,
                      public Channels<ReaderServed, FetchRepeated, OffsetsSkipped, PositionReset, EarlierBatchFetched,
                                      MinBytesUnreachable, NothingFetched, FetchSessionChanged> {
 public:
  explicit Readers(Model& model);

  /// The current connection's reader of this partition. Null if it has none.
  [[nodiscard]] const Reader* find(const TopicRef& topic, std::int32_t number);
  /// The newest response that has a reader's partition, or whose session left it out because nothing had changed.
  struct Confirmation {
    Stamp at;
    bool empty = false;  ///< It had no record at all, and was not throttled.
  };
  /// Nothing if the reader has given the partition up, or the capture may have missed a response.
  [[nodiscard]] std::optional<Confirmation> confirmation_of(const Reader& reader) const noexcept;
  /// Calls f(reader).
  template <class F>
  void each_of(const Partition& partition, const F& f) {
    progress_.each(partition, [&f](const Progress& progress) { f(std::as_const(*progress.reader)); });
  }
  [[nodiscard]] const Pool<Reader>& all() const noexcept { return readers_; }

  [[nodiscard]] Wants wants() const noexcept override { return Wants::fetches | Wants::batches; }
  void begin_request(const ConversationInfo& c, const Request& request) override;
  void on_fetch_asked(const FetchAsked& fetch) override;
  void begin_response(const ConversationInfo& c, const Response& response) override;
  void on_batch(const BatchSeen& seen) override;
  void on_fetch_answered(const FetchAnswered& fetch) override;
  void end_response(const ConversationInfo& c, const Response& response, const Error& error) override;
  void on_unanswered(const ConversationInfo& c, std::uint64_t serial) override;
  void on_gap(const ConversationInfo& c, const Gap& gap) override;

 private:
  friend Reader;

  /// The partition limits of a request, with those of the earlier requests of its session.
  struct Limits {
    std::uint64_t epoch = 0;  ///< 0 if they are not known.
    std::int64_t partitions = 0, bytes = 0;
  };
  /// What is known of a connection that fetches. Epochs are unique among all connections.
  struct Fetcher {
    std::uint64_t instance = 0;
    std::uint64_t epoch = 0;    ///< It changes when the capture may have missed a response.
    std::uint64_t session = 0;  ///< Likewise, and with each request that lists all its partitions.
    Stamp responded;
    Limits limits;
    std::uint64_t empty = 0, sessions_opened = 0;
    std::int32_t session_id = 0, min_bytes = 0, max_wait_ms = 0;
    bool consumer = false, answered = false;
    bool starts_anew = false;  ///< It looked up an offset before its first fetch.
  };
  struct Remove {
    Pool<Reader>* pool;
    void operator()(const Reader* reader) const noexcept { pool->remove(*reader); }
  };
  /// A reader, and the newest response to it.
  struct Progress {
    std::unique_ptr<Reader, Remove> reader;
    std::uint64_t limits_epoch = 0;  ///< Of the Limits that include it.
    std::uint64_t epoch = 0;         ///< The Fetcher's, if `next` is known.
    std::uint64_t connection = 0;
    std::int64_t offset = -1, next = -1, high_watermark = -1;
    std::int64_t furthest = -1;  ///< The highest `next` so far.
    std::int64_t requested_ns = 0, answered_ns = 0;
    std::uint64_t times = 0;  ///< Consecutive responses with records for `offset`.
    Stamp since;              ///< The first of them.
    bool empty = false;
  };
  struct OutOfRange {
    std::int64_t offset = -1, time_ns = 0;
  };
  /// The last offsets of the first and of the furthest complete batch of a partition in the current response.
  struct Batches {
    const Topic* topic;
    std::int32_t partition;
    std::int64_t first, last;
    std::int64_t base, timestamp;    ///< Of the first.
    std::size_t begin, end;          ///< In `headers_`.
    std::int32_t leader_epoch = -1;  ///< The highest.
  };

  Fetcher& fetcher();
  void serve(Progress& progress, const Fetched& fetched, const Batches* batches, const Fetcher& from);
  Progress* progress_of(const Partition& partition, const Fetcher& from);
  void remove_disconnected();
  void request(const FetchAsked& fetch, const FetchTarget& target, Fetcher& from);
  static void take_from_limits(Progress& progress, Limits& limits) noexcept;
  void check_skip(const Progress& progress);
  void check_reset(const Reader& reader);
  const Batches* batches_of(const Partition& partition) noexcept;
  void on_fetched(const Fetched& fetched);
  [[nodiscard]] bool continues(const Progress& progress, const Fetched& fetched, const Fetcher& from) const noexcept;
  void count_repeats(Progress& progress, const Fetched& fetched, const Batches& batches, const Fetcher& from);
  void lose_track() noexcept;
  void join(const PartitionsJoined& partitions);

  const Connections& traffic_;
  Topics& topics_;
  Partitions& partitions_;
  Quota listed_quota_{FetchAsked::max_listed};
  Pool<Reader> readers_;
  InstanceNumbers at_server_, in_cluster_;
  PerConnection<Fetcher> fetchers_;
  Slot<Client, std::int64_t> lookups_;  ///< When it last sent ListOffsets or OffsetFetch.
  PartitionMap<Progress> progress_;
  PartitionMap<OutOfRange> out_of_range_;
  std::uint64_t epochs_ = 0;
  std::size_t added_ = 0;  ///< Readers since remove_disconnected().
  std::int64_t removed_ns_ = never_ns;

  // The current response.
  std::int64_t requested_ns_ = 0;
  std::uint64_t serial_ = 0;
  Stamp answered_;
  std::vector<Batches> batches_;
  std::vector<FetchedBatch> headers_;  ///< Empty for a follower.
  std::size_t next_batches_ = 0;
  bool to_consumer_ = false, read_committed_ = false, empty_ = false;
};

}  // namespace kparse::model
