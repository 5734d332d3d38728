// SPDX-License-Identifier: MIT
// Splits one direction of a connection into frames: a 4-byte size, and that many bytes (Kafka's NetworkReceive).
// It knows only sizes and offsets. Its KafkaStream decides whether bytes can be a frame, and where the next one begins
// after a gap.
#pragma once

#include <cstddef>
#include <cstdint>

#include "kparse/connection.h"
#include "stream/frame/frame_budget.h"
#include "stream/frame/stream_buffer.h"

namespace kparse::frame {

class KafkaStream;

/// Where a direction begins.
struct StreamStart {
  std::uint64_t offset = 0;
  bool is_boundary = false;  ///< A frame begins there. Otherwise the first one must be searched.
};

/// It keeps the bytes of one incomplete frame, or the window of a search. A frame within one packet is not copied.
/// After std::bad_alloc it may only be destroyed.
class MessageSplitter {
 public:
  MessageSplitter(Side side, KafkaStream& stream, StreamStart start, const ConnectionOptions& options) noexcept;
  MessageSplitter(const MessageSplitter&) = delete;
  MessageSplitter& operator=(const MessageSplitter&) = delete;
  ~MessageSplitter();

  /// Bytes in order. Those that it already has are ignored, and those that are left out count as lost.
  void data(std::uint64_t offset, Bytes bytes, const Stamp& carried, const Stamp& now);
  /// A frame that the snapshot length has truncated is reported with its last byte, and one with lost bytes at once.
  void missing(const Missing& gap, Stamp now);
  /// Reports an incomplete last frame with Code::cut.
  void end(Stamp now);
  /// Before any data: the first byte need not begin a frame after all.
  void doubt_start() noexcept;

  /// Continues a search. `is_final`: it must decide by the bytes that it has.
  void search(Stamp now, bool is_final);
  /// A final search, after which the bytes that remain no longer count for held_since().
  void stop_waiting(Stamp now);

  [[nodiscard]] bool is_searching() const noexcept { return state_ == State::searching; }
  /// The packet that brought the oldest byte of a search, or null. Valid until the next call that is not const.
  [[nodiscard]] const Stamp* held_since() const noexcept;
  /// The bytes that the current search has passed over.
  [[nodiscard]] std::uint64_t skipped() const noexcept { return is_searching() ? skipped_ : 0; }
  [[nodiscard]] std::uint64_t next_offset() const noexcept { return next_; }
  /// The bytes that the current search has not yet decided on.
  [[nodiscard]] Bytes window() const noexcept { return is_searching() ? buffer_.view() : Bytes(); }
  /// The length of the newest packet, if a search has it.
  [[nodiscard]] std::size_t newest_packet_size() const noexcept { return newest_packet_size_; }
  void prefetch() const noexcept { buffer_.prefetch(); }

 private:
  friend detail::FrameBudget;

  enum class State : std::uint8_t {
    collecting,  ///< The buffer, or else the next byte, begins with a size field.
    truncated,   ///< Inside a frame that lacks bytes, but whose end is known. The buffer has its start until then.
    searching,   ///< For the next frame. The buffer is the window of the search.
  };

  void take(std::uint64_t offset, Bytes bytes, const Stamps& stamps);
  template <bool one_packet, class StampsAt>
  std::size_t split(Bytes bytes, std::uint64_t offset, const Stamp& now, const StampsAt& stamps_at);
  void split_buffer(const Stamp& now);
  void keep(std::uint64_t offset, Bytes bytes, const Stamps& stamps, bool one_frame);
  void keep_and_split(std::uint64_t offset, Bytes bytes, const Stamps& stamps);
  [[nodiscard]] std::size_t wanted() const noexcept;

  // The fast paths: see RequestMatcher::take_repeated().
  std::size_t take_repeated(std::uint64_t offset, Bytes bytes, const Stamp& carried, const Stamp& now);
  bool complete_repeated(Bytes last, const Stamp& carried, const Stamp& now);
  void continue_after_repeated(std::uint64_t offset, Bytes bytes, const Stamp& carried, const Stamp& now);

  void lose_boundary(std::uint64_t offset, Bytes rest, Stamp now);
  void accept_boundary(Stamp now);
  bool is_size_refuted(Stamp now);
  void give_up_frame(Code code, Stamp now, bool may_wait);
  void report_incomplete(Code code, Stamp now, const Stamps* end);
  void pass_truncated(std::uint64_t bytes, const Stamps& stamps);
  /// Frees the buffer. False if it had the window of a search, and no frame.
  bool drop_body();

  KafkaStream& stream_;
  std::uint64_t next_;  ///< The offset of the next byte.
  std::uint32_t max_frame_;
  Side side_;
  State state_;
  bool is_header_checked_ = false;  ///< Of the frame in the buffer.
  bool are_offsets_exact_ = true;
  bool is_first_search_;  ///< Nothing was lost so far, so a frame at the first byte is no resynchronisation.
  StreamBuffer buffer_;
  detail::FrameBudget* const budget_;
  std::size_t charged_;  ///< The buffer may grow to this without telling the budget.
  std::size_t newest_packet_size_ = 0;
  std::uint64_t remaining_ = 0;     ///< State::truncated: until the end of the frame.
  std::uint64_t skipped_ = 0;       ///< State::searching: dropped so far.
  std::uint64_t waited_until_ = 0;  ///< `next_` at the last stop_waiting().
  std::size_t searched_size_ = 0;   ///< Of the window, when stop_waiting() last searched it.
};

}  // namespace kparse::frame
