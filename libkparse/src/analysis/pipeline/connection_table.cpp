// SPDX-License-Identifier: MIT
#include "analysis/pipeline/connection_table.h"

#include "base/support/proxy_comments.h"
#include "model/core/connection_limit.h"
#include "model/network/ports.h"

namespace kparse::analysis {
namespace {

/// Enough for a few messages of the largest size that Kafka accepts by default.
constexpr std::uint64_t least_frame_budget = 8U << 20;

/// Null if the options leave it out.
TcpConnection* connection_of(const capture::Conn& tcp) noexcept {
  // NOLINTNEXTLINE(performance-no-int-to-ptr): on_open() has stored a pointer there.
  return reinterpret_cast<TcpConnection*>(static_cast<std::uintptr_t>(tcp.user));
}

}  // namespace

ConnectionTable::ConnectionTable(const PipelineOptions& options, TlsShared& tls, Coverage& coverage,
                                 std::vector<LaneEnd> lanes, StreamFacts& facts, StreamListener* streams,
                                 const ConnectionSplit* split, LaterStages* stages, const EventOptions& more,
                                 ProxyCorrections* corrections)
    : split_(split),
      follows_other_shards_(split != nullptr && options.split.shards > 1 && options.filter.hosts.empty() &&
                            options.filter.conversations.empty()),
      max_connections_(more.keeps_whole_messages ? std::nullopt
                                                 : std::optional(model::open_connection_limit(options.memory_budget))),
      ports_(options.ports),
      facts_(facts),
      lanes_(std::move(lanes)),
      dispatcher_(facts, coverage.selection().criteria(), stages, corrections),
      frame_budget_(std::max(options.memory_budget / 4, least_frame_budget)),
      context_{.options = {.trust_port = options.port_only,
                           .short_cut = options.short_cuts,
                           .draft_produce = more.reads_drafts,
                           .frame_budget = more.keeps_whole_messages ? nullptr : &frame_budget_},
               .interpreter_options = {.short_cut = options.short_cuts},
               .lanes = lanes_,
               .tls = tls,
               .coverage = coverage,
               .dispatcher = dispatcher_,
               .wait_owner = *this} {
  if (streams != nullptr) tap_.emplace(*streams, tls);
}

void ConnectionTable::on_data(capture::Conn& tcp, int direction, std::uint64_t offset, Bytes data, const Stamp& carried,
                              const Stamp& now) {
  if (tap_) [[unlikely]]
    tap_->data(tcp, direction, offset, data, now);
  if (auto* connection = connection_of(tcp)) connection->data(direction, offset, data, carried, now);
}

void ConnectionTable::on_gap(capture::Conn& tcp, int direction, std::uint64_t offset, std::uint64_t bytes, bool cut,
                             const Stamp& shown, const Stamp& now) {
  if (tap_) tap_->gap(tcp, direction, offset, bytes, cut, now);
  if (auto* connection = connection_of(tcp)) connection->gap(direction, offset, bytes, cut, shown, now);
}

void ConnectionTable::on_end(capture::Conn& tcp, int direction, const Stamp& at) {
  if (auto* connection = connection_of(tcp)) connection->end(direction, at);
}

void ConnectionTable::on_open(capture::Conn& tcp, const Stamp& /*at*/) {
  if (!context_.coverage.selection().admits(tcp)) return;
  if (split_ != nullptr && !split_->in_shard(tcp.sender(0), tcp.sender(1))) return;
  auto slot = static_cast<std::uint32_t>(slots_.size());
  if (free_slots_.empty()) {
    slots_.emplace_back();
  } else {
    slot = free_slots_.back();
    free_slots_.pop_back();
  }
  slots_[slot] = {std::make_unique<TcpConnection>(tcp.number(), slot,
                                                  std::array{tcp.sender(0).text(), tcp.sender(1).text()}, context_),
                  &tcp};
  TcpConnection& connection = *slots_[slot].connection;
  tcp.user = reinterpret_cast<std::uintptr_t>(&connection);
  if (tcp.selected || tcp.redacted) connection.set_marks(tcp.selected, tcp.redacted);
  const std::array ports{tcp.sender(0).port, tcp.sender(1).port};
  if (ports[0] != ports[1]) connection.set_higher_port(ports[0] > ports[1] ? 0 : 1);
  connection.set_likely_client(likely_client(tcp, ports_));
  if (is_kafka_port(ports[0]) != is_kafka_port(ports[1])) connection.set_kafka_port(is_kafka_port(ports[1]) ? 0 : 1);
}

void ConnectionTable::on_syn(capture::Conn& tcp, int direction, const Stamp& /*at*/) {
  TcpConnection* const connection = connection_of(tcp);
  if (connection == nullptr) return;
  connection->syn_from(direction);
  connection->set_likely_client(direction);
  mark_kafka_port(tcp, *connection);
}

void ConnectionTable::on_translated(capture::Conn& tcp) {
  if (connection_of(tcp) == nullptr) {  // --port may name the new address.
    on_open(tcp, tcp.first());
    if (tcp.syn_from() >= 0) on_syn(tcp, tcp.syn_from(), tcp.first());
  }
  TcpConnection* const connection = connection_of(tcp);
  if (connection == nullptr) return;
  const auto translated = [&tcp](int direction) {
    const capture::Endpoint* other = tcp.translated_address(direction);
    return other == nullptr ? std::string() : other->text();
  };
  connection->set_addresses({tcp.address(0).text(), tcp.address(1).text()}, {translated(0), translated(1)});
  if (tcp.syn_from() >= 0) mark_kafka_port(tcp, *connection);
}

void ConnectionTable::on_begin_missed(capture::Conn& tcp, int direction) {
  if (auto* connection = connection_of(tcp)) connection->begin_missed(direction);
}

void ConnectionTable::on_close(capture::Conn& tcp, capture::CloseReason reason, const Stamp& at) {
  if (tap_) tap_->close(tcp, at);
  TcpConnection* const connection = connection_of(tcp);
  tcp.user = 0;
  if (connection == nullptr) return;
  const Closed closed{at, reason == capture::CloseReason::capture_end};
  // Requests without a response have waited until now, whichever shard has the newest packet.
  // Queued events stay with their connection's last packet, as in a single run.
  if (other_shard_ && closed.capture_end && !holds_events() && !tcp.selected)
    connection->emit(SegmentSeen{.at = other_shard_->first, .duplicate = true, .filtered = other_shard_->second});
  const std::uint32_t slot = connection->info().slot;
  slots_[slot].open = nullptr;
  if (connection->close(closed, tcp)) dispose(slot);
}

void ConnectionTable::dispose(std::uint32_t slot) {
  free_slots_.push_back(slot);
  std::unique_ptr<TcpConnection> connection = std::move(slots_[slot].connection);
  if (LaterStages* const stages = dispatcher_.stages()) stages->retire(std::move(connection));
}

bool ConnectionTable::wants_segments() const noexcept { return lanes_.front().observer.wants() & Wants::segments; }

capture::Interest ConnectionTable::interest(const capture::Conn& tcp) const noexcept {
  // kparse extract reads the packets again without this table, and must then evict the same connections.
  if (!max_connections_) return capture::Interest::some;
  const TcpConnection* const connection = connection_of(tcp);
  if (connection == nullptr) return capture::Interest::none;
  const bool has_kafka_port = is_kafka_port(tcp.sender(0).port) || is_kafka_port(tcp.sender(1).port);
  const bool is_kafka = connection->has_kafka() || (connection->info().tls != nullptr && has_kafka_port);
  return is_kafka ? capture::Interest::high : capture::Interest::some;
}

void ConnectionTable::on_segment(capture::Conn& tcp, const SegmentSeen& segment) {
  TcpConnection* const connection = connection_of(tcp);
  if (connection != nullptr && !tcp.selected) connection->emit(segment);
  if (!follows_other_shards_) [[likely]]
    return;
  if (connection != nullptr)
    other_shard_.reset();
  else if (ports_.empty() || ports_.has(tcp.sender(0).port) || ports_.has(tcp.sender(1).port))
    other_shard_.emplace(segment.at, segment.filtered);
}

void ConnectionTable::on_comment(capture::Conn& tcp, const CommentSeen& comment) {
  TcpConnection* const connection = connection_of(tcp);
  if (connection == nullptr) return;
  if (comment.text.starts_with(model::proxy_comment::fault)) ++facts_.injected;
  connection->emit(comment);
}

void ConnectionTable::on_start(capture::Waits& waits) {
  dispatcher_.start(waits, [this](const Route& route) { dispose(route.info.slot); });
}

bool ConnectionTable::on_horizon(std::uint64_t position) {
  while (dispatcher_.deliver_next(position)) {
  }
  return dispatcher_.is_queue_full();
}

void ConnectionTable::end_wait(void* subject, bool /*early*/) { static_cast<TcpConnection*>(subject)->end_wait(); }

void ConnectionTable::count_open(ConnectionCounts& counts) const {
  counts.dropped_bodies = frame_budget_.dropped_bodies();
  for (const Slot& slot : slots_)
    if (slot.open != nullptr) slot.connection->count(*slot.open, counts);
}

void ConnectionTable::prefetch(std::span<const capture::Flow, prefetch_steps> soon) const noexcept {
#pragma GCC unroll 8
  for (int step = 0; step < prefetch_steps; ++step) {
    const capture::Flow& flow = soon[prefetch_steps - 1 - step];
    if (const TcpConnection* connection = flow.conn != nullptr ? connection_of(*flow.conn) : nullptr)
      connection->prefetch(flow.direction, step);
  }
}

bool ConnectionTable::is_kafka_port(std::uint16_t port) const { return model::is_usual_port(port) || ports_.has(port); }

/// For a connection whose SYN was seen.
void ConnectionTable::mark_kafka_port(const capture::Conn& tcp, TcpConnection& connection) const {
  const int client = tcp.syn_from();
  for (const capture::Endpoint* server : {&tcp.address(1 - client), tcp.translated_address(1 - client)})
    if (server != nullptr && (is_kafka_port(server->port) || dispatcher_.is_kafka_server(server->text())))
      connection.set_kafka_port(client);
}

}  // namespace kparse::analysis
