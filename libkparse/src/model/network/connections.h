// SPDX-License-Identifier: MIT
// The part of the model that knows who talks to whom, and which requests wait for their response.
#pragma once

#include <array>
#include <map>
#include <unordered_map>

#include "kparse/decode.h"
#include "model/core/request_facts.h"
#include "model/network/defects.h"

namespace kparse::model {

class Brokers;
class Connections;
class Tcp;

/// A request has been read.
struct Requested : Origin {
  using Source = Connections;
  const Exchange& exchange;
};

/// What a response says about itself.
struct Outcome {
  std::int16_t error = 0;  ///< Its first error code.
  bool has_records = false;
  std::int32_t throttle_ms = 0;
  std::int32_t max_wait_ms = -1;  ///< For a fetch whose request was decoded.
};

/// A response has been read.
struct Responded : Origin, Outcome {
  using Source = Connections;
  const Exchange* exchange;  ///< Null if the model has not seen the request.
  Stamp first;               ///< The first packet of the response.
  std::int64_t overdue_ns;   ///< The time that it took beyond its allowed wait and its time behind other requests.
  std::int16_t api_key;      ///< -1 if it is not known.
  bool timed;                ///< See Response::timed().
  bool decoded;
  bool interrupted = false;  ///< The connection or the capture ends inside it, so its time is only a lower bound.
};

/// A request will get no response in this capture.
struct NoResponse : Origin {
  using Source = Connections;
  const Exchange& exchange;
  std::int64_t overdue_ns;
  bool sure;  ///< The capture would have the response, if there had been one.
};

/// The capture lacks bytes of a connection.
struct BytesMissed : Origin {
  using Source = Connections;
  const Gap& gap;
};

/// A broker has rejected a SASL mechanism or a login with an error code.
struct LoginRejected : Origin {
  using Source = Connections;
  std::int16_t error;
};

/// The last record of a connection, whether or not it carried Kafka.
struct Closed : Origin {
  using Source = Connections;
};

/// When a message was complete. For one that lacks packets, when the last of its captured bytes arrived.
[[nodiscard]] inline Stamp time_of(const Frame& frame) noexcept { return frame.timed() ? frame.completed : frame.last; }

class Connections final : public Part,
                          public Channels<Requested, Responded, NoResponse, BytesMissed, LoginRejected, Closed> {
 public:
  explicit Connections(Model& model);

  /// The model's clock: the newest event. Its time decreases only if the clock was set back by over a second.
  Stamp now;

  /// For saved series: 0 if they have every point, and else the length of the intervals of which they keep the last.
  /// Within such an interval, one series may be further on than another.
  std::int64_t sample_ns = 0;

  Defects defects;  ///< As far as the events up to now show.

  // The current event, for other parts and for observers of messages.
  const Connection* connection = nullptr;
  const Exchange* exchange = nullptr;      ///< Null for a response without its request.
  Purpose purpose = Purpose::application;  ///< That of a Fetch request is known from on_fetch_asked() on.
  Stamp first, at;                         ///< Where the newest message begins, and its time_of().
  std::int16_t response_key = -1;          ///< The API of the response. -1 in a request.
  bool whole = true;
  bool new_client = false;  ///< The request has another client id than the one before it.
  Outcome outcome;          ///< Of the response, as far as it has been read.

  [[nodiscard]] Origin origin() const noexcept { return {*connection, connection->from, connection->to, now}; }
  /// See Server::cluster.
  [[nodiscard]] std::uint32_t cluster() const noexcept {
    return connection != nullptr && connection->to != nullptr ? connection->to->cluster : 0;
  }
  /// Whether both times are in one interval of `sample_ns`.
  [[nodiscard]] bool in_one_sample(std::int64_t a_ns, std::int64_t b_ns) const noexcept {
    return sample_ns != 0 && a_ns / sample_ns == b_ns / sample_ns;
  }
  /// See Responded::overdue_ns.
  [[nodiscard]] std::int64_t overdue_ns() const noexcept;
  /// See NoResponse::sure.
  [[nodiscard]] bool is_sure(const Connection& on, const Exchange& request) const noexcept;
  /// Whether the capture shows that neither side has closed the connection.
  [[nodiscard]] bool is_open(const Connection& on) const noexcept {
    return !on.is_ended() && !defects.may_have_closed(on, now);
  }

  /// Null if the connection is closed.
  [[nodiscard]] const Connection* find(std::uint64_t number) const noexcept;
  [[nodiscard]] const Pool<Connection>& open() const noexcept { return connections_; }
  [[nodiscard]] const Pool<Client>& clients() const noexcept { return clients_; }
  [[nodiscard]] bool has_client(const std::string& host, const std::string& id) const {
    return clients_.find(host + '\0' + id) != nullptr;
  }
  [[nodiscard]] const Brokers& brokers() const noexcept { return brokers_; }
  /// The limits that have kept events from being emitted, by name.
  [[nodiscard]] const std::map<std::string, Quota>& event_limits() const noexcept { return event_limits_; }

  /// The current response has this cluster id. Saved events call it, since they have no bodies.
  void set_cluster(std::string_view id);
  /// The current connection leads to this broker.
  void set_broker(std::int32_t broker);

  void advance(const Stamp& to) noexcept;
  /// Time has passed without a packet.
  void tick(std::int64_t time_ns) noexcept { advance({time_ns, now.packet, now.file}); }

  [[nodiscard]] Wants wants() const noexcept override;
  void prefetch(const ConversationInfo& c, int step) const noexcept override;
  void expire(std::int64_t before_ns) override;
  void on_conversation(const ConversationInfo& c) override;
  void on_other(const ConversationInfo& c, Side from, std::string_view what, Stamp stamp) override;
  void on_segment(const ConversationInfo& c, const SegmentSeen& segment) override;
  void on_comment(const ConversationInfo& c, const CommentSeen& /*comment*/) override { enter(c); }
  void begin_request(const ConversationInfo& c, const Request& request) override;
  void on_acks(std::int16_t acks) override;
  void on_transactional_id(std::string_view id) override;
  void on_fetch_asked(const FetchAsked& fetch) override;
  void on_client_software(const ClientSoftwareSeen& software) override;
  void on_principal(const PrincipalSeen& principal) override;
  void end_request(const ConversationInfo& c, const Request& request, const Error& error) override;
  void begin_response(const ConversationInfo& c, const Response& response) override;
  void on_error(const ErrorSeen& error) override;
  void on_long_poll(std::int32_t max_wait_ms, bool data_came) override;
  void on_throttle(std::int32_t ms) override;
  void end_response(const ConversationInfo& c, const Response& response, const Error& error) override;
  void on_unanswered(const ConversationInfo& c, std::uint64_t serial) override;
  void on_sasl(const ConversationInfo& c, const SaslToken& token) override;
  void on_broker(const BrokerSeen& broker) override;
  void on_gap(const ConversationInfo& c, const Gap& gap) override;
  void on_resync(const ConversationInfo& c, Side /*from*/, std::uint64_t /*skipped*/) override { enter(c); }
  void on_not_a_frame(const ConversationInfo& c, const NotAFrame& bytes) override;
  void on_limit(const LimitReached& reached) override;
  void on_close(const ConversationInfo& c, Stamp stamp) override;
  void on_failure(const ConversationInfo& /*c*/, const Error& /*error*/) override { events_.stop(); }

 private:
  friend Client;
  friend Connection;
  friend class Estimates;
  friend Exchange;

  struct Closer final : Observer {
    explicit Closer(Connections& of) noexcept : owner(of) {}
    void on_close(const ConversationInfo& /*c*/, Stamp /*at*/) override { owner.remove_current(); }
    Connections& owner;
  };

  Connection& enter(const ConversationInfo& c) {
    if (connection == nullptr || connection->number != c.number) connection = &look_up(c);
    return connections_.edit(*connection);
  }
  Connection& look_up(const ConversationInfo& c);
  Connection& begin_message(const ConversationInfo& c, const Frame& frame);
  void follow(Connection& on);
  void identify_client(Connection& on, const Request& request);
  void find_client(Connection& on);
  void classify(Connection& on, Exchange& sent, const Request& request);
  void note_work(Connection& on, const Request& request);
  void read_wait(Connection& on, Exchange& sent, const Request& request);
  void take(Connection& from, std::uint64_t serial, bool answered);
  void release_exchange() noexcept;
  void remove_current();

  ObserverSet& events_;
  Brokers& brokers_;
  Tcp& tcp_;
  Closer closer_{*this};
  Table<Client> clients_;
  Pool<Exchange> exchanges_;
  Pool<Connection> connections_;
  std::unordered_map<std::uint64_t, Connection*> by_number_;
  std::array<Connection*, 4'096> recent_{};  ///< By number. It saves two cache misses.
  Quota outstanding_quota_{Connection::max_outstanding};
  std::map<std::string, Quota> event_limits_;
  ProgramSet fields_;
  FollowerTest followers_;
  std::uint64_t clients_added_ = 0;
  bool exchange_ends_ = false;  ///< `exchange` is not outstanding, and is freed before the next message.
  std::int64_t begun_ns_ = 0;   ///< When the broker could begin to work on `exchange`.
};

}  // namespace kparse::model
