// SPDX-License-Identifier: MIT
#include "analysis/pipeline/dialog.h"

#include <algorithm>
#include <utility>

#include "capture/elapsed.h"

namespace kparse::analysis {

Dialog::Dialog(std::uint64_t number, std::uint32_t slot, std::string end0, std::string end1,
               const ConnectionOptions& options, TlsShared& tls, std::span<LaneEnd> lanes,
               const InterpreterOptions& interpreter_options, DialogShared& shared)
    : second_(lanes.size() > 1 ? std::make_unique<Lane>(nullptr, lanes[1], interpreter_options) : nullptr),
      first_(shared.stages != nullptr ? nullptr : &info_, lanes[0], interpreter_options),
      info_{.number = number, .client = {}, .server = {}, .proxied = {}, .role_guessed = true, .slot = slot},
      connection_(options, static_cast<ConnectionHandler&>(*this)),
      coverage_(shared.coverage),
      shared_(shared),
      tls_(tls),
      ends_{std::move(end0), std::move(end1)},
      address_{ends_[0], ends_[1]} {
  name_sides();
}

void Dialog::publish_info() {
  if (!first_.delayed()) return;
  const DelayedInfo::Change change = first_.delayed()->change_to(info_);
  if (!shared_.stages->add(*this, change)) analyse(change);
}

void Dialog::name_sides() {
  const int client = std::max(info_.client_direction, 0);
  info_.client = address_[client];
  info_.server = address_[1 - client];
  info_.translated_client = translated_[client];
  info_.translated_server = translated_[1 - client];
  publish_info();
}

void Dialog::set_addresses(std::array<std::string, 2> preferred, std::array<std::string, 2> translated) {
  for (const std::size_t d : {0u, 1u}) {
    if (translated[d].empty()) continue;
    if (named_ && preferred[d] != address_[d]) translated[d] = preferred[d];
    if (!named_) address_[d] = other_ends_.emplace_front(std::move(preferred[d]));
    translated_[d] = other_ends_.emplace_front(std::move(translated[d]));
  }
  name_sides();
}

void Dialog::move_wait(const Stamp* since) {
  if (since == nullptr && gate_) since = gate_->held_since();
  if (since == nullptr) return shared_.waits->release(wait_);
  if (!wait_ || wait_.since() != *since) shared_.waits->hold(wait_, *shared_.owner, this, *since);
}

void Dialog::end_wait() {
  if (gate_) gate_->stop_waiting(shared_.waits->now());
  publish_tls();
  connection_.stop_waiting(shared_.waits->now());
  update_wait();
}

TlsGate& Dialog::gate() {
  if (gate_) return *gate_;
  gate_ = std::make_unique<TlsGate>(tls_, static_cast<InnerStreams&>(*this), tls_client_);
  if (info_.syn_seen && !begin_missed_) gate_->expect_hello();
  return *gate_;
}

void Dialog::through_gate(int direction, std::uint64_t offset, Bytes b, const Stamp& carried, const Stamp& now) {
  gate().data(direction, offset, b, carried, now);
  drop_gate();
}

void Dialog::gap(int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, const Stamp& shown,
                 const Stamp& now) {
  if (plain_) {
    connection_.gap(direction, offset, bytes, cut, shown, now);
  } else {
    coverage_.outer_gap(bytes, cut, shown);
    gate().missing(direction, offset, bytes, cut, shown, now);
    drop_gate();
  }
  update_wait();
}

void Dialog::end(int direction, const Stamp& at) {
  order_.set_ending(true);
  if (plain_) {
    connection_.end(direction, at);
  } else {
    gate().end(direction, at);
    drop_gate();
  }
  order_.set_ending(false);
  update_wait();
}

bool Dialog::close(const Closed& closed, const capture::Conn& tcp) {
  order_.set_ending(true);
  if (gate_) gate_->finish(closed.at);
  publish_tls();
  check_memory();
  connection_.finish(closed.at);
  check_memory();
  coverage_.close(info_, tcp, connection_.unplaced_bytes());
  shared_.waits->release(wait_);
  emit(closed);
  return !shared_.waits->active();
}

inline void Dialog::note_time(const Frame& f) noexcept {
  constexpr std::int64_t noticeable_ns = 1'000'000'000;
  named_ = true;
  if (!f.whole()) return;
  const std::int64_t before = std::exchange(shared_.last_message_ns, f.completed.time_ns);
  if (f.completed.time_ns < before && capture::elapsed_ns(f.completed.time_ns, before) > noticeable_ns) [[unlikely]]
    ++shared_.facts.steps_back;
}

inline void Dialog::deliver(const Request& r) {
  note_time(r.frame);
  const bool proxy_leg = info_.proxy_leg;
  shared_.paths.request(leg_, info_, r);
  if (info_.proxy_leg != proxy_leg) [[unlikely]]
    publish_info();
  pass_on(r);
}

inline void Dialog::deliver(const Response& r) {
  note_time(r.frame);
  shared_.paths.response(leg_, info_, r);
  if (r.serial == 0 && r.matched && shared_.listeners.size() < DialogShared::most_listeners) [[unlikely]]
    shared_.listeners.insert(std::string(info_.server));
  pass_on(r);
}

void Dialog::deliver(const Closed& closed) {
  shared_.paths.close(leg_, info_);
  pass_on(closed);
}

void Dialog::deliver_queued(const Event& event) {
  std::visit([this](const auto& e) { deliver(e); }, event);
}

void Dialog::on_oriented(int client_direction, bool guessed) {
  info_.role_guessed = guessed && !(tls_named_ && client_direction == tls_client_);
  info_.client_direction = client_direction;
  name_sides();
}

void Dialog::on_proxied(std::string_view client, Stamp) {
  info_.proxied = other_ends_.emplace_front(client);
  publish_info();
}

void Dialog::on_request(const Request& r) {
  heard_client_ = true;
  coverage_.message(info_, r);
  emit(r);
}
void Dialog::on_response(const Response& r) {
  coverage_.message(info_, r);
  emit(r);
}
void Dialog::on_sasl(const SaslToken& s) {
  coverage_.sasl_token();
  emit(s);
}
void Dialog::on_gap(const Gap& g) {
  coverage_.gap(g);
  emit(g);
}
void Dialog::on_not_a_frame(const NotAFrame& n) {
  if (n.malformed_request()) coverage_.malformed_request();
  emit(n);
}
void Dialog::on_unanswered(std::uint64_t serial) { emit(Unanswered{serial}); }
void Dialog::on_resync(Side s, std::uint64_t skipped, Stamp at) { emit(Resync{s, skipped, at}); }

// TLS that the gate has let through: the streams began with something else.
void Dialog::on_other(Side s, std::string_view what, Stamp at) {
  if (what == "TLS" && info_.tls == nullptr) {
    outer_ = std::make_unique<TlsInfo>();
    (s == Side::client ? outer_->client : outer_->server).why =
        heard_client_ && s == Side::server ? TlsSealed::plainClient : TlsSealed::noHandshake;
    info_.tls = outer_.get();
    publish_info();
  }
  coverage_.other_protocol(info_, what);
  emit(OtherProtocol{s, what, at});
}

// It is told of a conversation once, when it is clear whether it can be opened: before the first frame inside.
void Dialog::name_tls() {
  if (tls_named_) return;
  tls_named_ = true;
  on_oriented(tls_client_, false);
  info_.tls = gate_->info();
  coverage_.other_protocol(info_, "TLS");
  emit(OtherProtocol{Side::client, "TLS", tls_begun_});
}

void Dialog::inner_client(int direction, Stamp begun, bool mid_stream) {
  tls_client_ = direction;
  tls_begun_ = begun;
  if (!mid_stream) return connection_.syn_from(direction);  // the inner streams begin here, with or without a SYN
  connection_.set_higher_port(direction);
  if (info_.syn_seen)
    for (const int d : {0, 1}) connection_.begin_missed(d);
}

void Dialog::inner_record(const TlsRecordSeen& record) {
  if (info_.client_direction < 0) on_oriented(tls_client_, true);
  emit(record);
}

void Dialog::inner_proxied(std::string_view client, Stamp at) { on_proxied(client, at); }
void Dialog::inner_foreign(int direction, Bytes b, Stamp carried) {
  if (!tls_named_) return;
  emit(NotAFrame{.from = direction == tls_client_ ? Side::client : Side::server,
                 .offset = 0,
                 .bytes = b.first(std::min(b.size(), NotAFrame::most)),
                 .kafka = false,
                 .first = true,
                 .at = carried});
}
void Dialog::inner_sealed(Stamp) { name_tls(); }

void Dialog::inner_data(int direction, std::uint64_t offset, Bytes b, Stamp carried, Stamp now) {
  if (gate_->info() != nullptr) name_tls();
  connection_.data(direction, offset, b, carried, now);
  check_memory();
}

void Dialog::inner_missing(int direction, const Missing& m, Stamp now) {
  connection_.missing(direction, m, now);
  check_memory();
}
void Dialog::inner_end(int direction, Stamp at) {
  connection_.end(direction, at);
  check_memory();
}

}  // namespace kparse::analysis
