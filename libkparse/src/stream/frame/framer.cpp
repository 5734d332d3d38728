// SPDX-License-Identifier: MIT
#include "stream/frame/framer.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "stream/frame/stream_buffer.h"
#include "kparse/prefetch.h"

namespace kparse {

using frame::Stamps;
using frame::StreamBuffer;

namespace {
constexpr std::uint32_t suspicious = 16u << 20;  // text and TLS read as sizes are larger
constexpr std::uint32_t far = 64u << 10;  // a wrong size that leads no farther costs less than doubting right ones
constexpr std::size_t head_bytes = 32;  // enough for the fixed part of a header and the beginning of a client id
}  // namespace

struct Framer::State {
  enum class Phase : std::uint8_t {
    collecting,  // the buffer, or the next byte, begins with a size field
    skipping,    // inside a damaged frame whose end is known; the buffer has it until it is handed on
    seeking,
  };

  Side side;
  FramerHost& host;
  std::uint32_t max_frame;
  std::uint64_t next;  // offset of the next byte to come
  Phase phase;
  bool checked = false;      // the host has seen the head of the frame that is being collected
  std::uint64_t skip = 0;    // skipping: bytes left
  std::uint64_t passed = 0;  // seeking: bytes dropped so far
  bool exact = true;         // offsets are
  bool fresh = true;         // nothing has been lost yet: a frame at once is no resynchronisation
  StreamBuffer buffer;
  std::uint64_t lost_at = 0;
  std::uint64_t waited_until = 0;  // the offset up to which stop_waiting() was called

  bool size_ok(std::uint32_t size) const noexcept { return size <= max_frame; }

  void lose_place(std::uint64_t offset, Bytes rest, Stamp now) {
    lost_at = offset;
    phase = Phase::seeking;
    passed = 0;
    checked = false;
    host.on_lost_place(side, rest, now);
  }

  /// Hands on the whole frames that `b` begins with; returns the bytes used. Stops at a frame that isn't whole, and
  /// where the place turns out to be wrong. `one_piece`: all bytes have the same stamps.
  template <bool one_piece, class StampsAt>
  std::size_t parse(Bytes b, std::uint64_t offset, const Stamp& now, const StampsAt& stamps_at) {
    std::size_t at = 0;
    while (phase == Phase::collecting && b.size() - at >= 4) {
      const Bytes rest = b.subspan(at);
      const auto size = load_be<std::uint32_t>(rest.data());
      const std::size_t head = std::min<std::size_t>(size, head_bytes);
      if (!size_ok(size)) {
        lose_place(offset + at, rest, now);
        break;
      }
      if (rest.size() - 4 >= size) {
        const Stamps &from = stamps_at(offset + at), &to = stamps_at(offset + at + 3 + size);
        const Bytes run = one_piece ? rest : rest.first(4 + std::size_t{size});
        if (const std::size_t taken =
                host.take_routine({side, exact, max_frame, offset + at, run, from.carried, to.carried, to.now})) {
          checked = false;
          at += taken;
          continue;
        }
      }
      const Bytes begin = rest.first(std::min(rest.size(), 4 + head));
      const bool enough = begin.size() == 4 + head;
      if (!enough && size < suspicious) break;
      if (!checked && !host.plausible(side, begin)) {
        lose_place(offset + at, rest, now);
        break;
      }
      checked = enough;
      if (rest.size() - 4 < size) break;
      const std::uint64_t start = offset + at;
      const Stamps& end = stamps_at(start + 3 + size);
      const Frame f{.from = side,
                    .offset = start,
                    .size = size,
                    .data = rest.subspan(4, size),
                    .error = {},
                    .first = stamps_at(start).carried,
                    .last = end.carried,
                    .completed = end.now,
                    .offset_exact = exact};
      checked = false;
      if (!host.on_frame(f)) {
        lose_place(start, rest, now);
        passed = 1;
        return at + 1;
      }
      at += 4 + static_cast<std::size_t>(size);
    }
    return at;
  }

  /// How many bytes bring the frame in the buffer one step on. Never 0 while collecting.
  std::size_t wanted() const noexcept {
    const Bytes b = buffer.view();
    if (b.size() < 4) return 4 - b.size();
    const auto size = load_be<std::uint32_t>(b.data());
    const std::size_t head = 4 + std::min<std::size_t>(size, head_bytes);
    return (b.size() < head ? head : 4 + static_cast<std::size_t>(size)) - b.size();
  }

  void parse_buffer(const Stamp& now) {
    buffer.drop(parse<false>(buffer.view(), buffer.offset(), now,
                             [this](std::uint64_t o) -> const Stamps& { return buffer.stamps(o); }));
  }

  void search(Stamp now, bool last) {
    while (phase == Phase::seeking && !buffer.empty()) {
      const Sought r = host.seek(side, buffer.view(), last);
      buffer.drop(r.drop);
      passed += r.drop;
      if (!r.found || buffer.empty()) return;
      take_place(now);
    }
  }

  /// The host has found a frame at the front of the buffer.
  void take_place(Stamp now) {
    // Whoever seeks judges by what Kafka takes, not by this framer's limit.
    if (const Bytes b = buffer.view(); b.size() >= 4 && !size_ok(load_be<std::uint32_t>(b.data()))) {
      buffer.drop(1);
      ++passed;
      return;
    }
    phase = Phase::collecting;
    if (!fresh || passed > 0) host.on_found_place(side, passed, now);
    fresh = false;
    passed = 0;
    // The host has judged this frame already, by more than its head.
    checked = true;
    parse_buffer(now);
  }

  void keep(std::uint64_t offset, Bytes b, const Stamps& stamps, bool one_frame) {
    if (!buffer.append(offset, b, stamps, one_frame)) throw_no_memory();
  }

  /// The frame in the buffer, with its last bytes.
  [[gnu::always_inline]] bool take_routine(Bytes last, const Stamp& carried, const Stamp& now) {
    const FrameRun run{side,    exact, max_frame, buffer.offset(), buffer.with(last), buffer.first().carried,
                       carried, now};
    if (run.bytes.size() < StreamBuffer::Offer::worth_from) return host.take_routine(run) > 0;
    StreamBuffer::Offer offer(buffer);
    return host.take_routine(run) > 0;
  }

  /// More of the frame in the buffer: no more than wanted().
  void collect(std::uint64_t offset, Bytes b, const Stamps& stamps) {
    if (checked && b.size() == wanted() && take_routine(b, stamps.carried, stamps.now)) {
      checked = false;
      return buffer.clear();
    }
    add_and_parse(offset, b, stamps);
  }

  [[gnu::noinline]] void add_and_parse(std::uint64_t offset, Bytes b, const Stamps& stamps) {
    keep(offset, b, stamps, true);
    if (phase == Phase::collecting) parse_buffer(stamps.now);
    if (phase == Phase::seeking) search(stamps.now, false);
  }

  /// The next bytes, in any phase.
  [[gnu::noinline]] void take(std::uint64_t offset, Bytes b, const Stamps& stamps) {
    const Stamp& now = stamps.now;
    const auto same = [&stamps](std::uint64_t) -> const Stamps& { return stamps; };
    while (!b.empty()) {
      std::size_t used = 0;
      if (phase == Phase::skipping) {
        used = static_cast<std::size_t>(std::min<std::uint64_t>(skip, b.size()));
        advance(used, stamps);
      } else if (phase == Phase::seeking) {
        used = b.size();
        keep(offset, b, stamps, false);
        search(now, false);
      } else if (!buffer.empty()) {
        used = std::min(wanted(), b.size());
        collect(offset, b.first(used), stamps);
      } else {
        used = parse<true>(b, offset, now, same);
        if (phase == Phase::collecting && used < b.size()) {
          keep(offset + used, b.subspan(used), stamps, true);
          used = b.size();
        }
      }
      b = b.subspan(used);
      offset += used;
    }
  }

  /// The routine frames that `b` begins with, if it begins with a whole one; returns the bytes used.
  [[gnu::always_inline]] std::size_t take_whole(std::uint64_t offset, Bytes b, const Stamp& carried,
                                                const Stamp& now) {
    if (b.size() < 4 || load_be<std::uint32_t>(b.data()) > b.size() - 4) return 0;
    return host.take_routine({side, exact, max_frame, offset, b, carried, carried, now});
  }

  /// take() after the frame in the buffer was routine. Mostly more such follow, and then the beginning of one, which
  /// gets the buffer.
  void go_on(std::uint64_t offset, Bytes b, const Stamp& carried, const Stamp& now) {
    const auto size = [&b] { return load_be<std::uint32_t>(b.data()); };
    const std::size_t taken = take_whole(offset, b, carried, now);
    b = b.subspan(taken);
    offset += taken;
    if (b.size() >= 4 + head_bytes && size() > b.size() - 4 && size_ok(size()) &&
        buffer.restart(offset, b, 4 + std::size_t{size()}, carried, now) &&
        host.plausible(side, b.first(4 + head_bytes)))
      return;
    checked = false;
    buffer.clear();
    if (!b.empty()) take(offset, b, {carried, now});
  }

  /// The rest of a long frame is lost. A size field that is wrong (TCP's checksum doesn't find every damage) would swallow
  /// all that comes after: true where what is there denies it. If another frame is among that, it takes this one's place.
  bool size_denied(Stamp now) {
    const Bytes b = buffer.view();
    if (phase != Phase::collecting || b.size() < 4) return false;
    if (load_be<std::uint32_t>(b.data()) < b.size() + far || host.begins_frame(side, b)) return false;
    const Sought r = host.seek(side, b.subspan(1), true);
    if (!r.found) return true;
    lose_place(buffer.offset(), b, now);
    passed = 1 + r.drop;
    buffer.drop(passed);
    take_place(now);
    search(now, true);
    return false;
  }

  /// Hands on the start of a frame from the buffer. `end`: of its last byte, if no packet before that is missing.
  void emit_incomplete(Code code, Stamp now, const Stamps* end) {
    const Bytes b = buffer.view();
    Frame f;
    f.from = side;
    f.offset = buffer.offset();
    f.offset_exact = exact;
    f.size = load_be<std::uint32_t>(b.data());
    f.data = b.subspan(4);
    f.error.code = code;
    f.error.limit = Limit::capture;
    f.error.need = f.size;
    f.error.have = f.error.offset = f.data.size();
    f.packets_missing = end == nullptr;
    f.first = buffer.stamps(f.offset).carried;
    const Stamps& last = end != nullptr ? *end : buffer.stamps(f.offset + b.size() - 1);
    f.last = last.carried;
    f.completed = now.time_ns < last.now.time_ns ? last.now : now;  // `now` may be the other side's, held back
    (void)host.on_frame(f);
    buffer.clear();
  }

  /// The frame in the buffer will never be whole. Hands on what is there, unless advance() `may_wait` for its end.
  void give_up(Code code, Stamp now, bool may_wait) {
    if (phase == Phase::skipping) {
      if (!may_wait && !buffer.empty()) emit_incomplete(Code::cut, now, nullptr);
      return;
    }
    const bool denied = size_denied(now);
    const Bytes b = buffer.view();
    if (phase != Phase::collecting || b.empty()) {
      passed += b.size();
      buffer.clear();
      return;
    }
    const bool sized = b.size() >= 4;
    const std::uint32_t size = sized ? load_be<std::uint32_t>(b.data()) : 0;
    const bool was_checked = std::exchange(checked, false);
    if (!sized || !size_ok(size)) {
      phase = Phase::seeking;
      passed = b.size();
    } else if (!was_checked && !host.plausible(side, b)) {
      lose_place(buffer.offset(), b, now);
      passed = b.size();
    } else {
      phase = denied ? Phase::seeking : Phase::skipping;
      passed = 0;
      skip = 4 + static_cast<std::uint64_t>(size) - b.size();
      if (denied || !may_wait) emit_incomplete(code, now, nullptr);
      return;
    }
    buffer.clear();
  }

  void advance(std::uint64_t n, const Stamps& stamps) {  // skipping; n <= skip
    skip -= n;
    if (skip > 0) return;
    if (!buffer.empty()) emit_incomplete(Code::cut, stamps.now, &stamps);
    phase = Phase::collecting;
  }
};

Framer::Framer(Side side, FramerHost& host, std::uint64_t offset, bool known, std::uint32_t max_frame)
    : s_(new State{side,
                   host,
                   max_frame,
                   offset,
                   known ? State::Phase::collecting : State::Phase::seeking,
                   false,
                   0,
                   0,
                   true,
                   !known,
                   {},
                   0,
                   0}) {}
Framer::~Framer() = default;
Framer::Framer(Framer&&) noexcept = default;
Framer& Framer::operator=(Framer&&) noexcept = default;

bool Framer::seeking() const noexcept { return s_->phase == State::Phase::seeking; }
std::uint64_t Framer::passed() const noexcept { return seeking() ? s_->passed : 0; }
std::uint64_t Framer::next_offset() const noexcept { return s_->next; }
std::uint64_t Framer::lost_at() const noexcept { return s_->lost_at; }

void Framer::prefetch(int step) const noexcept {
  if (step == 0) return prefetch_object(s_.get());
  s_->buffer.prefetch();
}

void Framer::data(std::uint64_t offset, Bytes b, const Stamp& carried, const Stamp& now) {
  State& s = *s_;
  if (offset != s.next) [[unlikely]] {
    if (offset > s.next) gap(s.next, offset - s.next, false, now);
    const std::uint64_t known = s.next - offset;
    if (known >= b.size()) return;
    b = b.subspan(static_cast<std::size_t>(known));
    offset = s.next;
  }
  s.next = offset + b.size();
  if (s.checked && s.phase == State::Phase::collecting) {
    const std::size_t wanted = s.wanted();
    // The middle of a long frame: most packets of most captures.
    if (b.size() < wanted && s.buffer.extend(b, carried, now)) return;
    if (b.size() >= wanted) {
      const Bytes last = b.first(wanted);
      b = b.subspan(wanted);
      if (s.take_routine(last, carried, now)) return s.go_on(offset + wanted, b, carried, now);
      s.add_and_parse(offset, last, {carried, now});
      offset += wanted;
    }
  } else if (s.phase == State::Phase::collecting && s.buffer.empty()) {
    const std::size_t taken = s.take_whole(offset, b, carried, now);
    if (taken == b.size()) return;
    b = b.subspan(taken);
    offset += taken;
  }
  s.take(offset, b, {carried, now});
}

void Framer::gap(std::uint64_t offset, std::uint64_t bytes, bool cut, Stamp now, Extent extent) {
  missing({.offset = offset, .bytes = bytes, .extent = extent, .cut = cut, .shown = now}, now);
}

void Framer::missing(const Missing& m, Stamp now) {
  State& s = *s_;
  std::uint64_t bytes = m.bytes;
  if (m.offset < s.next) {
    if (s.next - m.offset >= bytes) return;
    bytes -= s.next - m.offset;
  } else {
    bytes += m.offset - s.next;  // what the caller left out is lost as well
  }
  if (bytes == 0) return;
  // Inside TLS, the extent is not exact, and one gap stands for many packets.
  const bool rest_of_packet = m.cut && m.extent == Extent::exact && m.offset <= s.next;
  s.next += bytes;
  s.search(now, true);
  s.give_up(m.cut ? Code::cut : Code::lost, now, rest_of_packet);
  s.exact = s.exact && m.extent == Extent::exact;
  if (s.phase == State::Phase::skipping && m.extent != Extent::unknown) {
    const bool inside_frame = bytes <= s.skip;
    s.advance(std::min(bytes, s.skip), {m.shown, now});
    if (inside_frame) return;
  }
  if (s.phase != State::Phase::seeking) s.passed = 0;
  s.phase = State::Phase::seeking;
  s.skip = 0;
  s.fresh = false;
}

void Framer::end(Stamp now) {
  s_->search(now, true);
  s_->give_up(Code::cut, now, false);
}

void Framer::settle(Stamp now) { s_->search(now, true); }

void Framer::stop_waiting(Stamp now) {
  s_->search(now, true);
  s_->waited_until = s_->next;
}

const Stamp* Framer::held_since() const noexcept {
  const StreamBuffer& buffer = s_->buffer;
  const std::uint64_t from = std::max(buffer.offset(), s_->waited_until);
  return seeking() && from < buffer.offset() + buffer.size() ? &buffer.stamps(from).now : nullptr;
}

void Framer::search_again(Stamp now) { s_->search(now, false); }

}  // namespace kparse
