// SPDX-License-Identifier: MIT
// Computes the number of a TLS 1.3 record from the record and its AES-GCM key.
#pragma once

#include <array>
#include <cstdint>
#include <optional>

#include "tls/record_cipher.h"

namespace kparse::tls {

/// A GCM tag is GHASH(header, ciphertext) xor AES(nonce, 1) (NIST SP 800-38D, 7.1). GHASH needs no nonce, so the key
/// alone reveals the nonce, which is the IV xor the record number. 64 bits of that block are known, and test the key.
class GcmSolver {
 public:
  /// Nothing if these are not the record's keys. `scratch` has room for the record. Throws std::bad_alloc.
  [[nodiscard]] std::optional<std::uint64_t> number_of(const Suite& suite, const TrafficKeys& keys, Bytes record,
                                                       std::uint8_t* scratch);

 private:
  struct Contexts {
    CipherContext gcm, block;
  };
  [[nodiscard]] Contexts* contexts_for(const Suite& suite);

  std::array<Contexts, 2> contexts_;  ///< For keys of 128 and 256 bits.
};

}  // namespace kparse::tls
