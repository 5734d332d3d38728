// SPDX-License-Identifier: MIT
// From what the producer said, sent and got stored to a verdict.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "proxy/conform/results.h"
#include "proxy/conform/scenarios.h"

namespace kparse::conform {

struct Note {
  /// Stable, for programs: "lost", "duplicated", "reordered", "no-recovery", "malformed", "contract" and so on.
  std::string_view kind;
  std::string message;
  std::set<std::size_t> records = {};
  std::set<std::uint64_t> packets = {};
};

/// What the recording shows.
struct Traffic {
  std::size_t produce_requests = 0;
  int produce_version = 0;
  bool idempotent = false, transactional = false, without_acks = false, ignored_throttle = false;
  std::map<std::size_t, std::set<std::uint64_t>> packets;  ///< Of the requests that had each record.
  std::uint64_t faulted_packet = 0;                        ///< Of the request that was to meet the fault, or 0.
  std::vector<Note> malformed;
};

struct Ending {
  enum class Kind : std::uint8_t { exited, signal, timeout, flooded };
  Kind kind = Kind::exited;
  int number = 0;  ///< The exit status, the signal, or the timeout in seconds.
};

struct Evidence {
  Results results;
  Ending ending = {};
  std::string last_error_line = {};
  bool fault_applied = false;
  bool connected = false;  ///< The proxy has relayed a connection.
  Traffic traffic = {};
  std::vector<std::string> stored = {};  ///< The topic's values, in order.
};

/// In the order of precedence.
enum class Verdict : std::uint8_t { pass, inconclusive, fail };
[[nodiscard]] std::string_view name_of(Verdict verdict) noexcept;

struct Outcome {
  const Scenario* scenario = nullptr;
  std::vector<Note> failures = {}, doubts = {}, observations = {};
  std::size_t acknowledged = 0, failed = 0, stored = 0;
  bool ran = false, idempotent = false;
  bool is_usable = false;  ///< The client has kept to the contract.
  double seconds = 0;
  std::string recording = {};  ///< Its path, if it is kept.

  [[nodiscard]] Verdict verdict() const noexcept {
    return !failures.empty() ? Verdict::fail : !doubts.empty() ? Verdict::inconclusive : Verdict::pass;
  }
};

[[nodiscard]] Outcome judge(const Scenario& scenario, const Evidence& evidence, bool promises_order);

/// "record 3" or "records 3, 5-9". Long lists end in "and more".
template <class Number>
[[nodiscard]] std::string numbered(std::string_view noun, const std::set<Number>& numbers) {
  constexpr int most_ranges = 8;
  std::string text = std::string(noun) + (numbers.size() == 1 ? " " : "s ");
  int ranges = 0;
  for (auto at = numbers.begin(); at != numbers.end();) {
    if (ranges == most_ranges) return text + " and more";
    if (ranges++ > 0) text += ", ";
    const Number first = *at;
    Number last = first;
    while (++at != numbers.end() && *at == last + 1) ++last;
    text += std::to_string(first) + (last > first ? "-" + std::to_string(last) : "");
  }
  return text;
}

}  // namespace kparse::conform
