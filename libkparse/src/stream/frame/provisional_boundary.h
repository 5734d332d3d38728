// SPDX-License-Identifier: MIT
// Decides whether a request that a search has found belongs to the connection. A record's value can hold requests too,
// and they look the same once the start of the enclosing message is lost.
//
// The sizes from there on form a chain of requests. Inside a value, the chain soon runs into other bytes, which refutes
// it. While it is unbroken, any of these confirms it:
// - a response to its first request;
// - a packet that begins and ends with its requests, or three if its client id is not the connection's;
// - a pause or the end of the client, if its ids fit the connection's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "stream/frame/request_matcher.h"

namespace kparse::frame {

class ProvisionalBoundary {
 public:
  /// What follows the bytes so far.
  enum class Next : std::uint8_t { more, server_sends, pause, end, loss };
  struct Result {
    enum class Kind : std::uint8_t { confirmed, pending, refuted } kind;
    std::size_t refuted_bytes = 0;  ///< The search goes on after these.
  };

  /// `window` begins with the request's size field, and has the fixed part of its header.
  ProvisionalBoundary(Bytes window, bool begins_packet, const RequestMatcher& earlier);

  /// `window` still begins with the request, and ends with a packet.
  [[nodiscard]] Result check(Bytes window, Next next, bool is_server_seen);
  /// Looks for the start of the request's response in bytes from the server.
  void look_for_response(Bytes bytes);
  [[nodiscard]] std::int32_t correlation_id() const noexcept { return correlation_id_; }
  void note_response() noexcept { has_response_ = true; }

 private:
  /// False if the chain breaks.
  [[nodiscard]] bool follow_chain(Bytes window);
  [[nodiscard]] bool has_enough_aligned_packets(bool has_grown, bool ends_packet) noexcept;

  const Api* api_;
  std::int16_t version_;
  std::int32_t correlation_id_;
  std::int32_t chain_id_;  ///< Of the last request in the chain.
  std::string client_id_;
  std::size_t chain_end_ = 0;  ///< After the last whole request.
  bool begins_packet_;
  bool is_at_packet_start_;  ///< `chain_end_` is.
  bool has_other_client_;    ///< Than the connection's, if that is known.
  bool contradicts_ids_;     ///< By that, or by an earlier correlation id.
  bool continues_ids_;       ///< It has the connection's client id, and one of its next correlation ids.
  bool has_response_ = false, is_broken_ = false;
  int aligned_packets_ = 0;  ///< In a row, that begin and end with a request of the chain.
};

}  // namespace kparse::frame
