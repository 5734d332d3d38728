// SPDX-License-Identifier: MIT
#include "analysis/frames/end_tracker.h"

#include <utility>

#include "model/cluster/brokers.h"

namespace kparse::analysis {
namespace {

/// The capture has only the direction of the side that closed, or lacks something that this side has acknowledged.
bool may_lack_earlier_close(const model::Connection& c) noexcept {
  return c.flows[1 - c.closer].seen ? c.may_lack_earlier_close() : c.flows[c.closer].segments > 0;
}

}  // namespace

EndTracker::EndTracker(const PipelineOptions& options, const Cluster& cluster, Callback report)
    : model_(cluster, model::Budget::of_bytes(options.memory_budget)),
      connections_(model_.part<model::Connections>()),
      report_(std::move(report)) {
  model_.part<model::Brokers>().set_given_ports(options.ports.ranges());
  model_.events().add(*this, model::Stage::caller);
  model_.listen<&EndTracker::on_side_closed>(this);
}

void EndTracker::on_side_closed(const model::SideClosed& closed) {
  const model::Connection& c = closed.connection;
  if (c.end[0] == model::End::open || c.end[1] == model::End::open) ended_ = &c;
}

void EndTracker::on_segment(const ConversationInfo& info, const SegmentSeen& segment) {
  if (ended_ != nullptr) flush();
  if (!segment.reset_ignored || failed_) return;
  const model::Connection* const c = connections_.find(info.number);
  if (c == nullptr || c->closer < 0 || c->end[c->closer] != model::End::rst) return;
  ConnectionEnd end{.connection = info, .how = ConnectionEnd::How::continued, .at = segment.at};
  if (identify(*c, segment.direction, end)) report_(end);
}

void EndTracker::flush_if_of(const ConversationInfo& info) {
  if (ended_ != nullptr && ended_->number == info.number) flush();
}

bool EndTracker::identify(const model::Connection& connection, int direction, ConnectionEnd& end) const {
  ConversationInfo& info = end.connection;
  bool from_client = direction == connection.direction_of(Side::client);
  // Neither a SYN nor a message has shown the roles, as on a connection that has been idle since before the capture.
  if (info.client_direction < 0 && model::port_of(info.client) < model::port_of(info.server)) {
    std::swap(info.client, info.server);
    std::swap(info.translated_client, info.translated_server);
    from_client = !from_client;
  }
  end.from = from_client ? Side::client : Side::server;
  end.client_id = connection.client_id;
  return connection.followed || connections_.brokers().is_kafka(info.server);
}

void EndTracker::flush() {
  using How = ConnectionEnd::How;
  const model::Connection* const c = std::exchange(ended_, nullptr);
  if (c == nullptr || failed_) return;
  ConnectionEnd end{.connection = *c->info, .at = c->ended[c->closer]};
  if (!identify(*c, c->closer, end)) return;
  end.how = c->refused ? How::refused : c->end[c->closer] == model::End::rst ? How::reset : How::closed;
  end.certain = c->refused || !may_lack_earlier_close(*c);
  for (const model::Exchange* request : c->outstanding.awaited())
    if (connections_.is_sure(*c, *request) && end.unanswered++ == 0) end.oldest = request->api;
  report_(end);
}

}  // namespace kparse::analysis
