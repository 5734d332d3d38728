// SPDX-License-Identifier: MIT
// The public call for the diagnosis of a snappy payload.
#include <new>

#include "base/support/ascii.h"
#include "checks/diagnose/snappy_payload.h"
#include "kparse/diagnosis.h"

namespace kparse {

Owned<std::vector<Mistake>> diagnose_xerial(Bytes payload, const DecompressLimits& limits) noexcept try {
  const Error error = [&] {
    Scratch scratch;  // Its output is freed before the search begins.
    return decompress(Codec::snappy, payload, scratch, limits).error;
  }();
  if (error.code != Code::truncated && error.code != Code::corrupt) return {.error = error};
  return {{diagnose::diagnose_snappy(payload, error)}, error};
} catch (const std::bad_alloc&) {
  return {.error = {.code = Code::noMemory}};
}

Owned<std::vector<Mistake>> diagnose_xerial(std::string_view payload, const DecompressLimits& limits) noexcept {
  return diagnose_xerial(bytes_of(payload), limits);
}

}  // namespace kparse
