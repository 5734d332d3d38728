// SPDX-License-Identifier: MIT
// A line of `kparse frames` about the end of a connection.
#pragma once

#include <cstdint>
#include <string_view>

#include "kparse/events.h"

namespace kparse::analysis {

/// A view that is valid during the call that gets it.
struct ConnectionEnd {
  enum class How : std::uint8_t {
    closed,
    reset,
    refused,
    continued,  ///< The connection has outlived a reset that was listed as its end.
  };

  ConversationInfo connection;
  How how = How::closed;
  Side from = Side::client;
  Stamp at = {};
  std::string_view client_id = {};  ///< Of the newest request.
  std::uint64_t unanswered = 0;     ///< Requests that still wait, without those whose response the capture may lack.
  const Api* oldest = nullptr;      ///< Of those requests, if it is known.
  bool certain = true;              ///< False if the capture may lack an earlier FIN of the other side.

  [[nodiscard]] bool is_orderly() const noexcept { return how == How::closed && unanswered == 0; }
};

[[nodiscard]] constexpr std::string_view name_of(ConnectionEnd::How how) noexcept {
  constexpr std::string_view names[] = {"closed", "reset", "refused", "continued"};
  return names[static_cast<std::size_t>(how)];
}

}  // namespace kparse::analysis
