// SPDX-License-Identifier: MIT
// A TLS 1.3 client can log its secrets only after it has received the ServerHello, which usually shares a packet with
// the server's encrypted handshake. A key log that is still being written therefore lags behind these records. They are
// held until the client sends its first encrypted record: by then it has derived all its secrets.
#include <utility>

#include "tls/engine.h"

namespace kparse::tls {
namespace {
constexpr std::uint64_t max_held_bytes = 32U << 10;
constexpr std::size_t max_held_records = 32;
}  // namespace

HeldRecord::HeldRecord(int from, const RawRecord& r)
    : bytes(r.bytes.begin(), r.bytes.end()),
      pieces(r.pieces, r.pieces + r.piece_count),
      offset(r.offset),
      base(r.base),
      now(r.now),
      direction(from) {}

/// Returns true if the record was kept for later. Otherwise, everything that has to precede it has been processed.
bool Engine::hold(int direction, const RawRecord& r) {
  const bool encrypted = r.bytes[0] == application_data;
  if (is_client(direction)) {
    if (encrypted) release_held(r.now);
    return false;
  }
  if (held_.empty()) {
    const Flow& f = flow(direction);
    if (!encrypted || f.epoch != Epoch::handshake || f.cipher.ready() || f.loss.any || f.sealed || flow(client_).sealed)
      return false;
    if (secret_for(direction, Epoch::traffic).size == size_of(suite_->hash)) return false;
  } else if (held_.size() == max_held_records || r.offset + r.bytes.size() - held_[0].offset > max_held_bytes) {
    release_held(r.now);
    return false;
  }
  held_.emplace_back(direction, r);
  return true;
}

void Engine::release_held(Stamp now) {
  const int server = 1 - client_;
  for (const HeldRecord& h : std::exchange(held_, {})) {
    if (flow(server).sealed) return;
    if (!join(server, h.view(h.now))) sealed_record(server, h.view(now));
  }
}

}  // namespace kparse::tls
