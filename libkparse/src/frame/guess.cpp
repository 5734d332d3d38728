// SPDX-License-Identifier: MIT
#include "frame/guess.h"

#include "frame/fit.h"
#include "kparse/api_key.h"
#include "kparse/decode.h"
#include "kparse/varint.h"
#include "wire/batch_header.h"

namespace kparse::frame {

namespace {

/// Triples of key, lowest and highest version, ascending by key.
bool ascending_triples(const std::uint8_t* at, const std::uint8_t* end, std::uint32_t count,
                       std::size_t step) noexcept {
  if (count == 0 || static_cast<std::size_t>(end - at) / step < count) return false;
  int before = -1;
  for (; count > 0; --count, at += step) {
    const int key = load_be<std::int16_t>(at), lo = load_be<std::int16_t>(at + 2), hi = load_be<std::int16_t>(at + 4);
    if (key <= before || lo < 0 || hi < lo || hi > 100) return false;
    before = key;
  }
  return true;
}

bool is_api_versions(Bytes b) {
  if (b.size() < 9) return false;
  const auto error = load_be<std::int16_t>(b.data());
  if (error != 0 && error != 35) return false;
  const std::uint8_t* const end = b.data() + b.size();
  const Api& api = *find_api(api_key::api_versions);
  int layout = 0;
  if (ascending_triples(b.data() + 6, end, load_be<std::uint32_t>(b.data() + 2), 6))
    for (const int version : {0, 1})
      if (fit_response(api, version, b, b.size(), layout) == Fit::exact) return true;
  std::uint32_t count = 0;
  const std::uint8_t* at = read_uvarint(b.data() + 2, end, count);
  return at && count > 1 && ascending_triples(at, end, count - 1, 7) &&
         fit_response(api, 3, b, b.size(), layout) == Fit::exact;
}

/// Looks for a record batch or message whose checksum is right.
struct Batches : Sink {
  bool found = false;
  void records(NodeId, Bytes b, Bytes) noexcept {
    const std::size_t size = possible_batch_size(b);
    found = found || (size > 0 && size <= b.size() && batch_crc_is_right(b.first(size)));
  }
};

bool has_records(std::int16_t key, Bytes b) {
  const Message& m = *find_api(key)->response;
  thread_local ProgramSet programs(Interest::everything());
  if (b.size() < 26) return false;
  for (int version = m.versions.hi; version >= m.versions.lo; --version) {
    const bool flexible = m.flexible.has(version);
    if (flexible && b[0] != 0) continue;
    Batches sink;
    if (!walk(programs.require(m, version), flexible ? b.subspan(1) : b, sink) && sink.found) return true;
  }
  return false;
}

}  // namespace

std::int16_t guess_response(Bytes b) {
  if (is_api_versions(b)) return api_key::api_versions;
  for (const std::int16_t key : {api_key::fetch, api_key::share_fetch})
    if (has_records(key, b)) return key;
  return -1;
}

}  // namespace kparse::frame
