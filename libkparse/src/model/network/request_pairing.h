// SPDX-License-Identifier: MIT
// Pairs the estimated requests and responses of a pipelined, encrypted connection.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

namespace kparse::model {

/// A broker responds in order, so pairing is easy if no request is miscounted and the number in flight is known. It is
/// known to be zero when the client ends a silence that is long for this broker. Pairs are given out only between such
/// a moment and one at which the counts are equal.
class RequestPairing {
 public:
  /// More than this many requests without an empty pipeline stay unpaired.
  static constexpr std::size_t max_waiting = 16'384;

  /// The client sends again, `silence_ns` after the newest response.
  void client_resumes(std::int64_t silence_ns);
  void request_ends(std::int64_t time_ns);
  /// `service_ns`: since the connection's previous record.
  void response_ends(std::int64_t time_ns, std::int64_t service_ns);
  /// So many of the newest requests were none. Returns how many of them were still in flight.
  std::size_t take_back(std::size_t requests) {
    requests = std::min(requests, in_flight());
    requests_.resize(requests_.size() - requests);
    return requests;
  }
  /// Records are missing.
  void lose_count();
  /// Nothing follows.
  void finish();

  [[nodiscard]] std::size_t in_flight() const noexcept { return requests_.size() - responses_.size(); }

  /// The caller takes both.
  std::vector<std::int64_t> latencies_ns;
  std::uint64_t unpaired = 0;  ///< Responses.

 private:
  void pair_all();

  std::vector<std::int64_t> requests_, responses_;
  std::int64_t usual_service_ns_ = 0;
  std::uint32_t orphans_ = 0;  ///< Responses to requests from before the count began.
  std::uint32_t stuck_ = 0;    ///< Idle times in a row in which requests seemed to be in flight.
  bool aligned_ = false;       ///< The count began with an empty pipeline.
};

}  // namespace kparse::model
