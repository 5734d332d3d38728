// SPDX-License-Identifier: MIT
// What a broker release makes of a call. Source: protocol/schema/releases.h, KIP-896.
//
// A client that negotiates versions passes a target that is older than its brokers, unless it needs an API which that
// release lacks.
//
// Kafka 4 still accepts some versions that 3.7 calls deprecated: Metadata 0 to 3, FindCoordinator 0, JoinGroup 0 and 1
// (which only 4.0.0 refuses), SaslHandshake 0, DeleteGroups 0 and Produce 3 to 6. It refuses Kerberos without a
// SaslHandshake request. Its Java client needs brokers of 2.1 or later.
//
// Brokers cannot replace this audit. Those before 3.7 do not count the clients that use removed versions, and later
// ones do not say where they connect from.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/analysis/audit.h"
#include "kparse/api_key.h"
#include "kparse/schema.h"

namespace kparse::analysis::audit {

/// "3.9" of "3.9.2-rc0".
[[nodiscard]] std::string_view line_of(std::size_t release) noexcept;
/// Indexes into releases() of 3.0 to 4.4.
[[nodiscard]] std::span<const std::size_t> judged_releases();

enum class Reason : std::uint8_t {
  none,
  too_old,        ///< the release takes later versions only
  api_gone,       ///< the release has the API no more
  api_missing,    ///< not yet: the broker is too old
  too_new,        ///< the client doesn't ask what the broker takes, and this one is later
  brokers_limit,  ///< the version is what the broker in the capture took at most
  start_unseen,   ///< as too_new, but it may have asked before the capture
  clients_floor,  ///< the client no longer speaks what so old a broker does
  restored_later, ///< only the first release of the line refuses it
  not_known,      ///< not in the tables
};

struct Judged {
  Verdict verdict = Verdict::ok;
  Reason reason = Reason::none;
  std::optional<std::size_t> since;   ///< too_old, api_gone, brokers_limit: the first release that refuses; api_missing,
                                      ///< too_new: the first that takes it
};

/// `release`: an index into releases(). `negotiates`: of the client.
[[nodiscard]] Judged judge(const Call&, bool negotiates, std::size_t release) noexcept;

/// The same, with what is known of the client's software.
[[nodiscard]] Judged judge(const Call&, const Client&, std::size_t release) noexcept;
/// The release that clients are checked against.
struct Target {
  /// `named` is the user's name for the release. Without it, the name is that of its line.
  Target(std::size_t index = 0, std::string_view named = {});  // NOLINT(google-explicit-constructor)

  std::size_t release;  ///< An index into releases(), which has one patch release of each line.
  std::string name;
};
/// The same, with what the named patch release does differently.
[[nodiscard]] Judged judge(const Call&, const Client&, const Target&) noexcept;
[[nodiscard]] bool is_refused_by_4_0_0_only(const Call&) noexcept;

/// The worst of its calls.
[[nodiscard]] Verdict verdict_of(const Client&, std::size_t release) noexcept;

/// "" for one that isn't in the tables.
[[nodiscard]] std::string_view name_of_call(std::int16_t key) noexcept;

/// For people: "4.0 and later take version 3 and later only".
[[nodiscard]] std::string reason_text(const Call&, const Judged&, std::size_t release);

}  // namespace kparse::analysis::audit
