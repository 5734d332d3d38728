// SPDX-License-Identifier: MIT
// What the proxy does with the bytes of one connection. It does no input or output itself, and reads no clock.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "protocol/decode/message_secrets.h"
#include "proxy/bounds.h"
#include "proxy/buffer.h"
#include "proxy/fault_plan.h"
#include "proxy/recorded_connection.h"
#include "proxy/rewrite.h"

namespace kparse::proxy {

/// What all connections share.
struct RelayContext {
  RelayContext(cli::PacketSink& sink, std::vector<FaultRule> rules, std::uint64_t seed, bool shows_secrets,
               Router route);

  /// Gives the user each distinct message once, because clients retry.
  void note_once(const std::string& message);

  Recording recording;
  FaultPlan plan;
  const bool show_secrets;
  bool reads_drafts = false;  ///< See ServerOptions.
  bool uses_tls = false;      ///< To the brokers.
  const Router router;
  AddressRewriter rewriter;
  ProgramSet request_programs;  ///< For the few fields that decide what follows a request.
  ProgramSet secret_programs{Interest::everything()};
  Body body;
  std::set<std::string> noted;
};

class Relay {
 public:
  /// Records the handshake.
  Relay(RelayContext& context, const capture::Endpoint& client, const capture::Endpoint& broker);
  /// Marks the faults that are still pending.
  ~Relay();
  Relay(const Relay&) = delete;
  Relay& operator=(const Relay&) = delete;

  /// Called when output() has grown and before a large message is recorded, so that it need not wait for that.
  std::function<void(Side to)> on_output;

  void receive(Side from, Bytes bytes, Clock::time_point now);
  /// That side sends no more. `reset`: it did not close in order.
  void end(Side from, bool reset, Clock::time_point now);
  /// Records why the TLS connection to the broker has failed. Call it before end().
  void mark_tls_failure(std::string_view reason);
  /// Call it at wake_time().
  void advance(Clock::time_point now);
  [[nodiscard]] std::optional<Clock::time_point> wake_time() const noexcept;

  /// False while more bytes from that side would only pile up.
  [[nodiscard]] bool wants_bytes(Side from) const noexcept;
  /// The caller consumes what it has sent.
  [[nodiscard]] Buffer& output(Side to) noexcept { return to == Side::client ? to_client_ : to_broker_; }
  /// Whether nothing more will be added to output().
  [[nodiscard]] bool output_ended(Side to) const noexcept;
  /// Whether both sides are to be closed once the output is sent.
  [[nodiscard]] bool is_cut() const noexcept { return state_ == State::cut; }
  /// Whether the client is to notice nothing any more, not even that the broker has closed.
  [[nodiscard]] bool is_black_hole() const noexcept { return state_ == State::black_hole; }

 private:
  enum class State : std::uint8_t { forwarding, black_hole, cut };

  /// The bytes from one side.
  struct Input {
    Buffer buffer;
    std::uint64_t passing = 0;    ///< How many of the next bytes are forwarded without being examined.
    bool redact_passing = false;  ///< They may hold a secret.
    std::string_view comment;     ///< For the next of them that are recorded.
    bool ended = false, reset = false;
  };

  /// A request whose response, or the fault in its place, has not been delivered.
  struct Pending {
    std::int32_t correlation_id = 0;
    const Api* api = nullptr;
    std::int16_t version = 0;
    Faults faults = {};
    const FaultRule* replacement = nullptr;  ///< The fault that replaces the response.
    bool is_local = false;                   ///< No response will come from the broker.
    std::vector<std::uint8_t> refusal = {};
    std::optional<Clock::time_point> due = {};  ///< Set when its delay begins.
    /// What its response may repeat. Nothing if the request may hold secrets that could not be found.
    std::optional<SecretWords> secrets = SecretWords();

    /// Whether a response that starts with these bytes has secrets of its own, or may repeat those of the request.
    [[nodiscard]] bool response_may_hold_secrets(Bytes start) const noexcept;
  };

  // relay_requests.cpp
  void read_requests(Clock::time_point now);
  [[nodiscard]] bool take_request();
  /// `frame` has its size field, and is the start of the buffer. It is `whole` or the start of a message.
  void handle_request(MutableBytes frame, bool whole);
  /// Returns whether the request is to be forwarded.
  [[nodiscard]] bool track_request(const RequestHeader& header, Bytes body, bool whole, std::string& comment);
  void forward_request_bytes(std::size_t count);
  void consume_request_bytes(std::size_t count);

  // relay_responses.cpp
  void read_responses(Clock::time_point now);
  [[nodiscard]] bool take_response(Clock::time_point now);
  [[nodiscard]] bool is_delayed(Pending& pending, Clock::time_point now);
  /// Delivers the first pending response, or the fault in its place.
  void respond(MutableBytes frame);
  void apply_faults(const Pending& pending, MutableBytes body, std::string& comment);
  void deliver(const Pending& pending, MutableBytes frame, std::size_t body_offset, std::string_view comment);

  // relay.cpp
  /// Records bytes that have been forwarded.
  void record(Side from, Bytes bytes, std::string_view comment = {});
  /// Records the bytes that are passing, at the start of the buffer, once they have been forwarded.
  void record_passing(Side from, MutableBytes bytes);
  void pass_foreign_protocol(Side from);
  /// For the comment of a message that may hold a secret.
  void mark_encryption(std::string& comment) const;
  /// Adds a line to a packet's comment, and tells the user.
  void mark_fault(const Pending& pending, const FaultRule& rule, std::string_view effect, std::string& comment);
  /// Forgets all pending requests, and marks their faults as unfinished.
  void abandon_pending();
  [[nodiscard]] static std::string name_of(const Pending& pending);

  RelayContext& context_;
  RecordedConnection recorded_;
  Input requests_, responses_;
  Buffer to_client_, to_broker_;
  std::deque<Pending> pending_;
  State state_ = State::forwarding;

  std::size_t forwarded_ = 0;    ///< How many bytes of the request buffer the broker has been given already.
  bool drops_requests_ = false;  ///< A fault has ended the way to the broker.
  bool seen_request_ = false;
  bool secret_may_follow_ = false;  ///< A request with secrets did not decode, so its size may have been too small.
  /// Until when an incomplete first request is held back. After that it may be another protocol's.
  std::optional<Clock::time_point> hold_until_;
  bool responses_done_ = false;

  std::string mechanism_;
  bool client_authenticates_ = false, broker_authenticates_ = false;  ///< That side may send raw SASL tokens.
};

}  // namespace kparse::proxy
