// SPDX-License-Identifier: MIT
// Which error codes are steps of the protocol, and which are failures.
#pragma once

#include "analysis/common/phrases.h"
#include "kparse/api_key.h"
#include "kparse/lint.h"
#include "model/error_code.h"
#include "model/network/proxy_notes.h"
#include "model/producers/producers.h"

namespace kparse::analysis {

/// Severity::info if the error of the current response is no failure, and Severity::notice if a retry usually cures it.
[[nodiscard]] inline Severity severity_of_failure(std::int16_t code, std::int16_t key,
                                                  const model::Producers& producers) {
  const std::string_view api = name_of_api(key);
  const Severity severity = severity_of_error(code, api);
  // In Metadata, this only says that a follower is offline.
  if (code == error_code::replica_not_available && key == api_key::metadata) return Severity::info;
  // MirrorMaker and admin tools ask for ACLs to see whether the cluster has any.
  constexpr std::int16_t security_disabled = 54;
  if (code == security_disabled && key == api_key::describe_acls) return Severity::info;
  if (severity > Severity::notice) return producers.is_excused(code) ? Severity::info : severity;
  // Tools describe a group or a user to see whether it exists.
  const bool probe = api.find("Describe") != std::string_view::npos && severity_of_error(code, "") > severity;
  return probe ? Severity::info : severity;
}

/// Transactions wait for their predecessors, commits race with heartbeats, and brokers evict fetch sessions.
[[nodiscard]] inline bool recurs_by_design(std::int16_t code) noexcept {
  return code == error_code::concurrent_transactions || code == error_code::unstable_offset_commit ||
         code == error_code::stale_member_epoch || code == error_code::fetch_session_id_not_found ||
         code == error_code::invalid_fetch_session_epoch || code == error_code::topic_already_exists;
}

[[nodiscard]] inline bool is_failure(std::int16_t code, std::int16_t key, const model::Producers& producers) {
  if (code == error_code::concurrent_transactions) return !producers.is_excused(code);
  return !recurs_by_design(code) && severity_of_failure(code, key, producers) != Severity::info;
}

/// Whether `kparse proxy` has put this error code into the response that begins in that packet.
[[nodiscard]] inline bool is_injected(const model::ProxyNotes& notes, const Stamp& first, std::int16_t code) noexcept {
  return notes.any() && std::ranges::count(notes.of_packet(first).errors, code) > 0;
}

}  // namespace kparse::analysis
