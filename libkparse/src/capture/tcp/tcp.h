// SPDX-License-Identifier: MIT
// TCP: segments to connections, and to the bytes of each direction in order.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "base/support/hash_table.h"
#include "capture/tcp/conn.h"
#include "capture/net/segment.h"
#include "capture/tcp/filter_signs.h"
#include "capture/tcp/sequence_index.h"
#include "capture/tcp/waits.h"
#include "kparse/analysis/capture_stats.h"
#include "kparse/analysis/memory_hint.h"
#include "kparse/bytes.h"
#include "kparse/stamp.h"
#include "kparse/transport_events.h"

namespace kparse::capture {

enum class CloseReason : std::uint8_t {
  fin,  ///< both directions ended
  reset,
  reused,   ///< a new connection has the same addresses and ports
  evicted,  ///< the table was full and this one idle longest
  capture_end,
};

/// What a handler loses if an open connection is evicted.
enum class Interest : std::uint8_t {
  none,  ///< It does not follow this connection.
  some,
  high,  ///< Evicted only after the others.
};

/// One direction of a connection. The Conn lives as long as its table, but may have become another connection's.
struct Flow {
  Conn* conn = nullptr;
  int direction = 0;
};

/// Told what happens on connections. Everything about one direction comes in stream order, without overlap: data and
/// gaps tile it from offset 0. Between the directions the order is causal: bytes come after all that their sender had
/// acknowledged by then, so an answer never precedes its question, even where the capture has them the wrong way round.
class StreamHandler {
 public:
  virtual ~StreamHandler() = default;
  /// Is on_segment wanted? Asked once, before the first packet.
  [[nodiscard]] virtual bool wants_segments() const noexcept { return false; }
  /// A limit in place of TcpOptions::max_connections. Asked once, before the first packet.
  [[nodiscard]] virtual std::optional<std::size_t> max_connections() const noexcept { return std::nullopt; }
  /// Asked when the table is full. Two readings give connections the same numbers only if they evict the same ones.
  [[nodiscard]] virtual Interest interest(const Conn&) const noexcept { return Interest::some; }
  /// Before the first packet. A handler that holds data back itself registers that with `waits`, which lives as long as
  /// the table.
  virtual void on_start(Waits& /*waits*/) {}
  /// Only while Waits::active(), after each packet and each wait that ended: all that belongs before this position has
  /// been delivered. A handler that puts events into capture order releases them now. True: it still holds too many,
  /// and the oldest wait has to end.
  virtual bool on_horizon(std::uint64_t /*position*/) { return false; }
  /// The connection was found under further addresses: see Conn::address and Conn::translated_address.
  virtual void on_translated(Conn&) {}
  /// Each segment of an open connection, before anything that it brings about. Strays aren't told of.
  virtual void on_segment(Conn&, const SegmentSeen&) {}
  /// After on_segment, if the packet has a comment and is no duplicate.
  virtual void on_comment(Conn&, const CommentSeen&) {}
  virtual void on_open(Conn&, const Stamp&) {}
  /// `direction` sent the SYN. At most once, before its data in all but odd cases.
  virtual void on_syn(Conn&, int /*direction*/, const Stamp&) {}
  /// The other direction's SYN was seen, and nothing tells where this one begins: offset 0 is the first byte seen.
  virtual void on_begin_missed(Conn&, int /*direction*/) {}
  /// Bytes of one packet: `carried` is that packet, `now` the one with which they were complete up to here (a later
  /// one if they waited for a hole to fill; for bytes behind a lost hole their own). The view ends with the call.
  virtual void on_data(Conn&, int /*direction*/, std::uint64_t /*offset*/, Bytes, const Stamp& /*carried*/,
                       const Stamp& /*now*/) {}
  /// `bytes` that the capture lacks: `cut` by the snapshot length, else lost. `shown` is the first packet that tells of
  /// them, `now` the one from which on the receiver is known to be past them.
  virtual void on_gap(Conn&, int /*direction*/, std::uint64_t /*offset*/, std::uint64_t /*bytes*/, bool /*cut*/,
                      const Stamp& /*shown*/, const Stamp& /*now*/) {}
  /// FIN: after the last byte.
  virtual void on_end(Conn&, int /*direction*/, const Stamp&) {}
  /// The last call for this connection. After a RST or both FINs the stamp is that of its last packet.
  virtual void on_close(Conn&, CloseReason, const Stamp&) {}

  /// See kparse/prefetch.h, with a step more for what Conn::user points to.
  static constexpr int prefetch_steps = kparse::prefetch_steps + 1;
  /// Whose data will probably come soon, in that order: the first is due for the last step, the last for step 0. Some
  /// may be nobody, or closed.
  virtual void prefetch(std::span<const Flow, prefetch_steps>) const noexcept {}
};

struct TcpOptions {
  std::size_t max_connections = 1u << 20;  ///< live ones; see TcpTable::make_room
  /// Of them, those that have carried no data: past it the oldest of these is closed, so that a flood of SYNs costs little.
  std::size_t max_silent = 1u << 16;
  std::size_t max_closed = 1u << 15;       ///< remembered, so that stragglers open no conversation
  std::size_t max_held = 32u << 20;        ///< bytes waiting for holes to fill, all connections together
  std::size_t max_held_direction = 16u << 20;
  /// A hole that the peer's ACK covers is given up after so many packets of the connection and so much time (or 16
  /// times the packets): captures have packets out of place. The limits of Waits apply as well.
  std::uint32_t wait_packets = 64;
  std::int64_t wait_ns = 20'000'000;
  /// A connection that was reset, or whose ends were seen but not all before them, is kept for so many TCP packets of
  /// the capture, for the same reason.
  std::uint32_t linger_packets = 1024;
  bool short_cut = true;  ///< for segments that come in turn; off to test that it changes nothing
  std::int64_t idle_timeout_ns = 0;  ///< for advance(); 0: none
  MemoryHook memory_hook = nullptr;
  std::int64_t longest_wait_ns = Waits::longest_ns;
};

/// Not thread-safe. Memory: about 1 KiB a live connection, plus what is held, both bounded. In-order bytes are passed
/// on without copying. Nothing depends on wall-clock time.
class TcpTable final : Waits::Owner {
 public:
  explicit TcpTable(StreamHandler& handler, TcpOptions options = {})
      : handler_(handler), options_(options), tells_segments_(handler.wants_segments()) {
    options_.max_connections = handler.max_connections().value_or(options_.max_connections);
    handler.on_start(waits_);
  }
  ~TcpTable() override;
  TcpTable(const TcpTable&) = delete;
  TcpTable& operator=(const TcpTable&) = delete;

  /// `guess`: whose it probably is, which saves looking that up; put right if it isn't.
  void add(const Segment&, const Stamp&, Flow* guess = nullptr);
  /// Time passes without a packet: ends the waits that are overdue, and closes idle connections.
  void advance(std::int64_t time_ns);
  /// The input has paused, so no reordered packet is on its way: ends the waits, and leaves the clock as it is.
  void pause();
  /// The end of the capture: closes all connections, in order of their numbers.
  void finish();
  [[nodiscard]] const TcpStats& stats() const noexcept { return stats_; }
  [[nodiscard]] std::size_t live() const noexcept { return live_; }

 private:
  static constexpr std::uint64_t far = 64u << 20;  // sequence numbers so far from all others are another connection's

  static constexpr std::size_t many_connections = 64;  // see MemoryHint
  static constexpr std::int64_t late_copy_ns = 100'000'000;

  struct Reference {
    std::uint64_t due;
    Conn* conn;
    std::uint64_t number;  // a Conn is used again; the number tells
  };
  /// A recent segment with data.
  struct Sent {
    const Direction* by;
    std::int64_t time_ns;
    std::uint32_t seq, length, timestamp, ip_id;
  };

  // tcp_table.cpp: which connection
  Flow look_up(const Segment&);
  void process(Conn&, int d, const Segment&);
  void process_with_copies(Conn&, int d, const Segment&);
  void out_of_turn(Conn*, int d, const Segment&);
  void follow(Conn*, int d, const Segment&);
  bool duplicate(Conn&, Direction&, const Segment&);
  bool in_turn(const Conn&, const Direction& me, const Direction& peer, const Segment&) const;
  void pass_on(Conn&, int d, Direction& me, Direction& peer, const Segment&);
  Conn& open(const ConnKey&, const Segment&, bool swapped);
  Conn& reopen(Conn&, int d, const Segment&);
  void close(Conn&, CloseReason);
  void forget(Conn&);
  static bool silent(const Reference&) noexcept;
  void evict(Conn&);
  void evict_silent();
  void make_room();
  void touch(Conn&);
  void unlink(Conn&);
  void linger(Conn&);
  void close_lingering();
  void close_ended(Conn&);

  // tcp_track.cpp: what a segment's header says
  bool begins_anew(const Conn&, int d) const;
  Conn* on_syn(Conn&, int d, const Segment&);
  void on_rst(Conn&, int d, const Segment&);
  void check_reset(Conn&, int d, const Segment&);
  bool continues_closed(const Conn&, int d, const Segment&) const;
  bool foreign(const Conn&, int d, const Segment&) const;
  void on_ack(Conn&, int d, const Segment&);
  bool stray(const Conn&, int d, const Segment&) const;
  bool straggler(const Conn&, int d, const Segment&) const;
  bool second_stray(Conn&, int d, const Segment&);
  void say_syn(Conn&, int d);

  // tcp_segments.cpp: each segment by itself
  void tell(Conn&, int d, const Segment&, bool duplicate);
  void tell_in_turn(Conn&, int d, const Segment&);
  static bool sent_before(const Direction&, std::uint64_t from, std::uint64_t to);

  // tcp_stream.cpp: bytes in order
  void on_payload(Conn&, int d, const Segment&);
  void deliver(Conn&, int d, Bytes, const Moment& carried, bool waited);
  void cut(Conn&, int d, std::uint64_t end, const Moment&);
  void check_end(Conn&, int d);
  void hold(Conn&, int d, std::uint64_t at, Bytes, std::uint64_t wire, const Segment&);
  void retransmitted(Conn&, int d, std::uint64_t from, std::uint64_t to);
  static bool conflicts(const Direction&, const Segment&);

  // tcp_clocks.cpp: acknowledgements that precede their segments
  /// The bytes of direction `d` were acknowledged up to `position`.
  void note_early_ack(Conn&, int d, std::uint64_t position) const;
  /// For a capture in time order, where the acknowledgement comes first. Call it before the segment changes anything.
  void check_segment_time(Conn&, int d, const Segment&);
  /// For a capture in the order of the wire, where the acknowledgement follows with an earlier time.
  void check_ack_time(Conn&, int d, const Segment&);
  void count_lead(bool& was_early, std::int64_t ack_ns, std::int64_t segment_ns);

  // tcp_holes.cpp: waiting and giving up
  void drain(Conn&);
  void pop(Conn&, int d);
  bool causal(const Conn&, int d, const Held&) const;
  bool ready(Conn&, int d);
  bool expire(Conn&, int d);
  bool unlock(Conn&);
  bool give_up(Conn&);
  void give_up(Conn&, int d);
  void start_stream(Conn&, int d);
  void settle(Conn&, int d);
  void lose(Conn&, int d, std::uint64_t end);
  std::uint64_t data_end(const Conn&, int d, std::uint64_t acked, bool over) const;
  bool ripe(const Conn&, const Moment&, std::int64_t wait_ns) const;
  void finish_streams(Conn&);

  // tcp_waits.cpp: time limits, and the order among connections
  void update_wait(Conn&);
  static Moment oldest_waiting(const Conn&);
  void end_wait(void* subject, bool early) override;
  bool needs_more_time(void* subject) override;
  void give_up_overdue(Conn&, const Moment& oldest, bool early);
  void expire_stalled();
  void release_events();

  // tcp_nat.cpp: one connection under several addresses
  bool is_translation(const Conn&, int d, const Segment&) const;
  Flow find_original(const Segment&) const;
  void add_alias(Conn&, int d, const ConnKey&, const Segment&);
  /// For a segment that does not fit the connection which has its addresses. True: the addresses were taken from that
  /// connection, so look the segment up again.
  bool release_addresses(Conn&, const Segment&);

  // tcp_copies.cpp: one connection at several capture points
  enum class Novelty : std::uint8_t {
    retransmitted,  ///< bytes that were seen before count as a retransmission; always so with one capture point
    new_here,       ///< first seen at this point, though another may have shown a part of it
    copy,           ///< another point has shown it
  };
  /// The very packet that opened the connection, and of a real TCP stack, which never sends that twice.
  static bool is_same_syn(const Conn&, const Segment&) noexcept;
  /// Bytes that were seen before, with a timestamp that is older than later packets': a retransmission has a new one.
  bool is_late_copy(const Direction&, const Segment&);
  /// Bytes that a packet has just had, and that the sender has not sent again: a second interface shows them, perhaps
  /// after segmentation offload has split them.
  bool is_prompt_copy(const Direction&, const Segment&) const;
  /// A snapshot length has cut the segment, and another capture point may still show all of it.
  static bool may_come_whole(const Conn&, const Segment&) noexcept;
  static Copies& copies_of(Conn&);
  static Novelty novelty(Conn&, int d, const Segment&);

  StreamHandler& handler_;
  TcpOptions options_;
  const bool tells_segments_;
  TcpStats stats_;
  HashMap<ConnKey, Conn*> table_;
  std::vector<std::unique_ptr<Conn>> all_;
  std::vector<Conn*> free_;
  Conn* newest_ = nullptr;  // live ones by last packet
  Conn* oldest_ = nullptr;
  std::array<Flow, 256> recent_{};  // guesses, by ports
  std::deque<Reference> lingering_, closed_, holders_, stalled_;
  std::deque<Reference> silent_;  // in order of opening; entries of those that spoke since stay until they are in front
  std::size_t silent_count_ = 0;
  std::size_t live_ = 0, held_ = 0;
  std::uint64_t next_number_ = 0;
  bool forgot_closed_ = false;
  Stamp now_;
  Novelty novelty_ = Novelty::retransmitted;  // of the segment that is being processed
  Waits waits_{now_, options_.longest_wait_ns};
  SequenceIndex index_;
  FilterSigns filter_signs_;
  std::array<Sent, 256> sent_{};  // of all connections
  std::uint8_t newest_sent_ = 0;
  std::array<std::uint64_t, 3> longest_leads_ns_{};  // descending; the last counts, so that two outliers do not
};

}  // namespace kparse::capture
