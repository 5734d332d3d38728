// SPDX-License-Identifier: MIT
// The part of Prelude that removes a proxy's greeting, so that the rest sees only the bytes inside the tunnel.
#include <algorithm>

#include "stream/frame/greeting.h"
#include "stream/frame/prelude.h"

namespace kparse::frame {

std::optional<Prelude::Decision> Prelude::remove_greeting(bool last) {
  using State = Greeting::State;
  if (!may_have_greeting_ || !any_data()) return std::nullopt;
  const int client = syn_from >= 0 ? syn_from : std::ranges::find(pieces_, Piece::Kind::data, &Piece::kind)->direction;
  SideState &c = side_[client], &s = side_[1 - client];
  const Greeting request = read_greeting(c.front()), reply = read_greeting_reply(s.front());
  // If the capture lacks the client's first packet, only SOCKS shows a greeting: any web server sends HTTP's reply.
  const bool only_reply = c.front().empty() && reply.protocol == "SOCKS5";
  const bool may_fit = request.state != State::none && reply.state != State::none && (request.length > 0 || only_reply);
  const std::string_view protocol = only_reply ? reply.protocol : request.protocol;
  const bool more_is_due =
      (request.state == State::cut && !c.broken && !only_reply) || (reply.state == State::cut && !s.broken);
  if (may_fit && more_is_due && reply.state != State::refused && !last) return Decision{};
  may_have_greeting_ = false;
  if (!may_fit || protocol.empty()) return std::nullopt;

  // If the capture lacks the reply, a client that goes on shows that the tunnel is open.
  const bool client_went_on = c.next > c.first_offset + request.length;
  const bool reply_is_missing = s.first_run != whole || (client_went_on && !s.broken);
  const bool is_open = reply.state == State::whole || (reply.state == State::cut && reply_is_missing);
  if (!is_open) return Decision{Decision::What::other, client, false, protocol, client};
  remove_front(client, request.length);
  remove_front(1 - client, reply.length);
  if (request.state == State::whole && reply.state == State::whole) c.from_syn = s.from_syn = true;
  return std::nullopt;
}

void Prelude::remove_front(int direction, std::size_t size) {
  const auto moved = [size](std::size_t at) { return at - std::min(at, size); };
  for (Piece& p : pieces_) {
    if (p.direction != direction || p.kind != Piece::Kind::data) continue;
    const std::uint64_t removed = std::min<std::uint64_t>(p.bytes, size - std::min(size, p.at));
    p.offset += removed;
    p.bytes -= removed;
    p.at = moved(p.at);
  }
  std::erase_if(pieces_, [](const Piece& p) { return p.kind == Piece::Kind::data && p.bytes == 0; });
  SideState& s = side_[direction];
  s.bytes.erase(s.bytes.begin(), s.bytes.begin() + static_cast<std::ptrdiff_t>(size));
  s.first_offset += size;
  s.total -= size;
  s.cursor = moved(s.cursor);
  s.boundary = moved(s.boundary);
  if (s.first_run != whole) s.first_run = moved(s.first_run);
}

}  // namespace kparse::frame
