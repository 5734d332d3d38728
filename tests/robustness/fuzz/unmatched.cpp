// SPDX-License-Identifier: MIT
// An input is the number of bytes that a response lacks, and its body.
#include "input.h"
#include "kparse/record_walk.h"
#include "kparse/writer.h"
#include "protocol/decode/unmatched_response.h"
#include "stream/frame/guess.h"
#include "targets.h"

namespace kparse::fuzz {

void unmatched(Bytes input) {
  Input in(input);
  const std::size_t missing = in.u8();
  const Copy copy(in.rest());
  const Bytes body = copy;
  const UnmatchedBatches found = find_unmatched_batches(body, body.size() + missing);

  struct Proven : RecordSink {
    static bool begin_batch(const Batch& batch) {
      KPARSE_HOLDS(batch.magic == 2 && (!batch.readable || batch.crc_valid));
      return false;
    }
    static void partial(std::uint64_t bytes, std::uint64_t /*need*/) { KPARSE_HOLDS(bytes == 0); }
  } proven;
  Scratch scratch;
  const std::uint8_t* end = body.data();
  for (const Bytes set : found.sets) {
    KPARSE_HOLDS(set.data() >= end && !set.empty());
    end = set.data() + set.size();
    KPARSE_HOLDS(end <= body.data() + body.size());
    read_records(set, {.open = false}, scratch, proven);
  }

  Writer response;
  response.be(static_cast<std::int32_t>(4 + body.size() + missing));
  response.be(std::int32_t{1});
  response.bytes(body);
  KPARSE_HOLDS(!frame::begins_fetch_response(Copy(response.view())) || found.api_key >= 0);
}

}  // namespace kparse::fuzz
