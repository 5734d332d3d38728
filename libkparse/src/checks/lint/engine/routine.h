// SPDX-License-Identifier: MIT
// Nearly all traffic is more of the same with nothing odd about it, and most rules speak of odd things only. The linter
// decides once whether an event is routine; a rule says by Rule::skips() which of its hooks needn't come then.
//
// Routine are, and other hooks never:
// - begin_request: a Produce or Fetch that is whole, known and of at most routine_frame bytes, as was the connection's
//   request before it, with that one's API, version, client id and answer_expected. Where an answer is expected its
//   correlation id is the highest so far.
// - begin_response: likewise by the response before it; it is expected, and answers the oldest request that waits.
//   Neither is routine as the first after a gap, a resync, a SASL token, a request that was given up, any other kind of
//   response, or Desk::look_anew().
// - on_acks, on_partition, end_request, end_response: of a frame that began so, until it shows an error, an error code,
//   acks other than 1 and -1, a Produce request's partition without records, or a rule calls Desk::not_routine().
//   on_partition only where the topic has a name.
// - on_produce_answered: without an error.
// - on_records: all of Produce and Fetch.
// - begin_batch: readable, of magic 2 and no draft; of Produce the first of its field, of Fetch after routine ones only.
// - end_batch: see regular() in record_pass.cpp. Never for a rule that was shown a header of the batch.
// - end_records: all its batches began as routine, none is partial, and of Produce there is one.
#pragma once

#include <array>
#include <cstdint>

namespace kparse::lint {

enum class Routine : std::uint8_t { no, produce, fetch, count_ };

// A rule whose threshold is set below one of these skips nothing.
inline constexpr std::uint32_t routine_frame = 16u << 20;
inline constexpr std::int32_t routine_headers = 1024;   ///< bytes, of a record
inline constexpr std::int64_t routine_ahead_hours = 1;  ///< a produced record's time, of its packet's

/// In milliseconds these are in January and February 1970. In seconds they are from 2001 to 2128.
[[nodiscard]] constexpr bool may_be_seconds(std::int64_t timestamp) noexcept {
  return timestamp >= 1'000'000'000 && timestamp < 5'000'000'000;
}

enum class Hook : std::uint8_t {
#define KPARSE_HOOK(name) name,
#include "checks/lint/engine/hooks.inc"
#undef KPARSE_HOOK
  count_
};

using Hooks = std::uint64_t;  ///< bits by Hook
static_assert(static_cast<unsigned>(Hook::count_) <= 64);
inline constexpr Hooks no_hooks = 0, all_hooks = ~no_hooks;
template <class... H>
[[nodiscard]] constexpr Hooks these(H... h) noexcept {
  return ((Hooks{1} << static_cast<unsigned>(h)) | ...);
}
[[nodiscard]] constexpr Hooks all_if(bool so) noexcept { return so ? all_hooks : no_hooks; }

/// Rules, by Rule::bit(). Some share a bit, and are called without need for it.
using RuleBits = std::uint64_t;

/// What a rule may ask to be shown of a connection: Rule::attend().
enum class Next : std::uint8_t { request, response, count_ };

/// What makes a connection's next events routine.
struct Habits {
  std::uint32_t usual_request = 0, usual_response = 0;  ///< What they must be like. 0: they will not be routine.
  std::uint64_t epoch = 0;                              ///< Of Desk::look_anew().
  std::array<RuleBits, static_cast<std::size_t>(Next::count_)> attending{};
  /// The connection's number of responses once its last malformed request has one. Until then, that explains a close.
  std::uint64_t malformed_until = 0;

  void break_routine() noexcept { usual_request = usual_response = 0; }
};

}  // namespace kparse::lint
