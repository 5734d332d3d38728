// SPDX-License-Identifier: MIT
// One TCP connection on its way from bytes to events.
#pragma once

#include <array>
#include <forward_list>
#include <memory>
#include <span>
#include <string>

#include "kparse/connection.h"
#include "kparse/events.h"
#include "kparse/prefetch.h"
#include "analysis/pipeline/coverage.h"
#include "analysis/pipeline/dialog_shared.h"
#include "analysis/pipeline/event_order.h"
#include "analysis/pipeline/lane.h"
#include "analysis/pipeline/later_stages.h"
#include "analysis/pipeline/tls_gate.h"

namespace kparse::analysis {

/// Owns what a connection needs: what opens its TLS, its framer and tracker, its interpreter, and its name. Sits
/// between them so that the interpreter's observer sees client and server already told apart. While any connection holds
/// data back, events go through the shared queue on their way to the interpreter. With LaterStages, each Lane
/// may run on another thread than the rest.
class Dialog final : ConnectionHandler, InnerStreams {
 public:
  /// `slot`: of ConversationInfo. `ends`: "ip:port" of direction 0 and 1.
  Dialog(std::uint64_t number, std::uint32_t slot, std::string end0, std::string end1, const ConnectionOptions&, TlsShared&,
         std::span<LaneEnd>, const InterpreterOptions&, DialogShared&);
  Dialog(const Dialog&) = delete;
  Dialog& operator=(const Dialog&) = delete;

  void set_higher_port(int direction) noexcept { connection_.set_higher_port(direction); }
  void set_kafka_port(int direction) noexcept { connection_.set_kafka_port(direction); }
  /// NAT shows the connection under several addresses. By direction: the preferred one, and another or "".
  void set_addresses(std::array<std::string, 2> preferred, std::array<std::string, 2> translated);
  /// Before any event. See ConversationInfo.
  void set_marks(bool selected, bool redacted) {
    info_.selected = selected;
    info_.redacted = redacted;
    publish_info();
  }
  void syn_from(int direction) {
    info_.syn_seen = !info_.selected;
    publish_info();
    connection_.syn_from(direction);
  }
  void begin_missed(int direction) noexcept {
    begin_missed_ = true;
    connection_.begin_missed(direction);
  }
  /// For TLS without a hello. Before data.
  void set_likely_client(int direction) noexcept { tls_client_ = direction; }
  void data(int direction, std::uint64_t offset, Bytes b, const Stamp& carried, const Stamp& now) {
    if (plain_) [[likely]] {
      connection_.data(direction, offset, b, carried, now);
    } else {
      through_gate(direction, offset, b, carried, now);
    }
    update_wait();
  }
  void segment(const SegmentSeen& s) { emit(s); }
  void comment(const CommentSeen& c) { emit(c); }
  void gap(int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, const Stamp& shown, const Stamp& now);
  void end(int direction, const Stamp&);
  const ConversationInfo& info() const noexcept { return info_; }
  /// See StreamHandler.
  void prefetch(int direction, int step) const noexcept {
    if (step == 0) return prefetch_bytes<256>(this);
    connection_.prefetch(direction, step - 1);
    if (!first_.delayed()) first_.prefetch(step - 1);
  }
  /// The connection is over. False: its Closed event is in the queue, and it must live until that is delivered.
  [[nodiscard]] bool close(const Closed&, const capture::Conn&);
  /// Adds the connection, which is still open, to a snapshot.
  void count(const capture::Conn& tcp, ConnectionCounts& counts) const { coverage_.count(info_, tcp, 0, counts); }
  /// See capture::Waits::Owner.
  void end_wait();
  /// Hands an event from the queue to the interpreter.
  void deliver_queued(const Event&);
  /// The same for one from LaterStages.
  void analyse_listed(const EventList::Entry& entry, unsigned lane) { std::visit(lane == 0 ? first_ : *second_, entry.event); }

 private:
  template <class E>
  void emit(const E& event) {
    if (shared_.waits->active()) [[unlikely]]
      return enqueue(event);
    deliver(event);
  }
  template <class E>
  [[gnu::noinline]] void enqueue(const E& event) {
    const Event any = event;
    shared_.enqueue(order_.place(any, *shared_.waits), *this, any);
  }
  void deliver(const Request&);
  void deliver(const Response&);
  void deliver(const Closed&);
  void deliver(const auto& event) { pass_on(event); }
  template <class E>
  void pass_on(const E& event) {
    if (first_.delayed()) {
      publish_tls();
      if (shared_.stages->add(*this, event)) return;
    }
    analyse(event);
  }
  /// After each change to info_.
  void publish_info();
  /// After the gate has been at work, and before each event that it causes.
  void publish_tls() {
    if (info_.tls != nullptr) [[unlikely]]
      publish_info();
  }

  void analyse(const auto& event) {
    first_(event);
    if (second_) [[unlikely]]
      (*second_)(event);
  }
  void note_time(const Frame&) noexcept;

  /// After each call into connection_, which cannot throw. Observers may be half updated, so the whole run must end.
  void check_memory() const {
    if (out_of_memory_) [[unlikely]]
      throw_no_memory();
  }
  void update_wait() {
    check_memory();
    if (const Stamp* since = connection_.held_since(); since != nullptr || wait_ || !plain_) [[unlikely]]
      move_wait(since);
  }
  void move_wait(const Stamp* since);
  void name_sides();
  void through_gate(int direction, std::uint64_t offset, Bytes, const Stamp& carried, const Stamp& now);
  TlsGate& gate();
  void drop_gate() {
    publish_tls();
    if ((plain_ = gate_->plain())) gate_.reset();
  }
  void name_tls();

  void on_failure(const Error&) noexcept override { out_of_memory_ = true; }
  void on_oriented(int client_direction, bool guessed) override;
  void on_proxied(std::string_view client, Stamp) override;
  void on_request(const Request&) override;
  void on_response(const Response&) override;
  void on_sasl(const SaslToken&) override;
  void on_gap(const Gap&) override;
  void on_other(Side, std::string_view what, Stamp) override;
  void on_not_a_frame(const NotAFrame&) override;
  void on_unanswered(std::uint64_t serial) override;
  void on_resync(Side, std::uint64_t skipped, Stamp) override;

  void inner_data(int direction, std::uint64_t offset, Bytes, Stamp carried, Stamp now) override;
  void inner_missing(int direction, const Missing&, Stamp now) override;
  void inner_end(int direction, Stamp) override;
  void inner_client(int direction, Stamp, bool mid_stream) override;
  void inner_record(const TlsRecordSeen&) override;
  void inner_proxied(std::string_view client, Stamp) override;
  void inner_foreign(int direction, Bytes, Stamp carried) override;
  void inner_sealed(Stamp) override;

  // The lanes share no cache line with what the reading writes for each message.
  std::unique_ptr<Lane> second_;
  Lane first_;
  ConversationInfo info_;
  Connection connection_;
  bool plain_ = false;  ///< what comes needs no gate
  bool out_of_memory_ = false;
  bool tls_named_ = false, heard_client_ = false, begin_missed_ = false;
  ConnectionCoverage coverage_;
  bool named_ = false;  ///< observers have seen a message, so the addresses stay as they are
  DialogShared& shared_;
  capture::Waits::Ticket wait_;
  PathFinder::Leg leg_;
  // From here on: not needed for each packet.
  TlsShared& tls_;
  std::unique_ptr<TlsGate> gate_;   ///< from the first event on, unless plain
  std::unique_ptr<TlsInfo> outer_;  ///< of TLS that there is no gate for
  Stamp tls_begun_;
  int tls_client_ = 0;
  EventOrder order_;
  std::string ends_[2];
  std::string_view address_[2], translated_[2];  ///< by direction, in ends_ or other_ends_
  std::forward_list<std::string> other_ends_;  ///< only grows, since a DelayedInfo may point to any
};

}  // namespace kparse::analysis
