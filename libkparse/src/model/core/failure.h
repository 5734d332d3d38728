// SPDX-License-Identifier: MIT
// The facts of one failure: a response with an error code, or a connection that was closed during its work.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace kparse::model {

/// Their order is part of the saved format, so add new ones at the end. A flag is 1, or absent.
enum class Fact : std::uint8_t {
  time_ms,
  error,  ///< Absent for a close.
  // What the request stated.
  api,
  correlation_id,
  bytes,
  acks,
  timeout_ms,
  wait_ms,  ///< For which the broker may hold it on purpose.
  producer_id,
  producer_epoch,
  generation,
  offset,
  // What the server had last given to this client, or accepted from it.
  granted_id,
  granted_epoch,
  granted_generation,
  log_start,
  log_end,
  accepted_bytes,  ///< The largest request that had a response.
  admitted,        ///< A flag: a request other than for setup had a response.
  limit_ms,        ///< The timeout of the transaction or the group member, or the lifetime of the SASL session.
  // How it failed.
  used_ms,        ///< How much of `limit_ms` had passed when the request was sent.
  elapsed_ms,     ///< Since the request.
  silence_ms,     ///< Since the connection's last byte.
  age_ms,         ///< Of the connection.
  requests,       ///< On the connection.
  by_client,      ///< A flag: the client's side closed first.
  unfinished,     ///< A flag: the request had not been sent completely.
  after_acks_0,   ///< A flag: the server closed just after a write with acks=0.
  former_member,  ///< A flag: the client had been a member of a group.
  count_
};

/// Whether this error code is about a producer's id, its epoch or the state of its transaction.
[[nodiscard]] bool is_producer_error(std::int64_t code) noexcept;

class Failure {
 public:
  Failure() noexcept { values_.fill(absent); }

  void set(Fact fact, std::int64_t value) noexcept { values_[static_cast<std::size_t>(fact)] = value; }
  /// For values that are negative if they are not known.
  void set_known(Fact fact, std::int64_t value) noexcept { set(fact, value < 0 ? absent : value); }
  [[nodiscard]] bool has(Fact fact) const noexcept { return (*this)[fact] != absent; }
  /// An absent fact is less than any other value.
  [[nodiscard]] std::int64_t operator[](Fact fact) const noexcept { return values_[static_cast<std::size_t>(fact)]; }
  [[nodiscard]] bool operator<(const Failure& other) const noexcept { return values_ < other.values_; }

  /// The saved form: the values, with commas between them.
  [[nodiscard]] std::string encode() const;
  [[nodiscard]] static Failure decode(std::string_view text) noexcept;

 private:
  static constexpr std::int64_t absent = INT64_MIN;
  std::array<std::int64_t, static_cast<std::size_t>(Fact::count_)> values_{};
};

}  // namespace kparse::model
