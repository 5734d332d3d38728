// SPDX-License-Identifier: MIT
#include "analysis/details/network_observer.h"

#include <algorithm>

#include "kparse/analysis/summary.h"
#include "kparse/saturate.h"

namespace kparse::analysis::details {

namespace {

/// A dead broker speaks nothing, but others of its cluster mostly do, at the same port.
std::string_view port_of(std::string_view endpoint) noexcept { return endpoint.substr(endpoint.rfind(':') + 1); }

void add_bounded(std::map<std::string, NetworkRow, std::less<>>& rows, std::uint64_t& left_out, std::string_view key,
                 const NetworkRow& row) {
  if (const auto known = rows.find(key); known != rows.end()) {
    known->second.merge(row);
  } else if (rows.size() < Network::max_rows) {
    rows.emplace(key, row);
  } else {
    left_out += row.connections;
  }
}

}  // namespace

NetworkObserver::Rare& NetworkObserver::State::rare_of(int direction) {
  if (!rare) rare = std::make_unique<std::array<Rare, 2>>();
  return (*rare)[static_cast<std::size_t>(direction)];
}

void NetworkObserver::on_conversation(const ConversationInfo& c) {
  states_[c].kafka = true;
  if (network_.kafka_ports.size() < Network::max_rows) network_.kafka_ports.emplace(port_of(c.server));
}

void NetworkObserver::on_segment(const ConversationInfo& c, const SegmentSeen& s) {
  if (s.duplicate) return;
  State& st = states_[c];
  const int me = s.direction, peer = 1 - s.direction;
  const auto my_bit = static_cast<std::uint8_t>(1 << me), peer_bit = static_cast<std::uint8_t>(1 << peer);
  Flow& flow = st.flows[static_cast<std::size_t>(me)];
  const bool syn = s.has(SegmentSeen::syn), fin = s.has(SegmentSeen::fin), rst = s.has(SegmentSeen::rst);
  if (s.reset_ignored) [[unlikely]] {
    st.reset = 0;
    st.ended = st.vanished = false;
  }
  const std::int64_t now = s.at.time_ns;
  const std::int64_t silence = st.last_ns < 0 ? 0 : now - st.last_ns;

  // Nearly all.
  if (!(syn || fin || rst) && s.window != 0 && !s.again && !s.keepalive && !st.rare && st.woken_by < 0 && silence < idle) {
    st.heard |= my_bit;
    if (s.length == 0) return;
    ++flow.segments;
    st.last_ns = now;
    return;
  }
  if (rst) {
    if (!(st.heard & my_bit) && (st.syn & peer_bit) && !st.flows[static_cast<std::size_t>(peer)].segments) {
      st.refused = true;
    } else if (!st.ended) {
      st.reset |= my_bit;
      if (st.woken_by == peer) {
        st.vanished = true;
      } else if (silence >= idle) {
        st.rare_of(me).ended_after_ns = silence;
      }
    }
    st.ended = true;
    return;
  }
  st.heard |= my_bit;
  if (syn) {
    st.syn |= my_bit;
    if (!s.has(SegmentSeen::ack)) st.syn_from = static_cast<std::int8_t>(me);
  }
  if (fin && !s.again) {
    if (!st.ended && silence >= idle && s.length == 0) st.rare_of(me).ended_after_ns = silence;
    st.ended = true;
  }
  if (st.woken_by == peer) st.woken_by = -1;
  if (s.length > 0 && !s.keepalive) {
    ++flow.segments;
    if (s.again) {
      ++flow.again;
      if (st.woken_by == me && st.woken_again < 2) ++st.woken_again;
    } else if (silence >= idle) {
      st.woken_by = static_cast<std::int8_t>(me);
      st.woken_again = 0;
    }
  }
  if (s.has(SegmentSeen::ack) && !syn && !fin) {
    if (s.window == 0) {
      Rare& rare = st.rare_of(me);
      if (rare.full_since < 0) {
        rare.full_since = now;
        ++rare.full;
      }
    } else if (st.rare) {
      Rare& rare = st.rare_of(me);
      if (rare.full_since >= 0) {
        const std::int64_t lasted = std::max<std::int64_t>(0, now - rare.full_since);
        rare.full_ns = saturated_sum(rare.full_ns, lasted);
        rare.longest_full_ns = std::max(rare.longest_full_ns, lasted);
        rare.full_since = -1;
      }
    }
  }
  if (syn || fin || (s.length > 0 && !s.keepalive)) st.last_ns = now;
}

void NetworkObserver::on_close(const ConversationInfo& c, Stamp) {
  if (const auto state = states_.take(c)) add(c, *state, network_);
}

void NetworkObserver::add(const ConversationInfo& c, const State& st, Network& network) {
  NetworkRow r;
  r.connections = 1;
  r.kafka = st.kafka;
  const int client = c.client_direction >= 0 ? c.client_direction : std::max<int>(st.syn_from, 0);
  for (const int d : {0, 1}) {
    const Flow& f = st.flows[static_cast<std::size_t>(d)];
    NetworkSide& side = d == client ? r.client : r.server;
    side.segments += f.segments;
    side.again += f.again;
    side.resets += st.reset >> d & 1;
    if (!st.rare) continue;
    const Rare& rare = (*st.rare)[static_cast<std::size_t>(d)];
    side.full = rare.full;
    side.full_ns = rare.full_ns;
    side.longest_full_ns = rare.longest_full_ns;
    if (rare.ended_after_ns < 0) continue;
    side.shortest_idle_ns = side.longest_idle_ns = rare.ended_after_ns;
    side.idle_ends = 1;
  }
  r.refused = st.refused;
  r.vanished = st.vanished || (st.woken_by >= 0 && st.woken_again >= 2);
  r.unheard += (st.syn >> client & 1) && st.flows[static_cast<std::size_t>(client)].segments == 0 &&
               !(st.heard >> (1 - client) & 1) && !st.refused;
  network.add(c.server, r);
  if (r.kafka) network.add_client(host_of(c.client), r);
}

void NetworkObserver::snapshot(Summary& summary) const {
  Network& network = summary.network.emplace(network_);
  context_.open().each([&](const model::Connection& c) {
    if (const State* const state = states_.find(*c.info); state && (c.kafka || c.tls)) add(*c.info, *state, network);
  });
}

void NetworkObserver::finish(Summary& summary) { summary.network = std::move(network_); }

bool NetworkRow::quiet() const noexcept {
  return client.again + server.again + client.full + server.full + client.resets + server.resets + client.idle_ends +
             server.idle_ends + refused + unheard + vanished == 0;
}

void NetworkSide::merge(const NetworkSide& o) noexcept {
  if (o.idle_ends > 0) shortest_idle_ns = idle_ends == 0 ? o.shortest_idle_ns : std::min(shortest_idle_ns, o.shortest_idle_ns);
  longest_idle_ns = std::max(longest_idle_ns, o.longest_idle_ns);
  idle_ends += o.idle_ends;
  segments += o.segments;
  again += o.again;
  full += o.full;
  full_ns = saturated_sum(full_ns, o.full_ns);
  longest_full_ns = std::max(longest_full_ns, o.longest_full_ns);
  resets += o.resets;
}

void NetworkRow::merge(const NetworkRow& o) noexcept {
  client.merge(o.client);
  server.merge(o.server);
  refused += o.refused;
  unheard += o.unheard;
  vanished += o.vanished;
  connections += o.connections;
  kafka = kafka || o.kafka;
}

void Network::add(std::string_view server, const NetworkRow& row) { add_bounded(servers, left_out, server, row); }

void Network::add_client(std::string_view host, const NetworkRow& row) { add_bounded(clients, clients_left_out, host, row); }

void Network::merge(const Network& other) {
  for (const auto& [server, row] : other.servers) add(server, row);
  kafka_ports.insert(other.kafka_ports.begin(), other.kafka_ports.end());
  left_out += other.left_out;
  for (const auto& [host, row] : other.clients) add_client(host, row);
  clients_left_out += other.clients_left_out;
}

std::map<std::string, NetworkRow, std::less<>> Network::troubled_brokers() const {
  auto rows = servers;
  std::erase_if(rows, [this](const auto& row) {
    return row.second.quiet() || (!row.second.kafka && !kafka_ports.contains(port_of(row.first)));
  });
  return rows;
}

}  // namespace kparse::analysis::details
