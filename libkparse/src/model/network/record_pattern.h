// SPDX-License-Identifier: MIT
// Estimates Kafka's requests from the sizes, directions and times of one connection's TLS records. See docs/tls.md.
//
// These are the main signs of each role:
// - A producer sends more than it receives, and each response is one TLS record.
// - A consumer sends one request at a time, and its responses have several TLS records or come late.
// - A group member gets responses of a heartbeat's size, or sends requests of one size every 5 s.
// - An idle connection has fewer than four requests.
//
// A response time runs from the last byte of the request to the last byte of the response. Pipelined requests are
// paired with responses in order, between moments at which no request is in flight.
#pragma once

#include <cstdint>
#include <vector>

#include "kparse/connection.h"
#include "kparse/transport_events.h"
#include "model/network/request_pairing.h"

namespace kparse::model {

/// The public analysis::TlsRole has the same values.
enum class ClientRole : std::uint8_t { unknown, idle, producer, consumer, group };

/// What has been estimated since the previous one was taken.
struct Estimate {
  ClientRole role = ClientRole::unknown;
  std::uint64_t requests = 0;
  std::uint64_t uncounted = 0, unpaired = 0;  ///< See analysis::TlsEstimate.
  std::vector<std::int64_t> latencies_ns;
};

/// A turn is what the client sends before the server sends again, with what the server sends then.
class RecordPattern {
 public:
  /// What one record has shown.
  struct Step {
    bool request = false;      ///< It is the client's first since the server's last.
    bool response = false;     ///< It begins a turn's response, or is a further one to a producer.
    bool has_records = false;  ///< It is the first in its response that could hold a record batch.
    /// For a response: the time since the connection's previous record. The broker has taken at least this long.
    std::int64_t service_ns = 0;
  };

  Step add(Side from, const TlsRecordSeen& record);
  /// Nothing follows.
  void finish();

  /// Some roles look like other protocols, and are given only if the server is `known_broker`.
  [[nodiscard]] ClientRole role(bool known_broker) const noexcept;
  /// Whether it keeps showing the shape of a Produce or Fetch exchange. Other protocols have heartbeats too.
  [[nodiscard]] bool is_kafka() const noexcept;
  [[nodiscard]] bool expects_responses() const noexcept;
  /// Whether a request has had a response after the handshake.
  [[nodiscard]] bool has_exchanged() const noexcept { return all_.turns > 0 && all_.responses > 0; }
  /// The longest that two responses in a row have both taken. A single one may have met a frozen broker.
  [[nodiscard]] std::int64_t usual_wait_ns() const noexcept { return usual_wait_ns_; }
  /// Whether it has more of a producer than that it sends more than it gets, as a group member also does.
  [[nodiscard]] bool shows_produce() const noexcept;

  /// Whether enough has gathered that take() should be called.
  [[nodiscard]] bool is_full() const noexcept;
  [[nodiscard]] Estimate take(ClientRole role);

 private:
  /// TLS 1.3 disguises the end of its handshake, and the server's session ticket, as application data.
  enum class Phase : std::uint8_t { data, hellos, client_flight, ticket, tls12 };
  struct Counts {
    std::uint64_t turns = 0, responses = 0;
    std::uint64_t requests = 0;   ///< By the client's records.
    std::uint64_t doubtful = 0;   ///< Of these, the ones whose end is a guess.
    std::uint64_t pipelined = 0;  ///< Responses like the first of their turn.
    std::uint64_t gaps = 0;
  };
  /// What speaks for each role.
  struct Signs {
    std::uint64_t client_bytes = 0, server_bytes = 0;
    std::uint64_t produce_ends = 0, fetch_ends = 0, heartbeats = 0, regular_heartbeats = 0;
    std::uint64_t polls = 0, periodic = 0;
    std::uint64_t size_changes = 0, partition_steps = 0;  ///< From one response to the next.
    std::uint16_t smallest_request = UINT16_MAX, smallest_response = UINT16_MAX;
  };
  struct Turn {
    std::uint32_t client_records = 0, server_records = 0;
    std::uint16_t first_request = 0;  ///< Its size.
    std::int64_t begun_ns = 0, sent_ns = 0;
    bool has_records = false;
    bool uniform = false;  ///< The server's records all have one size.
  };

  [[nodiscard]] bool is_handshake(Side from, const TlsRecordSeen& record) noexcept;
  Step add_from_client(const TlsRecordSeen& record);
  Step add_from_server(const TlsRecordSeen& record);
  void end_request(std::int64_t time_ns, bool doubtful);
  void end_turn(const TlsRecordSeen* next);
  [[nodiscard]] std::uint16_t produce_end() const noexcept;
  [[nodiscard]] bool sends_more() const noexcept { return signs_.client_bytes > signs_.server_bytes; }

  Phase phase_ = Phase::data;
  bool in_request_ = false, after_end_ = false;
  std::uint32_t parts_ = 0;                 ///< The records of the current request.
  std::uint16_t header_size_ = UINT16_MAX;  ///< Of the first record of a Produce request in parts.
  bool taken_as_consumer_ = false;
  std::uint64_t taken_requests_ = 0;
  Counts all_, taken_;
  Signs signs_;
  Turn turn_;
  std::int64_t last_ns_ = 0, last_wait_ns_ = 0, usual_wait_ns_ = 0;
  std::int64_t heartbeat_ns_ = 0, heartbeat_pause_ns_ = 0, periodic_ns_ = 0;
  std::uint16_t periodic_size_ = 0, last_response_ = 0;
  std::vector<std::int64_t> turn_latencies_ns_;
  RequestPairing pairing_;
};

}  // namespace kparse::model
