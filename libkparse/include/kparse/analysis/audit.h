// SPDX-License-Identifier: MIT
// Who called what in which version: plain data.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kparse/stamp.h"

namespace kparse::analysis::audit {

/// Kerberos tokens without a SaslHandshake, as clients of 0.9 sent them: what their first bytes are when read as a key.
inline constexpr std::int16_t key_raw_gssapi = 0x6082;

enum class Verdict : std::uint8_t { ok, unknown, refused };   ///< ascending: the worst counts
[[nodiscard]] std::string_view name_of(Verdict) noexcept;

/// Calls of one API in one version.
struct Call {
  std::int16_t api_key = -1, version = -1;
  std::uint64_t count = 0;
  Stamp first, last;
  /// In all of them the broker had told that it takes no later version: the client may well speak one.
  bool brokers_limit = true;
  bool start_seen = true;  ///< of any of their connections, and all requests since
};
using Calls = std::map<std::pair<std::int16_t, std::int16_t>, Call>;   ///< by API key and version

/// What is told apart: one row each.
struct Identity {
  bool inter_broker = false;
  std::string client_id;
  bool client_id_null = false;
  std::string software, software_version;   ///< KIP-511; "" never told
  std::string principal;                    ///< SASL user; "" none seen
  auto operator<=>(const Identity&) const = default;
};

struct Client {
  Identity who;
  std::set<std::string> hosts;
  bool negotiates = false;   ///< it asks for the broker's versions
  bool fell_back = false;    ///< its ApiVersions failed: the next connection may do with an older one, or none
  Calls calls;
};

/// What the capture doesn't tell.
struct Unseen {
  std::uint64_t tls = 0;              ///< conversations: nothing is known of what is inside
  std::uint64_t answers_only = 0;     ///< conversations: requests weren't captured
  std::uint64_t requests_only = 0;
  std::uint64_t begun_before = 0;     ///< conversations without their start: ApiVersions and SASL may be missing
  std::uint64_t lost_bytes = 0;
  std::uint64_t other_requests = 0;   ///< without a whole header
  std::uint64_t clients_left_out = 0, calls_left_out = 0;   ///< tables were full
};

struct Seen {
  std::vector<Client> clients;  ///< one for each identity and host
  Unseen unseen;

  /// Adds the clients of other connections. Throws std::bad_alloc.
  void merge(const Seen& other);
};

}  // namespace kparse::analysis::audit
