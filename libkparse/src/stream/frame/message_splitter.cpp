// SPDX-License-Identifier: MIT
#include "stream/frame/message_splitter.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "stream/frame/kafka_stream.h"

namespace kparse::frame {
namespace {

/// Text and TLS records are larger than this when read as a size.
constexpr std::uint32_t suspicious_size = 16U << 20;
/// A wrong size that skips fewer bytes costs less than doubting the right ones.
constexpr std::uint32_t harmless_skip = 64U << 10;
/// The fixed part of a header, and the start of a client id.
constexpr std::size_t checked_bytes = 32;

std::uint32_t size_field(Bytes frame) noexcept { return load_be<std::uint32_t>(frame.data()); }

}  // namespace

MessageSplitter::MessageSplitter(Side side, KafkaStream& stream, StreamStart start,
                                 const ConnectionOptions& options) noexcept
    : stream_(stream),
      next_(start.offset),
      max_frame_(options.max_frame),
      side_(side),
      state_(start.is_boundary ? State::collecting : State::searching),
      is_first_search_(!start.is_boundary),
      budget_(options.frame_budget),
      charged_(budget_ != nullptr ? detail::FrameBudget::least_bytes - 1 : SIZE_MAX) {}

MessageSplitter::~MessageSplitter() {
  if (budget_ != nullptr) budget_->forget(*this);
}

void MessageSplitter::doubt_start() noexcept {
  state_ = State::searching;
  is_first_search_ = true;
}

/// How many bytes complete the size, the checked bytes or the whole of the frame in the buffer. Never 0.
inline std::size_t MessageSplitter::wanted() const noexcept {
  const Bytes frame = buffer_.view();
  if (frame.size() < 4) return 4 - frame.size();
  const std::size_t size = size_field(frame), checked = 4 + std::min(size, checked_bytes);
  return (frame.size() < checked ? checked : 4 + size) - frame.size();
}

[[gnu::always_inline]] inline std::size_t MessageSplitter::take_repeated(std::uint64_t offset, Bytes bytes,
                                                                         const Stamp& carried, const Stamp& now) {
  if (bytes.size() < 4 || size_field(bytes) > bytes.size() - 4) return 0;
  return stream_.take_repeated({side_, are_offsets_exact_, max_frame_, offset, bytes, carried, carried, now});
}

/// For the frame in the buffer, and its `last` bytes.
[[gnu::always_inline]] inline bool MessageSplitter::complete_repeated(Bytes last, const Stamp& carried,
                                                                      const Stamp& now) {
  const FrameRun run{
      side_, are_offsets_exact_, max_frame_, buffer_.offset(), buffer_.with(last), buffer_.first().carried, carried,
      now};
  if (run.bytes.size() < StreamBuffer::Offer::worth_from) return stream_.take_repeated(run) > 0;
  const StreamBuffer::Offer offer(buffer_);
  return stream_.take_repeated(run) > 0;
}

/// Usually more repeated frames follow, and then the start of one, which can reuse the buffer.
inline void MessageSplitter::continue_after_repeated(std::uint64_t offset, Bytes bytes, const Stamp& carried,
                                                     const Stamp& now) {
  const std::size_t taken = take_repeated(offset, bytes, carried, now);
  bytes = bytes.subspan(taken);
  offset += taken;
  if (bytes.size() >= 4 + checked_bytes && size_field(bytes) > bytes.size() - 4 && size_field(bytes) <= max_frame_ &&
      buffer_.restart(offset, bytes, 4 + std::size_t{size_field(bytes)}, carried, now) &&
      stream_.is_plausible(side_, bytes.first(4 + checked_bytes)))
    return;
  is_header_checked_ = false;
  buffer_.clear();
  if (!bytes.empty()) take(offset, bytes, {carried, now});
}

// take() handles every case. The branches before it only make the usual ones faster.
void MessageSplitter::data(std::uint64_t offset, Bytes bytes, const Stamp& carried, const Stamp& now) {
  if (offset != next_) [[unlikely]] {
    if (offset > next_) missing({.offset = next_, .bytes = offset - next_, .shown = now}, now);
    const std::uint64_t known = next_ - offset;
    if (known >= bytes.size()) return;
    bytes = bytes.subspan(static_cast<std::size_t>(known));
    offset = next_;
  }
  next_ = offset + bytes.size();
  if (is_header_checked_ && state_ == State::collecting) {
    const std::size_t rest = wanted();
    if (bytes.size() < rest && buffer_.extend(bytes, carried, now)) return;  // The middle of a long frame.
    if (bytes.size() >= rest) {
      const Bytes last = bytes.first(rest);
      bytes = bytes.subspan(rest);
      if (complete_repeated(last, carried, now)) return continue_after_repeated(offset + rest, bytes, carried, now);
      keep_and_split(offset, last, {carried, now});
      offset += rest;
    }
  } else if (state_ == State::collecting && buffer_.empty()) {
    const std::size_t taken = take_repeated(offset, bytes, carried, now);
    if (taken == bytes.size()) return;
    bytes = bytes.subspan(taken);
    offset += taken;
  }
  take(offset, bytes, {carried, now});
}

/// Reports the whole frames at the front of `bytes`, and returns their length. It stops at an incomplete frame, and at
/// bytes that are no frame.
template <bool one_packet, class StampsAt>
std::size_t MessageSplitter::split(Bytes bytes, std::uint64_t offset, const Stamp& now, const StampsAt& stamps_at) {
  std::size_t at = 0;
  while (state_ == State::collecting && bytes.size() - at >= 4) {
    const Bytes rest = bytes.subspan(at);
    const std::uint64_t start = offset + at;
    const std::uint32_t size = size_field(rest);
    if (size > max_frame_) {
      lose_boundary(start, rest, now);
      break;
    }
    const bool is_whole = rest.size() - 4 >= size;
    if (is_whole) {
      const Stamps &first = stamps_at(start), &last = stamps_at(start + 3 + size);
      const Bytes run = one_packet ? rest : rest.first(4 + std::size_t{size});
      if (const std::size_t taken = stream_.take_repeated(
              {side_, are_offsets_exact_, max_frame_, start, run, first.carried, last.carried, last.now})) {
        is_header_checked_ = false;
        at += taken;
        continue;
      }
    }
    const std::size_t header_size = 4 + std::min<std::size_t>(size, checked_bytes);
    const Bytes header = rest.first(std::min(rest.size(), header_size));
    if (header.size() < header_size && size < suspicious_size) break;
    if (!is_header_checked_ && !stream_.is_plausible(side_, header)) {
      lose_boundary(start, rest, now);
      break;
    }
    is_header_checked_ = !is_whole && header.size() == header_size;
    if (!is_whole) break;
    const Stamps& last = stamps_at(start + 3 + size);
    const Frame frame{.from = side_,
                      .offset = start,
                      .size = size,
                      .data = rest.subspan(4, size),
                      .error = {},
                      .first = stamps_at(start).carried,
                      .last = last.carried,
                      .completed = last.now,
                      .offset_exact = are_offsets_exact_};
    if (!stream_.on_frame(frame)) {
      lose_boundary(start, rest, now);
      skipped_ = 1;
      return at + 1;
    }
    at += 4 + std::size_t{size};
  }
  return at;
}

[[gnu::noinline]] void MessageSplitter::take(std::uint64_t offset, Bytes bytes, const Stamps& stamps) {
  while (!bytes.empty()) {
    std::size_t used = bytes.size();
    if (state_ == State::truncated) {
      used = static_cast<std::size_t>(std::min<std::uint64_t>(remaining_, used));
      pass_truncated(used, stamps);
    } else if (state_ == State::searching) {
      keep(offset, bytes, stamps, false);
      newest_packet_size_ = bytes.size();
      search(stamps.now, false);
    } else if (!buffer_.empty()) {
      const std::size_t rest = wanted();
      used = std::min(rest, used);
      if (is_header_checked_ && used == rest && complete_repeated(bytes.first(used), stamps.carried, stamps.now)) {
        is_header_checked_ = false;
        buffer_.clear();
      } else {
        keep_and_split(offset, bytes.first(used), stamps);
      }
    } else {
      const std::size_t whole =
          split<true>(bytes, offset, stamps.now, [&stamps](std::uint64_t) -> const Stamps& { return stamps; });
      if (state_ != State::collecting)
        used = whole;
      else if (whole < used)
        keep(offset + whole, bytes.subspan(whole), stamps, true);
    }
    bytes = bytes.subspan(used);
    offset += used;
  }
  if (buffer_.capacity() > charged_) [[unlikely]]
    budget_->charge(*this);
}

void MessageSplitter::keep(std::uint64_t offset, Bytes bytes, const Stamps& stamps, bool one_frame) {
  if (!buffer_.append(offset, bytes, stamps, one_frame)) throw_no_memory();
}

void MessageSplitter::split_buffer(const Stamp& now) {
  buffer_.drop(split<false>(buffer_.view(), buffer_.offset(), now,
                            [this](std::uint64_t offset) -> const Stamps& { return buffer_.stamps(offset); }));
}

[[gnu::noinline]] void MessageSplitter::keep_and_split(std::uint64_t offset, Bytes bytes, const Stamps& stamps) {
  keep(offset, bytes, stamps, true);
  if (state_ == State::collecting) split_buffer(stamps.now);
  search(stamps.now, false);
}

void MessageSplitter::lose_boundary(std::uint64_t offset, Bytes rest, Stamp now) {
  state_ = State::searching;
  skipped_ = 0;
  is_header_checked_ = false;
  stream_.on_boundary_lost(side_, offset, rest, now);
}

void MessageSplitter::search(Stamp now, bool is_final) {
  while (state_ == State::searching && !buffer_.empty()) {
    const Sought result = stream_.search(side_, buffer_.view(), is_final);
    buffer_.drop(result.drop);
    skipped_ += result.drop;
    if (!result.found || buffer_.empty()) return;
    accept_boundary(now);
  }
}

/// The search has found a frame at the front of the buffer.
void MessageSplitter::accept_boundary(Stamp now) {
  // A search goes by the sizes that Kafka accepts, which may be above this limit.
  if (buffer_.size() >= 4 && size_field(buffer_.view()) > max_frame_) {
    buffer_.drop(1);
    ++skipped_;
    return;
  }
  state_ = State::collecting;
  if (!is_first_search_ || skipped_ > 0) stream_.on_boundary_found(side_, skipped_, now);
  is_first_search_ = false;
  skipped_ = 0;
  is_header_checked_ = true;  // The search has looked at more than that.
  split_buffer(now);
}

void MessageSplitter::stop_waiting(Stamp now) {
  // Each of these searches reads the whole window, so a large one must grow before the next.
  constexpr std::size_t large_window = 64U << 10;
  const std::size_t size = buffer_.size();
  if (size < large_window || size < searched_size_ || size >= searched_size_ + searched_size_ / 4) {
    searched_size_ = size;
    search(now, true);
  }
  waited_until_ = next_;
}

const Stamp* MessageSplitter::held_since() const noexcept {
  const std::uint64_t from = std::max(buffer_.offset(), waited_until_);
  return is_searching() && from < buffer_.offset() + buffer_.size() ? &buffer_.stamps(from).now : nullptr;
}

void MessageSplitter::missing(const Missing& gap, Stamp now) {
  if (gap.offset + gap.bytes <= next_) return;
  // What the caller has left out before the gap is lost too.
  const std::uint64_t bytes = gap.offset + gap.bytes - next_;
  // Inside TLS, the extent is not exact, and one gap stands for many packets.
  const bool is_rest_of_packet = gap.cut && gap.extent == Extent::exact && gap.offset <= next_;
  next_ += bytes;
  search(now, true);
  give_up_frame(gap.cut ? Code::cut : Code::lost, now, is_rest_of_packet);
  are_offsets_exact_ = are_offsets_exact_ && gap.extent == Extent::exact;
  if (state_ == State::truncated && gap.extent != Extent::unknown) {
    const bool is_inside_frame = bytes <= remaining_;
    pass_truncated(std::min(bytes, remaining_), {gap.shown, now});
    if (is_inside_frame) return;
  }
  if (state_ != State::searching) skipped_ = 0;
  state_ = State::searching;
  remaining_ = 0;
  is_first_search_ = false;
}

void MessageSplitter::end(Stamp now) {
  search(now, true);
  give_up_frame(Code::cut, now, false);
}

/// Before skipping the lost rest of a long frame. TCP's checksum misses some damage, and a wrong size would hide all
/// that follows. If another frame begins among the bytes in the buffer, it takes this one's place.
bool MessageSplitter::is_size_refuted(Stamp now) {
  const Bytes frame = buffer_.view();
  if (state_ != State::collecting || frame.size() < 4) return false;
  if (size_field(frame) < frame.size() + harmless_skip || stream_.can_have_its_size(side_, frame)) return false;
  const Sought result = stream_.search(side_, frame.subspan(1), true);
  if (!result.found) return true;
  lose_boundary(buffer_.offset(), frame, now);
  skipped_ = 1 + result.drop;
  buffer_.drop(skipped_);
  accept_boundary(now);
  search(now, true);
  return false;
}

/// The frame in the buffer will never be whole. `may_wait`: report it only with its last byte, which gives its time.
void MessageSplitter::give_up_frame(Code code, Stamp now, bool may_wait) {
  if (state_ == State::truncated) {
    if (!may_wait && !buffer_.empty()) report_incomplete(Code::cut, now, nullptr);
    return;
  }
  const bool is_refuted = is_size_refuted(now);
  const Bytes frame = buffer_.view();
  if (state_ != State::collecting || frame.empty()) {
    skipped_ += frame.size();
    buffer_.clear();
    return;
  }
  const bool was_checked = std::exchange(is_header_checked_, false);
  if (frame.size() < 4 || size_field(frame) > max_frame_) {
    state_ = State::searching;
  } else if (!was_checked && !stream_.is_plausible(side_, frame)) {
    lose_boundary(buffer_.offset(), frame, now);
  } else {
    state_ = is_refuted ? State::searching : State::truncated;
    skipped_ = 0;
    remaining_ = 4 + std::uint64_t{size_field(frame)} - frame.size();
    if (is_refuted || !may_wait) report_incomplete(code, now, nullptr);
    return;
  }
  skipped_ = frame.size();
  buffer_.clear();
}

/// `end` has the packet of the frame's last byte, or is null if the capture lacks a packet of it.
void MessageSplitter::report_incomplete(Code code, Stamp now, const Stamps* end) {
  const Bytes start = buffer_.view();
  Frame frame;
  frame.from = side_;
  frame.offset = buffer_.offset();
  frame.offset_exact = are_offsets_exact_;
  frame.size = size_field(start);
  frame.data = start.subspan(4);
  frame.error = {.code = code,
                 .limit = Limit::capture,
                 .offset = frame.data.size(),
                 .need = frame.size,
                 .have = frame.data.size()};
  frame.packets_missing = end == nullptr;
  frame.first = buffer_.stamps(frame.offset).carried;
  const Stamps& last = end != nullptr ? *end : buffer_.stamps(frame.offset + start.size() - 1);
  frame.last = last.carried;
  frame.completed = now.time_ns < last.now.time_ns ? last.now : now;  // `now` may be a held packet of the other side.
  (void)stream_.on_frame(frame);
  buffer_.clear();
}

bool MessageSplitter::drop_body() {
  constexpr std::size_t kept_bytes = 1024;  // The header, and usually the first topic.
  if (state_ == State::searching) {
    skipped_ += buffer_.size();
    buffer_.clear();
    stream_.on_window_dropped(side_);
    return false;
  }
  const Bytes frame = buffer_.view();
  const std::vector<std::uint8_t> start(
      frame.begin(), frame.begin() + static_cast<std::ptrdiff_t>(std::min(frame.size(), kept_bytes)));
  const std::uint64_t offset = buffer_.offset();
  const Stamps first = buffer_.first();
  // A short start may be in a buffer that was taken for the size that it announces.
  const bool drops = frame.size() > kept_bytes;
  if (drops && state_ == State::collecting) {
    remaining_ = 4 + std::uint64_t{size_field(frame)} - frame.size();
    state_ = State::truncated;
    is_header_checked_ = false;
  }
  buffer_.clear();
  keep(offset, start, first, false);
  return drops;
}

void MessageSplitter::pass_truncated(std::uint64_t bytes, const Stamps& stamps) {
  remaining_ -= bytes;
  if (remaining_ > 0) return;
  if (!buffer_.empty()) report_incomplete(Code::cut, stamps.now, &stamps);
  state_ = State::collecting;
}

}  // namespace kparse::frame
