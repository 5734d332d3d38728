// SPDX-License-Identifier: MIT
// A TLS 1.3 connection whose ClientHello is missing. One record shows which session of the key log it is. Records wait
// for that, because a small one is the cheapest to try, and because the first ones may be the end of the handshake,
// which has other keys.
#include <algorithm>
#include <utility>

#include "tls/engine.h"

namespace kparse::tls {
namespace {

constexpr std::size_t small_record = 1'400;
constexpr std::size_t max_waiting_bytes = 64U << 10;
/// More than the encrypted part of a handshake has.
constexpr std::uint32_t max_records = 16;
constexpr std::uint32_t max_searches = 4;
constexpr std::uint32_t max_damaged = 64;

}  // namespace

bool Engine::lacks_session(std::uint8_t type) const noexcept {
  return type == application_data && !hello_seen_ && partial_hello_.empty() && !flows_[0].sealed && !flows_[1].sealed &&
         (info_.version == 0 || info_.version == tls13);
}

/// TLS 1.2 with AES-GCM begins each record with a counter, where TLS 1.3 has ciphertext.
bool Engine::shows_tls12(int direction, Bytes front) noexcept {
  if (front.size() < front_size || front[0] != application_data || hello_seen_ || server_hello_seen_) return false;
  const auto nonce = load_be<std::uint64_t>(front.data() + header_size);
  return std::exchange(flow(direction).nonce, nonce) + 1 == nonce || nonce <= UINT32_MAX;
}

/// Gives up if there is nothing to search for.
bool Engine::can_search(int direction, Bytes front, Stamp now) {
  if (shows_tls12(direction, front)) {
    give_up_search(TlsSealed::noHandshake, now);
    return false;
  }
  if (!SecretSearch::has_secrets(log_)) (void)handler_.on_tls_secret_missing({});
  if (!SecretSearch::has_secrets(log_)) give_up_search(TlsSealed::noSecret, now);
  return SecretSearch::has_secrets(log_);
}

TlsSealed Engine::why_not_joined() const noexcept {
  if (join_.records == 0) return TlsSealed::lost;
  return join_.cut_short ? TlsSealed::workLimit : TlsSealed::noSecret;
}

void Engine::give_up_search(TlsSealed why, Stamp now) {
  join_ = {};
  for (const int d : {0, 1}) seal(d, why, 0, now);
}

/// Returns false if the record has a handshake to go by.
bool Engine::join(int direction, const RawRecord& r) {
  if (flow(direction).joining) {
    join_direction(direction, r, 0);
    return true;
  }
  if (!lacks_session(r.bytes[0])) return false;
  if (!can_search(direction, r.bytes, r.now)) return true;
  join_.held.emplace_back(direction, r);
  join_.held_bytes += r.bytes.size();
  ++join_.untried;
  if (++join_.records >= max_records || join_.held_bytes >= max_waiting_bytes) {
    stop_waiting(r.now);
  } else if (join_.searches == 0 && r.bytes.size() <= small_record) {
    (void)search_session();
  }
  return true;
}

void Engine::stop_waiting(Stamp now) {
  if (join_.held.empty() || (join_.untried > 0 && search_session())) return;
  if (join_.records >= max_records || join_.searches >= max_searches) return give_up_search(why_not_joined(), now);
  for (const HeldRecord& h : std::exchange(join_.held, {})) join_.dropped[h.direction] += h.bytes.size();
  join_.held_bytes = 0;
}

bool Engine::search_session() {
  const bool first = join_.searches++ == 0;
  // If an earlier record has failed, the newest one is the least likely to belong to the handshake as well.
  const auto untried = std::span(join_.held).last(std::exchange(join_.untried, 0));
  const HeldRecord& tried =
      first ? *std::ranges::min_element(untried, {}, [](const HeldRecord& h) { return h.bytes.size(); })
            : untried.back();
  const std::optional<int> client = client_ >= 0 ? client_ : expected_client_;
  (void)handler_.on_tls_secret_missing({});
  const SecretSearch::Result result =
      search_.find(log_, tried.bytes, client ? std::optional(*client == tried.direction) : std::nullopt,
                   first ? SecretSearch::Depth::any_age : SecretSearch::Depth::young, scratch_.data());
  join_.cut_short = join_.cut_short || result.cut_short;
  if (!result.found) return false;
  begin_session(*result.found, tried.direction);
  return true;
}

/// `direction` has sent the record that was found.
void Engine::begin_session(const SecretSearch::Found& found, int direction) {
  const Join before = std::exchange(join_, {});
  hello_seen_ = server_hello_seen_ = true;
  client_random_ = found.random;
  suite_ = found.suite;
  info_.version = tls13;
  info_.suite = suite_->id;
  drop_transcript();
  client_is(found.from_client ? direction : 1 - direction);
  for (const int d : {0, 1}) {
    flow(d).epoch = Epoch::traffic;
    flow(d).joining = true;
    facts(d).sealed += before.dropped[d];
    if (before.dropped[d] > 0) facts(d).why = TlsSealed::noSecret;
  }
  const std::uint64_t least_number = found.number - std::min<std::uint64_t>(found.number, before.held.size());
  for (const HeldRecord& h : before.held) {
    if (flow(h.direction).sealed) continue;
    if (flow(h.direction).joining) {
      join_direction(h.direction, h.view(h.now), h.direction == direction ? least_number : 0);
    } else {
      sealed_record(h.direction, h.view(h.now));
    }
  }
}

/// Each direction has its own key updates and record numbers.
void Engine::join_direction(int direction, const RawRecord& r, std::uint64_t least_number) {
  if (r.bytes[0] != application_data) return;
  Flow& f = flow(direction);
  const TlsSecret logged = secret_for(direction, Epoch::traffic);
  if (!logged.known()) return seal(direction, TlsSealed::noSecret, 0, r.now);
  const auto depth = f.failures == 0 ? SecretSearch::Depth::any_age : SecretSearch::Depth::young;
  const SecretSearch::Result result = search_.find_with(*suite_, logged, r.bytes, depth, least_number, scratch_.data());
  if (!result.found || !f.cipher.set(*suite_, result.found->secret.view())) {
    join_.cut_short = join_.cut_short || result.cut_short;
    if (++f.failures >= max_records)
      seal(direction, join_.cut_short ? TlsSealed::workLimit : TlsSealed::wrongSecret, 0, r.now);
    return;
  }
  f.joining = false;
  f.secret = result.found->secret;
  f.number = f.good_number = result.found->number;
  f.good_end = r.offset;
  facts(direction).key_updates += result.found->updates;
  if (const Flow::Loss loss = std::exchange(f.loss, {}); loss.wire > 0) {
    f.inner += loss.wire;
    handler_.on_tls_gap({direction, f.inner - loss.wire, loss.wire, Extent::unknown, loss.wire, loss.cut, loss.shown},
                        r.now);
  }
  sealed_record(direction, r);
}

void Engine::on_record_end(const TlsRecordSeen& record, Bytes front) {
  if (info_.opened()) return;
  if (join_.damaged > 0 && lacks_session(record.type) && can_search(record.direction, front, record.at) &&
      join_.damaged >= max_damaged)
    give_up_search(why_not_joined(), record.at);
  if (flow(record.direction).sealed && shows_tls12(record.direction, front))
    info_.client.why = info_.server.why = TlsSealed::noHandshake;
  handler_.on_tls_record(record);
}

}  // namespace kparse::tls
