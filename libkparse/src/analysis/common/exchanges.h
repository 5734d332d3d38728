// SPDX-License-Identifier: MIT
// Who talks to whom on each connection, and which requests wait for their response.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "analysis/common/frame_context.h"
#include "kparse/analysis/timeline.h"
#include "kparse/request_map.h"

namespace kparse::analysis {

/// A client id on one host.
struct Client {
  std::string id, host;
  std::size_t index = 0;  ///< Clients are numbered from 0.

  [[nodiscard]] const std::string& name() const noexcept { return id.empty() ? host : id; }
};

struct Server {
  std::string address;    ///< "ip:port"
  std::size_t index = 0;  ///< Servers are numbered from 0.
};

/// What a broker needs before it can respond to a request.
enum class Needs : std::uint8_t {
  nothing,   ///< A working broker responds on its own.
  replicas,  ///< It waits for the followers, as for acks=all and offset commits.
  other,     ///< It waits for the controller or for other clients, for a time that we do not know.
};

struct Exchange {
  Stamp request;  ///< Its first packet.
  std::uint64_t serial = 0;
  std::int64_t sent_ns = 0;  ///< When it was complete.
  std::int64_t wait_ns = 0;  ///< How long the request allows the broker to wait for data.
  std::int16_t api_key = -1;
  std::int16_t version = -1;
  Needs needs = Needs::other;
  timeline::Role role = timeline::Role::application;
};

/// A connection that carries Kafka.
struct Link {
  std::uint64_t number = 0;
  const Server* server = nullptr;  ///< Null beyond the limit.
  const Client* client = nullptr;  ///< Null before the first request, and beyond the limit.
  std::int32_t replica_id = -1;    ///< Of a follower's connection.
  timeline::Role role = timeline::Role::application;
  bool role_known = false;   ///< It has had a request other than for setup.
  bool server_seen = false;  ///< The capture has the server's direction.
  bool lossy = false;        ///< The capture lacks bytes since the last response.
  std::uint64_t next_serial = 0;
  std::int64_t last_ns = 0;      ///< Of its newest packet.
  std::uint64_t first_sure = 0;  ///< The capture may lack the responses to earlier requests.
  std::uint64_t server_end = 0;  ///< How far the capture has the server's stream.
  bool had_burst = false;
  std::uint32_t waiting = 0;
  RequestMap<Exchange> pending;
  /// A broker handles the requests of a connection one at a time, and pauses a throttled one. This is when it was free
  /// to begin the next.
  std::int64_t free_ns = 0;

  /// When a working broker would have responded to the oldest request.
  [[nodiscard]] std::int64_t due_ns(const Exchange& oldest) const noexcept;
};

/// It must get each event after FrameContext, and before the analyzers that use it.
class Exchanges final : public Observer {
 public:
  explicit Exchanges(const FrameContext& context) noexcept : context_(context) {}

  /// The newest event. Its time decreases only if the clock was set back by over a second.
  Stamp now;
  /// Of the current message, or of the request that on_unanswered() is about. Null if there is none.
  const Link* link = nullptr;
  /// Likewise. It is also null for a response without its request, and a request that expects no response.
  const Exchange* exchange = nullptr;
  /// Of the current message. A Fetch request's is known from on_fetch_asked() on.
  timeline::Role role = timeline::Role::application;

  /// In a response or on_unanswered(): for how long the response has been due. 0 if it was in time.
  [[nodiscard]] std::int64_t overdue_ns() const noexcept;
  /// Whether a response to this request would be in the capture, if there had been one.
  [[nodiscard]] bool is_sure(const Link& on, const Exchange& request) const noexcept;
  /// Null if the connection does not carry Kafka, or is closed.
  template <ConnectionKey C>
  [[nodiscard]] const Link* find(const C& connection) const noexcept {
    return links_.find(connection);
  }
  template <class F>
  void each_link(const F& f) const {
    links_.each([&f](std::uint64_t /*number*/, const Link& open) { f(open); });
  }
  [[nodiscard]] bool is_server(std::string_view address) const { return servers_.contains(address); }
  void advance(const Stamp& at) noexcept;
  /// With a time filter, a connection may close on requests that got neither a response nor on_unanswered().
  /// `observer` then gets on_unanswered() for them.
  void report_pending_to(Observer& observer) { listeners_.push_back(&observer); }
  [[nodiscard]] std::vector<TableLimit> limits() const;

  [[nodiscard]] Wants wants() const noexcept override { return Wants::fetches | Wants::segments; }
  void on_conversation(const ConversationInfo& c) override;
  void on_other(const ConversationInfo& c, Side from, std::string_view what, Stamp at) override;
  void on_segment(const ConversationInfo& c, const SegmentSeen& segment) override;
  void begin_request(const ConversationInfo& c, const Request& request) override;
  void on_acks(std::int16_t acks) override;
  void on_fetch_asked(const FetchAsked& fetch) override;
  void begin_response(const ConversationInfo& c, const Response& response) override;
  void on_long_poll(std::int32_t max_wait_ms, bool data_came) override;
  void on_throttle(std::int32_t ms) override;
  void on_unanswered(const ConversationInfo& c, std::uint64_t serial) override;
  void on_gap(const ConversationInfo& c, const Gap& gap) override;
  void on_close(const ConversationInfo& c, Stamp at) override;
  /// Call it after all users have had on_close().
  void close(const ConversationInfo& c) noexcept;

 private:
  Link& open(const ConversationInfo& c);
  void take(Link& from, std::uint64_t serial);
  const Client* client_of(const ConversationInfo& c);

  const FrameContext& context_;
  ConnectionMap<Link> links_;
  std::map<std::string, Server, std::less<>> servers_;
  std::map<std::pair<std::string, std::string>, Client> clients_;
  Quota server_quota_{1'000}, client_quota_{20'000};
  std::vector<Observer*> listeners_;
  Link* current_ = nullptr;
  Exchange* sending_ = nullptr;
  Exchange taken_;
  std::int64_t begun_ns_ = 0;  ///< When the broker could begin to work on `taken_`.
};

/// Passes on_close() to Exchanges. Add it after the analyzers that use Exchanges.
class ExchangesCloser final : public Observer {
 public:
  explicit ExchangesCloser(Exchanges& exchanges) noexcept : exchanges_(exchanges) {}
  void on_close(const ConversationInfo& c, Stamp /*at*/) override { exchanges_.close(c); }

 private:
  Exchanges& exchanges_;
};

/// A value for each Server or each Client.
template <class T>
class ByIndex {
 public:
  template <class Key>
  T& operator[](const Key& key) {
    if (key.index >= values_.size()) values_.resize(key.index + 1);
    return values_[key.index];
  }
  [[nodiscard]] const std::vector<T>& all() const noexcept { return values_; }

 private:
  std::vector<T> values_;
};

/// Whether the server has sent this segment. The connection must have a Link.
[[nodiscard]] inline bool from_server(const ConversationInfo& c, const SegmentSeen& segment) noexcept {
  return segment.direction != std::max(c.client_direction, 0);
}

/// Whether the address has one of the ports that Kafka listeners conventionally use.
[[nodiscard]] bool has_kafka_port(std::string_view address) noexcept;

}  // namespace kparse::analysis
