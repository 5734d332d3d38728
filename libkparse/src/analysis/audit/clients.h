// SPDX-License-Identifier: MIT
// Puts the rows of clients together.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "kparse/analysis/audit.h"

namespace kparse::analysis::audit {

inline constexpr std::size_t max_clients = 50'000, max_hosts = 1024, max_calls = 4096;

/// Hosts are kept apart until the end, because a client may name its software on a later connection.
using ClientsByHost = std::map<std::pair<Identity, std::string>, Client>;

/// Adds the requests of `from`, or counts them in `left_out`.
void add(Calls& to, const Call& from, std::uint64_t& left_out);

/// Whether the client asks for the broker's versions, but has sent a newer one than was offered.
[[nodiscard]] bool ignores_versions(const Client& client) noexcept;
/// Adds `more`'s requests to `row`. A client that ignores the offered versions even once does not negotiate.
void add_requests(Client& row, const Client& more, std::uint64_t& left_out);

/// One row for the hosts that have the same identity and the same verdicts. Missing software names are filled in from
/// other connections of the same client.
[[nodiscard]] Seen consolidate(const Seen& observed);

}  // namespace kparse::analysis::audit
