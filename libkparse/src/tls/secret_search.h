// SPDX-License-Identifier: MIT
// Finds the keys of a TLS 1.3 record whose handshake is missing, by trying the traffic secrets of a key log.
//
// With AES-GCM, the record's number is computed from the key. With ChaCha20 it must be guessed, and chacha_trials
// guesses are spread over the log's secrets. TLS 1.2 cannot be searched, because its keys depend on the server's random
// value, which only the handshake has.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "kparse/key_log.h"
#include "tls/gcm_solver.h"

namespace kparse::tls {

/// One object serves all connections, which share its derived keys and its limit on work. Work is counted in trials:
/// one key on a small record, which takes one or two microseconds. Its functions throw std::bad_alloc.
class SecretSearch {
 public:
  /// What may be spent in vain. Each connection that is found adds to it.
  static constexpr std::int64_t max_futile_trials = 1 << 24;
  /// The most key updates that are tried for a secret. Only a small key log is searched this far.
  /// Java updates its key after 128 GiB.
  static constexpr std::uint32_t max_updates = 4'096;
  /// A search that has not reached so many key updates of every secret counts as cut short.
  static constexpr std::uint32_t enough_updates = 24;

  enum class Depth : std::uint8_t {
    young,  ///< The handshake has only just ended.
    any_age,
  };
  struct Found {
    TlsRandom random{};
    bool from_client = false;
    const Suite* suite = nullptr;
    TlsSecret secret;  ///< After `updates` key updates.
    std::uint32_t updates = 0;
    std::uint64_t number = 0;
  };
  struct Result {
    std::optional<Found> found;
    bool cut_short = false;
  };

  explicit SecretSearch(std::int64_t futile_trials = max_futile_trials) noexcept : allowance_(futile_trials) {}

  /// Whether the log has anything to try.
  [[nodiscard]] static bool has_secrets(const KeyLog& log) noexcept { return !log.traffic_secrets_.empty(); }

  /// `from_client`: what the sender probably is. The other side's secrets are then tried only as logged.
  /// `scratch` has room for the record.
  [[nodiscard]] Result find(const KeyLog& log, Bytes record, std::optional<bool> from_client, Depth depth,
                            std::uint8_t* scratch);
  /// For a direction whose logged secret is known. Its record number is at least `least_number`.
  [[nodiscard]] Result find_with(const Suite& suite, const TlsSecret& logged, Bytes record, Depth depth,
                                 std::uint64_t least_number, std::uint8_t* scratch);

  [[nodiscard]] GcmSolver& solver() noexcept { return solver_; }

 private:
  struct Candidate {
    TlsRandom random{};
    bool from_client = false;
    TlsSecret logged, next;        ///< `next` is the secret of the first keys that `gcm` lacks.
    std::vector<TrafficKeys> gcm;  ///< By key updates.
    std::optional<TrafficKeys> chacha;
  };
  using Candidates = std::span<Candidate>;
  /// One record, and the work that is left for it.
  struct Job {
    Bytes record;
    std::uint8_t* scratch;
    std::int64_t trials = 0;
  };

  void read_new_secrets(const KeyLog& log);
  [[nodiscard]] Expander& expander_for(const TlsSecret& secret);
  [[nodiscard]] bool spend(Job& job, std::int64_t trials) noexcept;
  [[nodiscard]] bool derive_next(Candidate& candidate, Job& job);
  [[nodiscard]] std::optional<Found> try_gcm(Candidates candidates, std::uint32_t updates, Job& job);
  [[nodiscard]] Result try_updates(Candidates candidates, Job& job);
  [[nodiscard]] std::optional<Found> try_chacha(Candidates candidates, std::uint64_t first, Job& job);

  std::array<std::vector<Candidate>, 2> candidates_;  ///< Those of servers, and of clients.
  std::size_t secrets_read_ = 0;
  TlsRandom last_read_{};
  std::int64_t allowance_;
  std::int64_t failures_ = 0;
  std::array<std::optional<Expander>, 2> expanders_;
  GcmSolver solver_;
  RecordCipher cipher_;
};

}  // namespace kparse::tls
