// SPDX-License-Identifier: MIT
#include "analysis/pipeline/tls_gate.h"

#include <algorithm>
#include <bit>
#include <tuple>
#include <utility>

#include "stream/frame/detect.h"
#include "stream/frame/greeting.h"
#include "model/network/ports.h"

namespace kparse::analysis {
namespace {
constexpr std::size_t most_held = 70u << 10, most_pieces = 4096;

bool begins_with_record(Bytes b) noexcept {
  const Foreign foreign = name_foreign(b);
  return foreign.sure && foreign.what == "TLS";
}

/// Whether 32 bytes in a row have six zeros, or no high bit. Ciphertext does so once in 10^9 bytes, and text and every
/// Kafka message at once.
bool looks_unencrypted(Bytes b) noexcept {
  constexpr std::size_t header_and_nonce = 13;  // TLS 1.2 counts its records in the clear.
  std::uint32_t zeros = 0, high = UINT32_MAX;
  for (std::size_t i = 0; i < b.size(); ++i) {
    if (b[i] == 23 && begins_with_record(b.subspan(i))) i = std::min(i + header_and_nonce, b.size()) - 1;
    zeros = zeros << 1 | (b[i] == 0 ? 1 : 0);
    high = high << 1 | b[i] >> 7;
    if (high == 0 || (b[i] == 0 && std::popcount(zeros) >= 6)) return true;
  }
  return false;
}

}  // namespace

int likely_client(const capture::Conn& c, const PortSet& given_ports) {
  if (c.syn_from() >= 0) return c.syn_from();
  const auto rank = [&](int direction) {
    const std::uint16_t port = c.sender(direction).port;
    // Ephemeral ports begin at 32768, and some of them look like Kafka's.
    return std::tuple(!given_ports.has(port), port >= 32'768 || !model::is_usual_port(port), port);
  };
  return rank(0) >= rank(1) ? 0 : 1;
}

bool TlsGate::may_be_mid_stream(Bytes first) const noexcept {
  return !expects_hello_ && (begins_with_record(first) || (!looks_unencrypted(first) && !name_foreign(first).sure));
}

void TlsGate::become_plain() {
  tls_.reset();
  unsure_ = false;
  plain_ = true;
  replay();
}

void TlsGate::probe(Piece p) {
  if (p.kind == Piece::Kind::data) tls_->data(p.direction, p.offset, p.data, p.carried, p.now);
  if (p.kind == Piece::Kind::missing) tls_->gap(p.direction, p.offset, p.bytes, p.cut, p.carried, p.now);
  check_memory();
  if (!unsure_) {
    held_ = std::vector<Piece>();
    return;
  }
  probed_ += p.data.size();
  const bool plain = looks_unencrypted(p.data) || probed_ >= most_held || held_.size() >= most_pieces;
  held_.push_back(std::move(p));
  if (plain) become_plain();
}

void TlsGate::data(int direction, std::uint64_t offset, Bytes b, Stamp carried, Stamp now) {
  if (plain_) return inner_.inner_data(direction, offset, b, carried, now);
  if (unsure_) return probe({Piece::Kind::data, direction, offset, b.size(), false, {b.begin(), b.end()}, carried, now});
  if (tls_) {
    const std::uint64_t proxy = proxy_[direction];
    if (offset < proxy) {
      const std::uint64_t n = std::min<std::uint64_t>(proxy - offset, b.size());
      b = b.subspan(static_cast<std::size_t>(n));
      offset += n;
    }
    if (b.empty()) return;
    tls_->data(direction, offset - proxy, b, carried, now);
    check_memory();
    const bool first = offset == proxy && !mid_stream_;
    if (first && tls_start(b) == TlsStart::no && name_foreign(b).sure) inner_.inner_foreign(direction, b, carried);
    return;
  }
  if (b.empty()) return;
  // Nearly always the first segment tells, and needs no copy.
  if (held_.empty() && tls_start(b) == TlsStart::no && read_proxy_header(b).state == ProxyHeader::State::none &&
      read_greeting(b).state == Greeting::State::none && !may_be_mid_stream(b)) {
    plain_ = true;
    return inner_.inner_data(direction, offset, b, carried, now);
  }
  held_.push_back({Piece::Kind::data, direction, offset, b.size(), false, {b.begin(), b.end()}, carried, now});
  first_[direction].insert(first_[direction].end(), b.begin(), b.end());
  if (!decide_behind_greeting()) decide(direction);
}

/// Returns false if the connection does not begin with a SOCKS5 or HTTP CONNECT greeting.
bool TlsGate::decide_behind_greeting() {
  using State = Greeting::State;
  const auto first = std::ranges::find(held_, Piece::Kind::data, &Piece::kind);
  const int client = first->direction;
  const Greeting request = read_greeting(first_[client]), reply = read_greeting_reply(first_[1 - client]);
  if (request.state == State::none || reply.state == State::none) return false;
  const Bytes tunnelled = Bytes(first_[client]).subspan(request.length);
  const TlsStart start = tunnelled.empty() ? TlsStart::maybe : tls_start(tunnelled);
  const bool may_be_tls = start != TlsStart::no && reply.state != State::refused;
  const bool enough = held_.size() >= most_pieces || first_[0].size() + first_[1].size() >= most_held;
  if (may_be_tls && !enough && (start == TlsStart::maybe || reply.state == State::cut)) return true;
  if (may_be_tls && start == TlsStart::yes) {
    proxy_[client] = first->offset + request.length;
    proxy_[1 - client] = reply.length;
    // The handshake's duration must not include the greeting.
    std::erase_if(held_, [this](const Piece& p) {
      return p.kind == Piece::Kind::data && p.offset + p.bytes <= proxy_[p.direction];
    });
    open();
  } else {
    plain_ = true;
  }
  replay();
  return true;
}

void TlsGate::decide(int direction) {
  const Bytes first = first_[direction];
  TlsStart start = tls_start(first);
  if (start == TlsStart::no) {
    if (const ProxyHeader h = read_proxy_header(first); h.state == ProxyHeader::State::cut) {
      start = TlsStart::maybe;
    } else if (h.state == ProxyHeader::State::whole) {
      start = tls_start(first.subspan(h.length));
      if (start == TlsStart::yes) {
        proxy_[direction] = h.length;
        open();
        if (!h.client.empty()) inner_.inner_proxied(h.client, begun_);
        return replay();
      }
    }
  }
  const bool enough = held_.size() >= most_pieces || first.size() >= most_held;
  if (start == TlsStart::maybe && !enough) return;
  if (start == TlsStart::yes) {
    open();
  } else if (start == TlsStart::no && read_proxy_header(first).state == ProxyHeader::State::none &&
             may_be_mid_stream(first)) {
    open();
    mid_stream_ = true;
    unsure_ = !begins_with_record(first);
  } else {
    plain_ = true;
  }
  replay();
}

void TlsGate::open() {
  const auto first =
      std::find_if(held_.begin(), held_.end(), [](const Piece& p) { return p.kind == Piece::Kind::data; });
  begun_ = first->carried;
  tls_ = std::make_unique<TlsDecryptor>(shared_.log(), shared_.scratch, static_cast<TlsHandler&>(*this));
  tls_->expect_client(likely_client_);
}

void TlsGate::replay() {
  const std::vector<Piece> held = std::exchange(held_, {});
  for (auto& first : first_) first = std::vector<std::uint8_t>();  // = {} would keep the memory
  for (const Piece& p : held) pass(p);
}

void TlsGate::pass(const Piece& p) {
  switch (p.kind) {
    case Piece::Kind::data:
      return data(p.direction, p.offset, p.data, p.carried, p.now);
    case Piece::Kind::missing:
      return missing(p.direction, p.offset, p.bytes, p.cut, p.carried, p.now);
    case Piece::Kind::end:
      return end(p.direction, p.now);
  }
}

void TlsGate::missing(int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, Stamp shown, Stamp now) {
  if (bytes == 0) return;
  if (plain_) return inner_.inner_missing(direction, {offset, bytes, Extent::exact, bytes, cut, shown}, now);
  if (unsure_) return probe({Piece::Kind::missing, direction, offset, bytes, cut, {}, shown, now});
  if (tls_) {
    tls_->gap(direction, offset - std::min(offset, proxy_[direction]), bytes, cut, shown, now);
    return check_memory();
  }
  expects_hello_ = false;
  held_.push_back({Piece::Kind::missing, direction, offset, bytes, cut, {}, shown, now});
  if (!first_[direction].empty() || held_.size() >= most_pieces) {  // too little was seen of its beginning
    plain_ = true;
    replay();
  }
}

void TlsGate::end(int direction, Stamp now) {
  if (unsure_) become_plain();
  if (!plain_ && !tls_) {
    if (!first_[direction].empty()) plain_ = true;
    if (!plain_ && held_.size() < most_pieces) {
      held_.push_back({Piece::Kind::end, direction, 0, 0, false, {}, now, now});
      return;
    }
    plain_ = true;
    replay();
  }
  if (tls_) tls_->end(direction, now);
  check_memory();
  inner_.inner_end(direction, now);
}

void TlsGate::finish(Stamp now) {
  if (unsure_ || (!plain_ && !tls_)) become_plain();
  if (tls_) tls_->finish(now);
  check_memory();
}

void TlsGate::on_tls_client(int direction) {
  unsure_ = false;
  inner_.inner_client(direction, begun_, mid_stream_);
}
void TlsGate::on_tls_record(const TlsRecordSeen& record) {
  unsure_ = false;
  inner_.inner_record(record);
}
bool TlsGate::on_tls_secret_missing(const TlsRandom&) { return shared_.look_for_more(); }
void TlsGate::on_tls_data(int direction, std::uint64_t offset, Bytes b, Stamp carried, Stamp now) {
  inner_.inner_data(direction, offset, b, carried, now);
}
void TlsGate::on_tls_gap(const TlsGap& g, Stamp now) {
  inner_.inner_missing(g.direction, {g.offset, g.bytes, g.extent, g.wire, g.cut, g.shown}, now);
}
void TlsGate::on_tls_sealed(Stamp now) { inner_.inner_sealed(now); }

}  // namespace kparse::analysis
