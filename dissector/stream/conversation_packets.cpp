// SPDX-License-Identifier: GPL-2.0-or-later
// The part of Conversation that ties messages to the packets that carry and show them.
#include <algorithm>
#include <cstring>

#include "conversation.h"
#include "kparse/decode.h"
#include "open_capture.h"
#include "protocol/schema/secrets.h"
#include "request_secrets.h"

namespace kparse::dissector {

/// Everything before the frame's end belongs to what has been shown. Earlier packets learn what became of their bytes.
void Conversation::claim(const Pdu& pdu) {
  Direction& d = directions_[direction_of(pdu.from)];
  const bool follows_greeting = saw_handshake && d.done == 0 && !d.disturbed;
  d.done = std::max(d.done, pdu.offset + 4 + pdu.size);
  for (const Arrived& a : d.arrived) {
    if (a.offset >= d.done) break;
    Shown& s = *a.shown;
    if (&s == now_) continue;
    const std::uint64_t end = a.offset + a.bytes;
    if (end > d.done) {
      if (s.rest == Shown::Rest::waiting) s.rest_bytes = static_cast<std::uint32_t>(end - d.done);
    } else if (end > pdu.offset) {
      s.completed_in = pdu.packet;
      s.at_end = !now_;
    } else if (s.rest == Shown::Rest::waiting) {
      s.rest = follows_greeting ? Shown::Rest::greeting : Shown::Rest::skipped;
    }
  }
  std::erase_if(d.arrived, [&](const Arrived& a) { return a.offset + a.bytes <= d.done; });
}

/// The first pass must decide before the message is whole, so only a start that names the message proves this.
bool Conversation::rest_is_without_secrets(Direction& d) const noexcept {
  const std::int64_t at = static_cast<std::int64_t>(d.done) - bytes_offset_;
  if (at >= 0 && static_cast<std::size_t>(at) + bytes_that_show_secrets <= bytes_.size()) {
    const Bytes start = bytes_.subspan(static_cast<std::size_t>(at));
    const Message* message = nullptr;
    if (has_request_ && bytes_direction_ != client_) {
      const auto oldest =
          std::ranges::find_if(open_, [](const Open& o) { return o.exchange && o.exchange->answer_expected; });
      const Pdu* const request = oldest != open_.end() ? oldest->exchange->request : nullptr;
      if (request && request->api() && request->correlation_id == load_be<std::int32_t>(start.data() + 4))
        message = request->api()->response;
    } else if (const RequestHeader header = decode_request_header(start.subspan(4));
               header.known && !header.error && (has_request_ || !header.client_id.empty())) {
      message = header.api->request;
    }
    if (message && !may_hold_secrets(*message, start) && !has_free_content(*message))
      d.without_secrets = d.done + 4 + load_be<std::uint32_t>(start.data());
  }
  return d.fed <= d.without_secrets;
}

namespace {

/// A frame is handed on after the gap that ends it, and comes before it.
bool comes_before(const Pdu& pdu, const Pdu& other) noexcept {
  return other.kind == Pdu::Kind::gap && pdu.kind != Pdu::Kind::gap && pdu.kind != Pdu::Kind::skipped &&
         other.from == pdu.from && other.offset > pdu.offset;
}

}  // namespace

void Conversation::show_late(const Pdu& pdu) {
  std::vector<const Pdu*>& list = late_[pdu.packet];
  auto place = list.end();
  while (place != list.begin() && comes_before(pdu, **std::prev(place))) --place;
  list.insert(place, &pdu);
}

void Conversation::append(Pdu* pdu) {
  pdu->known_in = now_ ? packet_ : pdu->packet;
  if (!now_ || pdu->packet != packet_) show_late(*pdu);
  if (!now_) return;
  Pdu** place = last_pdu_ && last_pdu_->kind != Pdu::Kind::gap ? &last_pdu_->next : &now_->first;
  while (*place && !comes_before(*pdu, **place)) place = &(*place)->next;
  pdu->next = *place;
  *place = pdu;
  if (!pdu->next) last_pdu_ = pdu;
}

/// A frame that lacks packets is complete only when the wait for them ends, so its last captured packet stands for it.
std::uint32_t Conversation::packet_of(const Frame& f) const noexcept {
  return static_cast<std::uint32_t>((f.timed() ? f.completed : f.last).packet);
}

/// Call it before claim(). A frame whose last bytes came after the acknowledgement was readable at once.
bool Conversation::may_have_been_blocked(const Frame& f) const noexcept {
  const std::uint64_t end = f.offset + 4 + f.data.size();
  return std::ranges::any_of(directions_[direction_of(f.from)].arrived, [end](const Arrived& a) {
    return a.untimed && a.offset < end && end <= a.offset + a.bytes;
  });
}

/// Where a frame's bytes are to be shown from.
void Conversation::place(Pdu& pdu, const Frame& f) {
  const int direction = direction_of(f.from);
  const auto length = static_cast<std::uint32_t>(4 + f.data.size());
  pdu.bytes = length;
  const std::int64_t at = static_cast<std::int64_t>(f.offset) - bytes_offset_;
  const std::int64_t end = at + length;
  // What this packet has of it; the size field tells nothing that isn't known.
  const std::int64_t there = std::min<std::int64_t>(static_cast<std::int64_t>(f.data.size()), end);
  const bool ends_here = now_ && pdu.packet == packet_ && direction == bytes_direction_ && f.offset_exact &&
                         there >= 0 && end <= static_cast<std::int64_t>(bytes_.size()) &&
                         (there == 0 || std::memcmp(bytes_.data() + (end - there), f.data.data() + (length - 4 - there),
                                                    static_cast<std::size_t>(there)) == 0);
  if (ends_here && at >= 0) {
    pdu.at = static_cast<std::uint32_t>(at);
    return;
  }
  Kept* const kept =
      capture()->bytes.keep(f.size, f.data, contents_.record_sets(), ends_here ? static_cast<std::uint32_t>(there) : 0);
  find_pieces(*kept, f, direction, length);
  pdu.kept = kept;
  pdu.is_kept = true;
}

void Conversation::find_pieces(Kept& kept, const Frame& f, int direction, std::uint32_t length) {
  const auto overlap = [&](const Arrived& a) {
    const std::uint64_t from = std::max(a.offset, f.offset), to = std::min(a.offset + a.bytes, f.offset + length);
    return from < to ? static_cast<std::uint32_t>(to - from) : 0;
  };
  const auto& arrived = directions_[direction].arrived;
  std::uint32_t count = 0;
  for (const Arrived& a : arrived) count += overlap(a) > 0;
  if (count == 0) return;
  auto* pieces = static_cast<Piece*>(in_file_scope(count * sizeof(Piece)));
  kept.pieces = pieces;
  for (const Arrived& a : arrived) {
    const std::uint32_t bytes = overlap(a);
    if (bytes == 0) continue;
    if (kept.piece_count > 0 && pieces[kept.piece_count - 1].packet == a.shown->packet)
      pieces[kept.piece_count - 1].bytes += bytes;
    else
      pieces[kept.piece_count++] = {a.shown->packet, bytes};
  }
}

}  // namespace kparse::dissector
