// SPDX-License-Identifier: MIT
#include "stream/frame/prelude.h"

#include <algorithm>
#include <cstdlib>

#include "stream/frame/fit.h"
#include "stream/frame/guess.h"
#include "stream/frame/head.h"
#include "stream/frame/sasl.h"
#include "kparse/api_key.h"
#include "stream/frame/detect.h"

namespace kparse::frame {

namespace {
constexpr std::size_t most_kept = 128u << 10;  // bytes a direction
constexpr std::size_t most_pieces = 16384;
constexpr std::uint64_t most_looked_at = 16u << 20;  // a direction; then it isn't Kafka
constexpr std::uint32_t largest_answer = 256u << 20;
constexpr std::size_t least_header = 12;        // size, API, version, correlation id
constexpr std::int32_t first_ids = 1 << 24;     // clients begin at 0 or 1, or count over all their connections
constexpr std::size_t long_request = 4096;      // captured bytes; more than the first packet of a message

/// Without a SYN, the end with the greater sum of this evidence is the client.
namespace weight {
constexpr std::uint32_t none = 0;
constexpr std::uint32_t doubtful_request = 1;
constexpr std::uint32_t higher_kafka_port = 2;  // A client's port may be 49092 by chance.
constexpr std::uint32_t cut_request = 3;
constexpr std::uint32_t kafka_port = 4;
constexpr std::uint32_t responses = 4;
constexpr std::uint32_t whole_request = 7;
constexpr std::uint32_t certain_request = 16;
}  // namespace weight

/// Clients that count over several connections, or pipeline, leave some out here and there.
bool follows_closely(std::int32_t before, std::int32_t id) noexcept {
  if (before >= sasl_ids || id >= sasl_ids) return id >= sasl_ids || (id >= 0 && id < first_ids);
  return id >= 0 && std::abs(std::int64_t{id} - before) <= 16;
}

bool has_short_name(const RequestHead& h) noexcept {
  constexpr std::size_t longest = 255;
  return !h.client_id.empty() && h.client_id.size() <= longest && textual(h.client_id);
}

/// Whether chance hardly makes such a header: a known API, a version that it has or may get, and a client id.
bool is_typical(const RequestHead& h) noexcept {
  constexpr int highest_version = 100;
  return h.api != nullptr && h.version >= 0 && h.version <= highest_version && has_short_name(h);
}
}  // namespace

bool Prelude::place_known(int direction) const noexcept {
  const SideState& s = side_[direction];
  return s.from_syn || (syn_from >= 0 && s.next == 0 && !s.missed);
}

Prelude::SideState& Prelude::touch(int direction, std::uint64_t offset, std::uint64_t bytes) {
  SideState& s = side_[direction];
  if (!s.begun) {
    s.begun = true;
    s.first_offset = offset;
    s.from_syn = syn_from >= 0 && offset == 0 && !s.missed;
  }
  s.next = offset + bytes;
  return s;
}

void Prelude::data(int direction, std::uint64_t offset, Bytes b, Stamp carried, Stamp now) {
  SideState& s = touch(direction, offset, b.size());
  s.total += b.size();
  pieces_.push_back(
      {Piece::Kind::data, static_cast<std::uint8_t>(direction), offset, b.size(), s.bytes.size(), carried, now});
  s.bytes.insert(s.bytes.end(), b.begin(), b.end());
}

void Prelude::missing(int direction, const Missing& m, Stamp now) {
  const Piece piece{m.cut ? Piece::Kind::cut : Piece::Kind::lost, static_cast<std::uint8_t>(direction), m.offset, m.bytes, 0,
                    m.shown, now, m.wire, m.extent};
  if (m.bytes == 0) {  // nothing of this stream
    pieces_.push_back(piece);
    return;
  }
  SideState& s = touch(direction, m.offset, m.bytes);
  s.broken = true;
  s.proxy_open = false;
  try_requests(s, true);
  s.boundary = s.cursor = s.bytes.size();
  s.first_run = std::min(s.first_run, s.bytes.size());
  pieces_.push_back(piece);
}

void Prelude::end(int direction, Stamp now) {
  side_[direction].broken = true;
  pieces_.push_back({Piece::Kind::end, static_cast<std::uint8_t>(direction), 0, 0, 0, now, now});
}

void Prelude::try_requests(SideState& s, bool last) {
  while (s.cursor < s.bytes.size()) {
    const Bytes window = Bytes(s.bytes).subspan(s.cursor);
    const Sought r = s.seeker.seek(window, last, {});
    s.cursor += r.drop;
    if (!r.found) return;
    const std::size_t full = 4 + static_cast<std::size_t>(load_be<std::uint32_t>(s.bytes.data() + s.cursor));
    const Bytes found = Bytes(s.bytes).subspan(s.cursor, std::min(full, s.bytes.size() - s.cursor));
    const std::uint32_t w = weigh_request(static_cast<int>(&s - side_), found);
    if (w == weight::certain_request) {
      ++s.strong;
    } else if (w != weight::none) {
      ++s.weak;
      s.weak_weight = std::max(s.weak_weight, w);
    }
    s.cursor += found.size();
    s.boundary = s.cursor;
  }
}

std::uint32_t Prelude::weigh_request(int direction, Bytes found) {
  const SideState& s = side_[direction];
  const bool strong = s.seeker.evidence() == Evidence::strong;
  const auto size = load_be<std::uint32_t>(found.data());
  // Somewhere in the frames of any protocol, a few bytes look like the beginning of a request.
  if (!strong && found.size() - 4 < size && s.cursor != s.boundary) return weight::none;
  if (syn_from >= 0 || s.strong > 0 || weigh_ports(direction) == weight::kafka_port)
    return strong ? weight::certain_request : weight::doubtful_request;
  const RequestHead head = read_request_head(found.subspan(4), size);
  if (found.size() - 4 < size) return weigh_cut_request(direction, head, found.size());
  if (strong && !fits_some_response(found.subspan(8))) return weight::certain_request;
  // Responses can look like requests: a Produce response with id 2 like Produce v2, client id and all. Any other API
  // would need one of a few correlation ids above 65535.
  const bool credible = head.key != api_key::produce && (strong || s.cursor == s.boundary);
  return credible && weigh_ports(1 - direction) != weight::kafka_port ? weight::whole_request : weight::doubtful_request;
}

/// Nothing confirms the size of a cut request, and any string in a response can pass for its client id.
std::uint32_t Prelude::weigh_cut_request(int direction, const RequestHead& head, std::size_t captured) {
  SideState& s = side_[direction];
  const bool at_boundary = s.cursor == s.boundary, named = head.client_id.size() >= 2;
  const bool long_and_named = named && captured >= long_request;
  if (at_boundary && long_and_named) return weight::certain_request;
  const bool writes = head.key == api_key::produce && (head.version >= 3 || long_and_named);
  if (!at_boundary && !writes) return weight::none;
  const bool ports_disagree = weigh_ports(1 - direction) > 0 || (!named && higher_port == 1 - direction);
  if (ports_disagree || s.seeker.evidence() != Evidence::strong) return weight::cut_request;
  if (!s.among_responses) s.among_responses = answer_chain(direction).headers > 0 && known_answer(direction, false);
  return s.among_responses ? weight::cut_request : weight::certain_request;
}

std::uint32_t Prelude::weigh_ports(int client) const noexcept {
  if (!to_kafka_port[client]) return weight::none;
  return higher_port == 1 - client ? weight::higher_kafka_port : weight::kafka_port;
}

/// True: wait for the rest of what may be a PROXY header.
bool Prelude::read_proxy(int direction, bool last) {
  SideState& s = side_[direction];
  if (!s.proxy_open || s.bytes.empty()) return false;
  ProxyHeader h = read_proxy_header(s.bytes);
  if (h.state == ProxyHeader::State::cut && !last) return true;
  s.proxy_open = false;
  if (h.state == ProxyHeader::State::whole) {
    s.proxy = s.boundary = s.cursor = h.length;
    proxied_ = std::move(h.client);
  }
  return false;
}

/// The first request of a connection whose SYN was seen stands at a known place: less is needed to believe in it.
Prelude::Start Prelude::starts_request(SideState& s, bool last) const {
  if (!s.from_syn) return Start::no;
  const bool final = last || s.broken;
  if (s.front().size() < s.proxy) return Start::no;
  const Bytes b = s.front().subspan(s.proxy);
  if (!final && b.size() < s.start_need) return Start::wait;
  if (b.size() < 4) return final ? Start::no : Start::wait;
  const auto size = load_be<std::uint32_t>(b.data());
  const Bytes data = b.subspan(4, std::min<std::size_t>(size, b.size() - 4));
  if (size > largest_request) {  // some client's fault, if all else is right; no letters
    if (size >= 0x20000000 || name_foreign(b).sure) return Start::no;
    const RequestHead h = read_request_head(data, size);
    if (h.fixed_part && !h.known) return Start::no;
    if (h.state == RequestHead::State::cut && !final && data.size() < sound_enough) return Start::wait;
    const bool named = h.state == RequestHead::State::whole && !h.client_id.empty() && printable(h.client_id);
    return named && fit_request(h, data, size) == Fit::so_far ? Start::yes : Start::no;
  }
  if (is_gssapi_token(data, size)) return Start::yes;
  if (size < 8) return Start::no;
  if (data.size() == size && looks_like_token(Side::client, data)) return Start::yes;  // sent without a handshake
  const RequestHead h = read_request_head(data, size);
  if (h.state == RequestHead::State::bad) return Start::no;
  if (!h.fixed_part) return final ? Start::no : Start::wait;
  const bool is_named = h.client_id_whole && !h.client_id.empty() && printable(h.client_id);
  const Start by_header = is_typical(h) ? Start::yes : Start::doubtful;
  const Fit fits = fit_request(h, data, size);
  if (fits == Fit::bad && !textual(h.client_id)) return Start::no;
  if (data.size() == size && fits == Fit::exact) return Start::yes;
  if (data.size() == size) return fits == Fit::surplus || is_named ? by_header : Start::no;
  if (!final) {
    s.start_need = std::min<std::size_t>(4 + static_cast<std::size_t>(size), std::max<std::size_t>(2 * b.size(), 32));
    if (fits == Fit::bad && h.known) return is_named && size <= most_kept ? Start::wait : Start::no;
    return fits == Fit::so_far && is_named && data.size() >= sound_enough ? Start::yes : Start::wait;
  }
  return fits == Fit::so_far || (!h.known && is_named) ? by_header : Start::no;
}

/// `header(bytes, chain)`: is this one? Gets `need` bytes, the size field first.
template <class Header>
Prelude::Chain Prelude::chain(int direction, std::size_t need, const Header& header) const noexcept {
  const SideState& s = side_[direction];
  Chain c;
  std::uint64_t next = s.first_offset;  // where a header is due
  std::uint64_t run = s.first_offset;   // stream offset of the gapless bytes looked at, their place and number
  std::size_t at = 0, size = 0;
  const auto due = [&] { return Bytes(s.bytes).subspan(at + static_cast<std::size_t>(next - run)); };
  for (const Piece& p : pieces_) {
    if (p.direction != direction || p.kind == Piece::Kind::end) continue;
    if (p.kind != Piece::Kind::data) {
      // Of a header that the gap cuts the size may be there.
      if (s.from_syn && next >= run && next - run + 4 <= size) {
        const auto length = load_be<std::uint32_t>(due().data());
        if (length < 4 || length > largest_answer) return {};
        next += 4 + std::uint64_t{length};
        ++c.sizes;
      }
      run = p.offset + p.bytes;
      at += size;
      size = 0;
      if (next >= run) continue;
      // The gap has a header, or part of one. Packets were lost whole: one ended where the first of them began.
      c.to_the_end = c.headers > 0 && p.kind == Piece::Kind::lost && next == p.offset;
      c.inside = c.headers > 0 && next <= s.next;
      return c;
    }
    size += static_cast<std::size_t>(p.bytes);
    while (next >= run && next - run + need <= size) {
      const Bytes from = due().first(need);
      if (!header(from, c)) return {};
      next += 4 + std::uint64_t{load_be<std::uint32_t>(from.data())};
      ++c.headers;
    }
  }
  if (next >= run && next - run + 4 <= size && load_be<std::uint32_t>(due().data()) > largest_answer) return {};
  c.to_the_end = c.headers > 0 && next == s.next;
  c.inside = c.headers > 0 && next <= s.next;
  return c;
}

Prelude::Chain Prelude::answer_chain(int direction) const noexcept {
  const bool place = side_[direction].from_syn;
  std::int32_t id = -1;
  return chain(direction, 8, [&](Bytes from, Chain& c) {
    if (!response_header(from) || (!place && c.headers > 0 && !plausible_neighbour(from, id))) return false;
    const std::int32_t before = id;
    id = load_be<std::int32_t>(from.data() + 4);
    c.repeats = c.repeats || (c.headers > 0 && id == before);
    c.reserved = c.reserved || id >= sasl_ids;
    c.early = c.headers == 0 && id >= 0 && id < 256;
    c.near = c.headers == 0 ? (id >= 0 && id < first_ids) || id >= sasl_ids : c.near && follows_closely(before, id);
    return true;
  });
}

/// Is a request's header where the sizes of damaged ones before it lead?
bool Prelude::requests(int direction) const noexcept {
  if (!side_[direction].from_syn || side_[direction].first_run == whole) return false;
  const Chain c = chain(direction, least_header, [](Bytes from, const Chain&) {
    const auto size = load_be<std::uint32_t>(from.data());
    const RequestHead h = read_request_head(from.subspan(4), size);
    return size >= 8 && size <= largest_request && h.fixed_part && h.known;
  });
  return c.headers > 0 && c.headers + c.sizes >= 2;
}

/// Was the first message to a Kafka listener meant as a request? Its size must be credible, and then either it names a
/// known API or the client sent exactly that many bytes.
bool Prelude::malformed_request(int direction) const noexcept {
  const Bytes b = beginning(direction);
  if (!to_kafka_port[direction] || !side_[direction].from_syn || b.size() < least_header) return false;
  const auto size = load_be<std::uint32_t>(b.data());
  if (size < 8 || size > largest_request || !name_foreign(b).what.empty()) return false;
  return read_request_head(b.subspan(4), size).known || size == b.size() - 4;
}

/// Who has seen nothing of the requests must do with the answers: three, or fewer that leave little to chance.
bool Prelude::answers(int direction) const noexcept {
  const Chain c = answer_chain(direction);
  if (c.headers >= 3) return true;
  const SideState &requests = side_[1 - direction], &own = side_[direction];
  const bool lost = requests.first_run < least_header;
  if (!lost || !own.from_syn || !c.near || !name_foreign(own.front()).what.empty()) return false;
  return c.headers + c.sizes >= 2 || c.to_the_end || c.reserved || (c.early && c.inside);
}

/// Is the first frame a response of any kind, or with `needs_kind` one whose bytes show its kind?
bool Prelude::known_answer(int direction, bool needs_kind) const {
  const Bytes b = side_[direction].front();
  if (b.size() < 8 || !response_header(b)) return false;
  const auto size = load_be<std::uint32_t>(b.data());
  if (size > b.size() - 4) return begins_fetch_response(b);
  const Bytes after_id = b.subspan(8, size - 4);
  return needs_kind ? guess_response(after_id) >= 0 : fits_some_response(after_id);
}

Prelude::Echo Prelude::echo(int client) const noexcept {
  const Bytes request = beginning(client), response = side_[1 - client].front();
  if (!side_[client].from_syn || !side_[1 - client].from_syn || request.size() < least_header || response.size() < 8)
    return Echo::unknown;
  if (load_be<std::uint32_t>(request.data()) > largest_request) return Echo::unknown;  // Such as a cut PROXY header.
  return std::ranges::equal(request.subspan(8, 4), response.subspan(4, 4)) ? Echo::yes : Echo::no;
}

/// Whether a header without a well-formed body makes the connection Kafka. The server decides that if it responds.
/// A broker mostly closes the connection instead, and then the port or the header must be typical of Kafka.
bool Prelude::believes_header(int client, bool last) const noexcept {
  const Bytes b = beginning(client);
  if (b.size() < least_header) return last;
  if (!to_kafka_port[client] && load_be<std::uint64_t>(b.data() + 4) == 0) return false;  // Zeros are everywhere.
  if (const Echo reply = echo(client); reply != Echo::unknown) return reply == Echo::yes;
  const RequestHead h = read_request_head(b.subspan(4), load_be<std::uint32_t>(b.data()));
  const bool early_id = (h.correlation_id >= 0 && h.correlation_id < first_ids) || h.correlation_id >= sasl_ids;
  if (to_kafka_port[client] && is_typical(h)) return true;
  if (h.api == nullptr && early_id && has_short_name(h)) return true;  // No body can confirm an unknown API.
  const bool no_response_follows = last || side_[1 - client].broken;
  const bool suggests_kafka = early_id && (h.known || has_short_name(h));
  return no_response_follows && (suggests_kafka || believes_port(client));
}

/// Whether the port alone makes frames that do not decode, and got no response, a broken Kafka client's.
/// A broker responds or closes the connection. A server that takes three in silence has a one-way protocol.
bool Prelude::believes_port(int client) const noexcept {
  constexpr int too_many = 3;
  if (!to_kafka_port[client]) return false;
  const bool response_may_be_lost = side_[1 - client].first_run != whole;
  if (response_may_be_lost || server_closed_at_once(client)) return true;
  int frames = 0;
  for (Bytes b = beginning(client); frames < too_many && b.size() >= 4; ++frames) {
    const auto size = load_be<std::uint32_t>(b.data());
    if (size > b.size() - 4) break;
    b = b.subspan(4 + std::size_t{size});
  }
  // A broker also stays silent while it waits for the rest of the first frame.
  return frames == 0 || (frames < too_many && !more_may_follow);
}

/// Whether the server was the first to close, soon after the client's first bytes.
bool Prelude::server_closed_at_once(int client) const noexcept {
  constexpr std::int64_t soon_ns = 1'000'000'000;
  const auto first = std::ranges::find(pieces_, Piece::Kind::data, &Piece::kind);
  const auto end = std::ranges::find(pieces_, Piece::Kind::end, &Piece::kind);
  if (first == pieces_.end() || end == pieces_.end() || end->direction == client) return false;
  return end->now.time_ns - first->now.time_ns <= soon_ns;
}

/// Whether the client has sent a request header with this correlation id and a client id, of whatever version.
/// Id 0 does not count, because zeros are everywhere.
bool Prelude::has_named_request(int client, std::int32_t id) const noexcept {
  for (Bytes b = side_[client].bytes; id != 0 && b.size() > least_header; b = b.subspan(1)) {
    if (load_be<std::int32_t>(b.data() + 8) != id) continue;
    const auto size = load_be<std::uint32_t>(b.data());
    const RequestHead h = read_request_head(b.subspan(4), size);
    if (size <= largest_request && is_typical(h)) return true;
  }
  return false;
}

/// Whether these are a broker's responses, although no request was found. Many protocols begin their frames with a
/// size and a small number. So those need matching requests, or bodies that are Kafka's, or a reason to lack both.
bool Prelude::shows_broker(int direction) const {
  constexpr int most_checked = 8, enough = 3;
  const int client = 1 - direction;
  const bool on_port = to_kafka_port[client];
  if (echo(client) == Echo::no) return false;
  if (!answers(direction) && !known_answer(direction, side_[direction].from_syn && !on_port)) return false;
  if (known_answer(direction, true) || (echo(client) == Echo::yes && believes_header(client, true))) return true;
  int checked = 0;
  bool foreign = false;
  for (Bytes b = side_[direction].front(); checked < most_checked && response_header(b); ++checked) {
    if (has_named_request(client, load_be<std::int32_t>(b.data() + 4))) return true;
    const auto size = load_be<std::uint32_t>(b.data());
    if (size > b.size() - 4) break;
    foreign = foreign || !fits_some_response(b.subspan(8, size - 4));
    b = b.subspan(4 + std::size_t{size});
  }
  const bool client_seen = side_[client].bytes.size() >= least_header;
  if (on_port) return !foreign || !client_seen;
  if (foreign || client_seen) return !foreign && checked >= enough;
  return checked > 0 || !answer_chain(direction).repeats;
}

Prelude::Decision Prelude::named(bool last) const noexcept {
  for (const int d : {by_port(), 1 - by_port()}) {
    const SideState& s = side_[d];
    if (s.headless || s.strong + s.weak > 0) continue;
    const Foreign f = name_foreign(Bytes(s.bytes).subspan(std::min(s.proxy, s.bytes.size())));
    if (!f.what.empty() && (f.sure || last || (s.from_syn && s.total >= 64 && !side_[0].broken && !side_[1].broken)))
      return {Decision::What::other, by_port(), syn_from < 0, f.what, d};
  }
  return {};
}

Prelude::Decision Prelude::oriented(int client, bool last) {
  const Decision kafka{Decision::What::kafka, client, false, {}, 0};
  SideState &c = side_[client], &s = side_[1 - client];
  if (read_proxy(client, last)) return {};
  try_requests(c, last);
  if (c.strong > 0) return kafka;
  if ((c.weak > 1 || (last && c.weak > 0)) && echo(client) != Echo::no) return kafka;
  const Start start = starts_request(c, last);
  if (start == Start::yes) return kafka;
  if (const Bytes first = s.front(); s.from_syn && first.size() >= 4) {
    const auto size = load_be<std::uint32_t>(first.data());
    if (size <= first.size() - 4 && is_handshake_answer(first.subspan(4, size))) return kafka;
  }
  if (trust_port && (c.begun || last)) return kafka;
  const bool has_header = start == Start::doubtful || ((last || start == Start::no) && malformed_request(client)) ||
                          (last && requests(client));
  if ((has_header && believes_header(client, last)) || (last && shows_broker(1 - client))) return kafka;
  Decision d = named(last);
  if (start == Start::wait || (has_header && !last && echo(client) == Echo::unknown)) d = {};
  d.client = client;
  d.guessed = false;
  return d;
}

Prelude::Decision Prelude::unoriented(bool last) {
  for (const int d : {0, 1}) {
    if (read_proxy(d, last)) return {};
    try_requests(side_[d], last);
  }
  const SideState &a = side_[0], &b = side_[1];
  const auto kafka = [](int client, bool guessed) { return Decision{Decision::What::kafka, client, guessed, {}, 0}; };
  for (const int d : {0, 1})
    if (side_[d].proxy > 0 && side_[d].strong + side_[d].weak > 0) return kafka(d, false);
  // Answers may look like requests, but hardly ever like several with a client id.
  if ((a.strong > 0) != (b.strong > 0)) return kafka(a.strong > 0 ? 0 : 1, false);
  const std::uint32_t lead = std::max(a.strong, b.strong) - std::min(a.strong, b.strong);
  if (lead >= 3) return kafka(a.strong > b.strong ? 0 : 1, false);
  if (Decision d = named(last); d.what != Decision::What::wait) return d;
  if (!last) return {};
  const auto score = [this](int client) {
    const SideState& c = side_[client];
    return weight::certain_request * c.strong + c.weak_weight +
           (shows_broker(1 - client) ? weight::responses : weight::none);
  };
  const std::uint32_t content[2] = {score(0), score(1)};
  if (content[0] + content[1] == 0 && !trust_port) return {};
  const auto s0 = content[0] + weigh_ports(0), s1 = content[1] + weigh_ports(1);
  if (s0 == s1) return kafka(by_port(), true);
  const int client = s0 > s1 ? 0 : 1;
  return kafka(client, content[client] == 0);
}

Prelude::Decision Prelude::decide(bool last) {
  const std::size_t room = must_save_memory ? 2 * sound_enough : most_kept;
  const bool full = side_[0].bytes.size() > room || side_[1].bytes.size() > room || pieces_.size() > most_pieces;
  if (const std::optional<Decision> d = remove_greeting(last || full)) return *d;
  Decision d = syn_from >= 0 ? oriented(syn_from, last || full) : unoriented(last || full);
  if (d.what != Decision::What::wait) return d;
  const std::uint64_t most = std::max(side_[0].total, side_[1].total);
  if (last || most > most_looked_at) {
    if (any_data()) d = {Decision::What::other, syn_from >= 0 ? syn_from : by_port(), syn_from < 0, "unknown", 0};
    if (any_data()) d.foreign_direction = d.client;
    return d;
  }
  if (full) shed();
  return {};
}

/// Nothing was found in what is kept: forget it, and go on with what comes. Gaps stay known, since they count.
void Prelude::shed() {
  std::erase_if(pieces_, [](const Piece& p) { return p.kind == Piece::Kind::data; });
  if (pieces_.size() > most_pieces / 2)
    pieces_.erase(pieces_.begin(), pieces_.begin() + static_cast<std::ptrdiff_t>(pieces_.size() - most_pieces / 2));
  for (SideState& s : side_) {
    const std::uint64_t total = s.total, next = s.next;
    s = {};
    s.total = total;
    s.next = s.first_offset = next;
    s.proxy_open = false;
    s.headless = true;
  }
}

}  // namespace kparse::frame
